package io.arkeeper.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.TestEnsemble;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Curator with its default settings. Its EnsembleTracker replaces the given addresses with those in
 * {@code /zookeeper/config}, if there are any. This process cannot resolve the pods' names, like most clients outside a
 * cluster.
 */
@Tag("long")
final class CuratorST {

    private static final int SECURE = 2281;
    private static final String VALUES = """
            tls: {enabled: true, plaintextClients: true, extraNames: [127.0.211.1, 127.0.211.2, 127.0.211.3]}
            tickTimeMs: 2000
            """;

    @TempDir
    private Path root;

    @Test
    void keepsWritingAfterTheLeaderAndThenAllMembersWereDown_withTlsAndWithout() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, VALUES)) {
            String secure = String.join(
                    ",",
                    ensemble.names().stream()
                            .map(pod -> ensemble.pods().address(pod) + ":" + SECURE)
                            .toList());
            Map<String, String> withTls =
                    ensemble.clientFiles(root.resolve("client")).properties();
            try (CuratorFramework plaintext = connected(ensemble.clients(), Map.of());
                    CuratorFramework tls = connected(secure, withTls)) {
                ensemble.loseLeader();
                assertWrites(plaintext, "/plaintext-after-the-leader");
                assertWrites(tls, "/tls-after-the-leader");

                ensemble.stopAll();
                ensemble.pods().start();
                ensemble.awaitReady();
                assertWrites(plaintext, "/plaintext-after-all");
                assertWrites(tls, "/tls-after-all");

                assertThat(plaintext.getZookeeperClient().getCurrentConnectionString())
                        .isEqualTo(ensemble.clients());
                assertThat(tls.getZookeeperClient().getCurrentConnectionString())
                        .isEqualTo(secure);
            }
        }
    }

    private static CuratorFramework connected(String servers, Map<String, String> properties) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        properties.forEach(config::setProperty);
        CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString(servers)
                .retryPolicy(new ExponentialBackoffRetry(100, 5))
                .zkClientConfig(config)
                .build();
        curator.start();
        assertThat(curator.blockUntilConnected(Math.toIntExact(TestEnsemble.DEADLINE.toSeconds()), TimeUnit.SECONDS))
                .as("connected to " + servers)
                .isTrue();
        return curator;
    }

    private static void assertWrites(CuratorFramework curator, String path) {
        await("Curator writes " + path)
                .atMost(TestEnsemble.DEADLINE)
                .ignoreExceptions()
                .until(() -> curator.create().orSetData().forPath(path) != null);
    }
}
