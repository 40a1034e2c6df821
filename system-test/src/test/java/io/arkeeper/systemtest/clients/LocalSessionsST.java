package io.arkeeper.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.MemberRequest;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code localSessionsEnabled}: a session belongs to one member, and cannot create ephemeral nodes. */
@Tag("long")
final class LocalSessionsST {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int CONTROL_PORT = 8081;

    @TempDir
    private Path root;

    /**
     * The test write through each member with which {@code arkeeper install}, {@code scale} and {@code upgrade} end.
     */
    private static void everyMemberWrites(TestEnsemble ensemble, int servers) {
        for (PodStatus pod : ensemble.statuses().subList(0, servers)) {
            HttpGet.Answer answer =
                    HttpGet.send(pod.address(), CONTROL_PORT, MemberRequest.post("/write", "", TIMEOUT));
            assertThat(answer.body()).as(pod.pod()).startsWith("wrote /arkeeper-trial-");
        }
    }

    @Test
    void aLocalSessionAtTheLeaderNeedsNoLease() throws Exception {
        String values = "extraConfig: {localSessionsEnabled: 'true', localSessionsUpgradingEnabled: 'true'}";
        List<KeeperState> states = new CopyOnWriteArrayList<>();
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, values);
                ZooKeeper local = new ZooKeeper(ensemble.clients(), 3_000, event -> states.add(event.getState()));
                ZooKeeper global = new ZooKeeper(ensemble.clients(), 3_000, _ -> {})) {
            local.exists("/", false);
            await().pollDelay(Duration.ofSeconds(1)).until(() -> local.exists("/", false) != null);
            global.create("/global", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

            await("both read for twice their timeout")
                    .during(Duration.ofSeconds(6))
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> global.exists("/", false) != null && local.exists("/", false) != null);

            assertThat(states).containsExactly(KeeperState.SyncConnected);
        }
    }

    @Test
    void installationScalingAndUpgradeEndWithAWriteThroughEveryMember() {
        TestRelease release = TestRelease.of(5).with("extraConfig: {localSessionsEnabled: 'true'}");
        try (TestEnsemble ensemble = TestEnsemble.of(root, release)) {
            List<String> added = ensemble.names().subList(3, 5);
            ensemble.scale(3);
            ensemble.names().subList(0, 3).forEach(ensemble.pods()::start);
            ensemble.awaitReady(3);
            everyMemberWrites(ensemble, 3);

            ensemble.scale(5);
            added.forEach(ensemble.pods()::start);
            ensemble.awaitVoters(5);
            everyMemberWrites(ensemble, 5);
            assertThat(ensemble.sum("digest_mismatches_count")).isZero();

            ensemble.scale(3);
            ensemble.stopBeyond(3);
            ensemble.awaitVoters(3);
            for (String pod : ensemble.names().subList(0, 3)) {
                ensemble.stop(pod);
                ensemble.pods().start(pod);
                ensemble.awaitReady(3);
            }
            everyMemberWrites(ensemble, 3);
        }
    }
}
