package io.arkeeper.systemtest.disk;

import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.careless.Ballast;
import io.arkeeper.systemtest.careless.ClientPort;
import io.arkeeper.systemtest.harness.ServedClients;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The followers commit without the leader's log, so a client can write faster than the leader's disk takes it. */
@Tag("long")
final class SlowLeaderLogST {

    private static final Duration FSYNC = Duration.ofSeconds(2);
    private static final Duration WRITING = FSYNC.multipliedBy(4);
    private static final int SHORTEST_SESSION_MILLIS = 4000;

    @TempDir
    private Path root;

    @AutoClose
    private TestEnsemble ensemble;

    private final List<KeeperState> states = new CopyOnWriteArrayList<>();

    @Test
    void writesWaitForTheLeadersLog_andIdleClientsKeepTheirConnections() throws Exception {
        SlowFsync fsync = SlowFsync.compiledIn(root);
        ensemble = TestEnsemble.started(root, TestRelease.WITH_DEFAULT_TICKS.with(fsync.values()));
        String leader = ensemble.leader();
        byte[] data = new byte[500_000];
        try (ServedClients normal = new ServedClients(
                        ensemble, ensemble.names().stream().map(this::port).toList());
                Ballast ballast = new Ballast(port(leader), 128 << 20);
                ZooKeeper writer = port(leader).connect()) {
            writer.create("/large", data, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            ballast.fill();
            try (ZooKeeper _ = idleClient(leader);
                    ZooKeeper _ = idleClient(ensemble.anyFollower())) {
                fsync.delay(leader, FSYNC);
                for (Instant end = Instant.now().plus(WRITING); Instant.now().isBefore(end); ) {
                    for (int i = 0; i < 8; i++) { // a ping would wait behind more than one fsync
                        writer.setData("/large", data, -1, (_, _, _, _) -> {}, null);
                    }
                    writer.setData("/large", data, -1);
                }
                fsync.restore();

                normal.assertUnharmed();
                assertThat(states).containsExactly(KeeperState.SyncConnected, KeeperState.SyncConnected);
            }
        }
    }

    private ZooKeeper idleClient(String pod) throws Exception {
        ZooKeeper client =
                new ZooKeeper(ensemble.clientsOf(pod), SHORTEST_SESSION_MILLIS, event -> states.add(event.getState()));
        client.create("/at-" + pod, null, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        return client;
    }

    private ClientPort port(String pod) {
        return new ClientPort(ensemble.pods().address(pod), Optional.empty());
    }
}
