package io.arkeeper.systemtest.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Common clients with an ensemble in its default configuration. */
final class ClientsST {

    @TempDir
    private static Path root;

    private static TestEnsemble ensemble;

    @BeforeAll
    static void start() {
        ensemble = TestEnsemble.started(root, 3);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @Test
    void theStockClientWritesAtOneMemberAndReadsAtAnother() throws Exception {
        try (ZooKeeper writer = CheckedWrites.connect(ensemble.clientsOf(ensemble.pod(0)));
                ZooKeeper reader = CheckedWrites.connect(ensemble.clientsOf(ensemble.pod(2)))) {
            writer.create("/foo", "bar".getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            reader.exists("/", false);
            reader.sync("/foo", (code, path, context) -> {}, null);
            assertThat(new String(reader.getData("/foo", false, null), UTF_8)).isEqualTo("bar");
        }
    }

    @Test
    void curatorLocksAndCounts() throws Exception {
        try (CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString(ensemble.clients())
                .retryPolicy(new ExponentialBackoffRetry(100, 5))
                .build()) {
            curator.start();
            assertThat(curator.blockUntilConnected(20, TimeUnit.SECONDS)).isTrue();
            InterProcessMutex mutex = new InterProcessMutex(curator, "/lock");
            assertThat(mutex.acquire(10, TimeUnit.SECONDS)).isTrue();
            DistributedAtomicLong counter =
                    new DistributedAtomicLong(curator, "/counter", new ExponentialBackoffRetry(50, 5));
            assertThat(counter.increment().postValue()).isEqualTo(1);
            mutex.release();
        }
    }

    @Test
    void theConfigurationClientsReadNamesEveryPod_andNoAddressThatCuratorWouldMoveTo() throws Exception {
        try (ZooKeeper client = CheckedWrites.connect(ensemble.clients())) {
            String config = new String(client.getConfig(false, null), UTF_8);
            assertThat(config.lines().filter(line -> line.startsWith("server.")))
                    .isEqualTo(
                            List.of(
                                    "server.1=zk-zookeeper-0.zk-zookeeper-headless.test.svc.cluster.local:2888:3888:participant",
                                    "server.2=zk-zookeeper-1.zk-zookeeper-headless.test.svc.cluster.local:2888:3888:participant",
                                    "server.3=zk-zookeeper-2.zk-zookeeper-headless.test.svc.cluster.local:2888:3888:participant"));
        }
    }

    @Test
    void zkCliWorks() throws Exception {
        zkCli(ensemble.clientsOf(ensemble.pod(1)), "create", "/cli", "hello");
        assertThat(zkCli(ensemble.clientsOf(ensemble.pod(0)), "get", "/cli").lines())
                .contains("hello");
    }

    private static String zkCli(String server, String... command) {
        return Tool.ofJdk("java")
                .arguments("-XX:TieredStopAtLevel=1", "-cp", Checkout.member() + "/lib/*")
                .arguments("org.apache.zookeeper.ZooKeeperMain", "-server", server)
                .arguments(command)
                .errorsApart()
                .ok();
    }
}
