package io.arkeeper.systemtest.limits;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.applications.Client;
import io.arkeeper.systemtest.careless.Ballast;
import io.arkeeper.systemtest.careless.ClientPort;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.BadArgumentsException;

/** Three members that refuse growth below {@link #HOME}. ZooKeeper's periodic sweep of containers never makes room. */
final class FullEnsemble implements AutoCloseable {

    static final String HOME = "/shop";

    private static final int QUOTA = 50; // znodes

    enum Limit {
        TREE,
        QUOTA
    }

    private final Limit limit;
    private final TestEnsemble ensemble;
    private final String follower;
    private final Ballast ballast;

    /** It has room until {@link #fill}. */
    FullEnsemble(Path root, Limit limit) throws Exception {
        this.limit = limit;
        ensemble = TestEnsemble.started(
                root,
                TestRelease.WITH_DEFAULT_TICKS
                        .with("""
            extraEnv: [{name: JDK_JAVA_OPTIONS, value: -Dznode.container.checkIntervalMs=3600000}]
            applications: {shop: {path: %s%s}}
            """.formatted(HOME, limit == Limit.QUOTA ? ", quota: {znodes: " + QUOTA + "}" : ""))
                        .with(Map.of("zk-zookeeper-applications", Map.of("shop", Client.PASSWORD))));
        follower = ensemble.clientsOf(ensemble.anyFollower());
        try (CuratorFramework client = client()) {
            await().atMost(TestEnsemble.DEADLINE)
                    .ignoreExceptions()
                    .until(() -> client.checkExists().forPath(HOME) != null);
            ballast = new Ballast(
                    new ClientPort(ensemble.pods().address(ensemble.leader()), Optional.empty()), 128 << 20);
        } catch (Exception | AssertionError e) {
            ensemble.close();
            throw e;
        }
    }

    void fill() throws Exception {
        if (limit == Limit.TREE) {
            ballast.fill();
        }
        try (CuratorFramework client = client()) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i <= QUOTA; i++) {
                            client.create()
                                    .withMode(CreateMode.PERSISTENT_SEQUENTIAL)
                                    .forPath(HOME + "/", new byte[0]);
                        }
                    })
                    .isInstanceOf(BadArgumentsException.class);
        }
    }

    /** Brings the tree 1 MiB below its limit. */
    void makeRoom() throws Exception {
        ballast.free(1 << 20);
    }

    /**
     * A client of the application at a follower. It repeats no request. Curator has announced its connection already: a
     * {@code ServiceDiscovery} that hears of one deletes its nodes and creates them again.
     */
    CuratorFramework client() {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(follower)
                .ensembleTracker(false)
                .authorization("digest", ("shop:" + Client.PASSWORD).getBytes(UTF_8))
                .retryPolicy(new RetryNTimes(0, 0))
                .build();
        CompletableFuture<ConnectionState> announced = new CompletableFuture<>();
        client.getConnectionStateListenable().addListener((_, state) -> announced.complete(state));
        client.start();
        announced.orTimeout(TestEnsemble.DEADLINE.toSeconds(), TimeUnit.SECONDS).join();
        return client;
    }

    @Override
    public void close() throws InterruptedException {
        try (ensemble) {
            ballast.close();
        }
    }
}
