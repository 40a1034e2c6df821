package io.arkeeper.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.ServerRole;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.FrozenProcesses;
import io.arkeeper.systemtest.harness.LocalShell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore gives the ensemble another identity, and a voter that was down still lists its members. */
@Tag("long")
final class MissedRestoreST {

    @Test
    void aVoterThatWasDownGetsTheRestoredDataByItself(@TempDir Path root) throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            shell.up("");
            shell.run("arkeeper zk -- create /kept; arkeeper backup now");
            MemberReport absent = shell.members().stream()
                    .filter(member -> member.role() == ServerRole.FOLLOWER)
                    .findFirst()
                    .orElseThrow();

            try (FrozenProcesses _ = FrozenProcesses.of(
                    absent.pid().flatMap(ProcessHandle::of).stream().toList())) {
                shell.run("arkeeper restore --accept-loss");
            }

            await().atMost(LocalShell.TIMEOUT)
                    .untilAsserted(() -> assertThat(shell.members())
                            .hasSize(3)
                            .allMatch(member ->
                                    member.ready() && !member.ensemble().equals(absent.ensemble())));
        }
    }
}
