package io.arkeeper.systemtest.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code limits.requestBytes} is lowered after clients wrote larger znodes than it then allows. */
@Tag("long")
final class LoweredLimitST {

    private static final String LIMIT = "limits.requestBytes";
    private static final byte[] LARGE = new byte[5_000_000]; // more than twice the default

    static {
        new Random(1).nextBytes(LARGE);
    }

    @TempDir
    private Path root;

    private static ZooKeeper connect(String servers) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.JUTE_MAXBUFFER, "8388608");
        return new ZooKeeper(servers, 20_000, event -> {}, config);
    }

    private static void create(String servers, String path) throws Exception {
        try (ZooKeeper client = connect(servers)) {
            await(path + " is written")
                    .atMost(TestEnsemble.DEADLINE)
                    .ignoreExceptionsInstanceOf(KeeperException.ConnectionLossException.class) // on a busy machine
                    .until(() -> {
                        if (client.exists(path, false) == null) {
                            client.create(path, LARGE, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                        }
                        return true;
                    });
        }
    }

    private static void lower(TestEnsemble ensemble) {
        ensemble.changeMemberProperties(properties -> {
            Map<String, String> lowered = new HashMap<>(properties);
            lowered.put(LIMIT, "1048575");
            return lowered;
        });
    }

    @Test
    void membersReadWhatIsOnDiskAndWhatTheLeaderSendsAndRefuseOnlyRequests() throws Exception {
        TestRelease release = TestRelease.WITH_DEFAULT_TICKS.with("{heap: 256M, limits: {requestBytes: 8388608}}");
        try (TestEnsemble ensemble = TestEnsemble.started(root, release)) {
            create(ensemble.clients(), "/first");
            lower(ensemble);
            String emptied = ensemble.anyFollower();
            ensemble.stop(emptied);
            ensemble.wipe(emptied);
            create(ensemble.clientsOf(ensemble.leader()), "/second"); // the others still have the old limit

            ensemble.pods().start(emptied); // gets a snapshot from the leader
            ensemble.awaitReady();
            create(ensemble.clientsOf(ensemble.leader()), "/third"); // it gets this one as a proposal
            ensemble.stopAll();
            ensemble.pods().start(); // all from their own disks
            ensemble.awaitReady();

            for (String pod : ensemble.names()) {
                try (ZooKeeper client = connect(ensemble.clientsOf(pod))) {
                    for (String path : List.of("/first", "/second", "/third")) {
                        assertThat(client.getData(path, false, null))
                                .as("%s of %s", path, pod)
                                .isEqualTo(LARGE);
                    }
                    assertThatThrownBy(() -> client.setData("/first", LARGE, -1))
                            .isInstanceOf(KeeperException.ConnectionLossException.class);
                }
                assertThat(ensemble.check(pod).findings()).isEmpty();
            }
        }
    }
}
