package io.arkeeper.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.backup.RestoreOrder;
import io.arkeeper.core.backup.RestoreStart;
import io.arkeeper.member.disk.DiskPaths;
import io.arkeeper.member.disk.RestoreFiles;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@code restore} that ended after it had ordered another member, and before it ordered the source. */
@Tag("long")
final class AbandonedRestoreST {

    @Test
    void theOrderExpires_andADamagedMemberHeals(@TempDir Path root) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3);
                CheckedWrites writes = CheckedWrites.to(ensemble)) {
            String pod = ensemble.pod(1);
            writes.close();
            ensemble.stop(pod);
            RestoreFiles files = new RestoreFiles(new DiskPaths(ensemble.pods().data(pod), Optional.empty()));
            Set<MemberId> voters = Set.of(new MemberId(1), new MemberId(2), new MemberId(3));
            files.expect(new RestoreOrder(new EnsembleId("b".repeat(16)), new MemberId(1), 4097, voters));
            Files.writeString(ensemble.files(pod).snapshots().resolve("currentEpoch"), "no number");

            ensemble.pods().automaticRestarts(true);
            ensemble.pods().start(pod);
            ensemble.awaitHealing(
                    pod,
                    "waits for the restore",
                    healing -> healing.waiting().equals(Optional.of("a restore is in progress")));

            await().atMost(RestoreStart.ORDER_LIFETIME.plus(TestEnsemble.DEADLINE))
                    .until(() -> files.expected().isEmpty());
            ensemble.awaitReady();
            writes.stopAndCheck(ensemble);
            assertThat(ensemble.repairs(pod)).isEqualTo(1);
        }
    }
}
