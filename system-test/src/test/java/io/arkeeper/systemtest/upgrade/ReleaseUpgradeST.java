package io.arkeeper.systemtest.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.ReleasedMember;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members of the last release are replaced one after another, as a StatefulSet does it, while a client writes. */
@Tag("internet") // fetches the libraries of the released member
final class ReleaseUpgradeST {

    @TempDir
    private Path root;

    @TempDir
    private Path home;

    private TestEnsemble ensemble;
    private CheckedWrites writes;

    @AfterEach
    void stop() throws Exception {
        if (writes != null) {
            writes.close();
        }
        if (ensemble != null) {
            ensemble.close();
        }
    }

    private void replace(String pod) {
        ensemble.stop(pod);
        ensemble.pods().start(pod);
        ensemble.awaitReady();
        writes.awaitMore(20);
    }

    private List<String> releases() {
        return ensemble.names().stream()
                .map(pod -> ensemble.member(pod).requiredText("version"))
                .toList();
    }

    @Test
    void aRollingUpgradeAndARollbackLoseNoAcknowledgedWriteAndNoSession() throws Exception {
        ReleasedMember member = ReleasedMember.last(home);
        ensemble = TestEnsemble.started(root, TestRelease.WITH_DEFAULT_TICKS, member.distribution());
        String version = releases().getFirst();
        writes = CheckedWrites.to(ensemble);
        try (ZooKeeper holder = new ZooKeeper(ensemble.clients(), 40_000, _ -> {})) {
            holder.create("/held", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

            member.upgrade();
            ensemble.names().reversed().forEach(this::replace);
            assertThat(releases()).hasSize(3).doesNotContain(version);

            member.rollBack();
            ensemble.names().reversed().forEach(this::replace);
            assertThat(releases()).containsOnly(version);

            await().atMost(TestEnsemble.DEADLINE)
                    .ignoreException(KeeperException.ConnectionLossException.class)
                    .until(() -> holder.exists("/held", false).getEphemeralOwner() == holder.getSessionId());
        }
        writes.stopAndCheck(ensemble);
    }
}
