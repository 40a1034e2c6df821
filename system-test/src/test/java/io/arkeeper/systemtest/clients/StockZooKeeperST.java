package io.arkeeper.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.hostile.Malformed;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code stockZooKeeper}, requests, watches and elections are ZooKeeper's own, and the guards stay. */
final class StockZooKeeperST {

    private static final int ANNOUNCED = 1_000_000; // bytes, less than limits.requestBytes
    private static final int ANNOUNCEMENTS = 30; // more than one address may have under way with a heap of 128 MB

    @TempDir
    private Path root;

    @Test
    void membersTakeZooKeepersPath_andKeepTheirGuards() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, "{stockZooKeeper: true, heap: 128M}")) {
            String leader = ensemble.leader();
            String follower = ensemble.anyFollower();
            assertThat(ensemble.log(follower))
                    .contains("Using org.apache.zookeeper.server.watch.WatchManager as watch manager")
                    .containsPattern("Configuring CommitProcessor with [0-9]+ worker threads");
            announceLargeRequests(ensemble, follower);

            List<Object> seen = new CopyOnWriteArrayList<>();
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(follower))) {
                client.exists(
                        "/watched",
                        event -> seen.add(event.getType() == EventType.None ? event.getState() : event.getType()));

                ensemble.pods().kill(leader);

                await().atMost(TestEnsemble.DEADLINE).until(() -> seen.contains(KeeperState.SyncConnected));
                ensemble.awaitReady();
                await().atMost(TestEnsemble.DEADLINE).ignoreExceptions().until(() -> client.exists("/", false) != null);
                client.create("/watched", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                await().until(() -> seen.contains(EventType.NodeCreated));
                assertThat(seen).startsWith(KeeperState.Disconnected).containsOnlyOnce(EventType.NodeCreated);
            }
            String log = ensemble.log(ensemble.leader());
            assertThat(log.substring(log.lastIndexOf("LEADING - LEADER ELECTION TOOK")))
                    .as("a new leader takes ZooKeeper's snapshot")
                    .contains("Snapshotting");
            assertThat(ensemble.sum("arkeeper_holds_connections")).isZero();
        }
    }

    private static void announceLargeRequests(TestEnsemble ensemble, String pod) throws IOException {
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i < ANNOUNCEMENTS; i++) {
                silent.add(new Socket(ensemble.pods().address(pod), 2181));
                silent.getLast().getOutputStream().write(Malformed.announcement(ANNOUNCED, false));
            }
            await("the limit for incomplete requests ends connections")
                    .atMost(TestEnsemble.DEADLINE)
                    .until(() -> ensemble.sum("arkeeper_held_requests_ended_total") > 0);
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }
}
