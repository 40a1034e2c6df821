package io.arkeeper.systemtest.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.FreePorts;
import io.arkeeper.testing.ManualPage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The local commands of the README with the built command and members. {@code mvn verify} runs it.
 *
 * <p>The user may run the same commands meanwhile. So this ensemble has free ports, and another name, from which its
 * addresses follow. {@code .ci/run} runs the commands unchanged.
 */
final class MainJobST {

    private static final String NAME = "main-job";

    @Test
    void threeMembersLoseTheirLeader_andNoAcknowledgedWrite(@TempDir Path directory) throws IOException {
        String commands = ManualPage.of("../README.md")
                .script("try")
                .replaceAll("\\./arkeeper (\\w+)", "arkeeper $1 " + NAME)
                .replace("arkeeper up", "arkeeper up --set " + values(FreePorts.ofMember()));

        LocalShell shell = new LocalShell(directory, Checkout.member());
        try {
            assertThat(shell.run(commands))
                    .containsSubsequence(
                            "3 of 3 voters serve",
                            "stopped the leader",
                            "leads in epoch",
                            "acknowledged writes are there",
                            "Nothing was lost.",
                            NAME + " has stopped");
        } finally {
            shell.run("arkeeper down %s --delete-data --yes".formatted(NAME));
        }
    }

    private static String values(FreePorts ports) {
        return "clientPort=%s,serverPort=%s,leaderElectionPort=%s,httpPort=%s,controlPort=%s"
                .formatted(ports.client(), ports.quorum(), ports.election(), ports.http(), ports.control());
    }
}
