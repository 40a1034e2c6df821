package io.arkeeper.systemtest.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.LocalShell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The user's shell gives each JVM a JMX port. The command has it, so the JVMs that it starts must not ask for it. */
@Tag("long")
final class SecondJvmST {

    private static final String EXPORT = "export JAVA_TOOL_OPTIONS='-Dcom.sun.management.jmxremote.port=9999"
            + " -Dcom.sun.management.jmxremote.host=127.0.0.1 -Dcom.sun.management.jmxremote.authenticate=false"
            + " -Dcom.sun.management.jmxremote.ssl=false'\n";

    @Test
    void localCommands_startTheirJvmsWithoutTheOptionsOfTheShell(@TempDir Path directory) throws IOException {
        try (LocalShell shell = new LocalShell(directory)) {
            String output = shell.run(EXPORT + """
                    arkeeper up -d --timeout 300 --set servers=1,heap=128M,backup.target=file://$PWD/backup
                    arkeeper zk -- create /made here
                    arkeeper drill --load --for 1
                    arkeeper backup list
                    arkeeper member check "$(dirname "$(find arkeeper -name member.json)")"
                    """);

            assertThat(output).contains("Created /made");
        }
    }
}
