package io.arkeeper.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.TestEnsemble;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code extendedTypesEnabled} is set to false after clients created znodes with a time to live. */
final class TtlNodesST {

    private static final String PATH = "/expires-in-a-day";
    private static final long DAY = 86_400_000; // milliseconds

    @TempDir
    private Path root;

    private static boolean holds(String servers) throws Exception {
        try (ZooKeeper client = TestEnsemble.connect(servers)) {
            return client.exists(PATH, false) != null;
        }
    }

    @Test
    void allMembersKeepNodesWithATimeToLive() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, "extraConfig: {extendedTypesEnabled: true}")) {
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                client.create(
                        PATH,
                        new byte[0],
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT_WITH_TTL,
                        new Stat(),
                        DAY);
            }
            ensemble.changeMemberProperties(properties -> {
                Map<String, String> changed = new HashMap<>(properties);
                changed.put("zooCfg.extendedTypesEnabled", "false");
                return changed;
            });

            ensemble.stopAll();
            ensemble.pods().start();
            ensemble.awaitReady();

            for (String pod : ensemble.names()) {
                assertThat(holds(ensemble.clientsOf(pod))).as(pod).isTrue();
            }
            assertThat(ensemble.sum("digest_mismatches_count")).isZero();
        }
    }
}
