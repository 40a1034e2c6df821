package io.arkeeper.systemtest.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.LocalShell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chart's values-production.yaml with real members on this machine. */
@Tag("long")
final class ProductionValuesST {

    private static final String PRODUCTION = "-f \"$CHART/values-production.yaml\"";

    @TempDir
    private Path directory;

    @Test
    void theDrillPasses_andDoctorFindsNoOpenPort() throws Exception {
        try (LocalShell shell = new LocalShell(directory)) {
            shell.up(PRODUCTION);

            assertThat(shell.run("arkeeper doctor")).endsWith("No problem was found.\n");
            assertThat(shell.run("arkeeper drill")).contains("acknowledged writes are there");
        }
    }

    @Test
    void withoutTheToken_doctorNamesTheControlPort() throws Exception {
        try (LocalShell shell = new LocalShell(directory)) {
            shell.up(PRODUCTION + " --set auth.controlToken=false");

            assertThat(shell.run("arkeeper doctor"))
                    .contains("[warning loopback-open]\nEach process on this machine reaches controlPort");
        }
    }
}
