package io.arkeeper.systemtest.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.ServerRole;
import io.arkeeper.systemtest.harness.IdleWatcher;
import io.arkeeper.systemtest.harness.MetricsPage;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.hostile.Footprint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections that are held through elections keep nothing of former terms in a member's memory. */
final class ManyElectionsST {

    private static final int ZNODES = 20;
    private static final int ZNODE_BYTES = 500_000; // each term's server caches all of them
    private static final int RECENT_TRANSACTIONS = 600; // ZooKeeper keeps 500, with the connections that sent them

    @TempDir
    private Path root;

    private final List<IdleWatcher> clients = new ArrayList<>();
    private final ZKClientConfig config = new ZKClientConfig();
    private TestEnsemble ensemble;
    private String member;
    private String server;

    @AfterEach
    void close() throws InterruptedException {
        for (IdleWatcher client : clients) {
            client.close();
        }
        ensemble.close();
    }

    @Test
    void afterThreeElectionsHeapAndThreadsAreAsAfterOne() throws Exception {
        compareAfter(3, false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void afterFiftyElectionsHeapAndThreadsAreAsAfterOne(boolean tls) throws Exception {
        compareAfter(50, tls);
    }

    private void compareAfter(int elections, boolean tls) throws Exception {
        start(tls);
        ZooKeeper first = connect();
        for (int znode = 0; znode < ZNODES; znode++) {
            first.create("/" + znode, new byte[ZNODE_BYTES], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        use(first);
        elect();
        use(connect());
        Footprint afterOne = footprint();

        for (int election = 2; election <= elections; election++) {
            elect();
            use(connect());
        }

        Footprint afterAll = footprint();
        long held = clients.stream().filter(client -> client.seen().isEmpty()).count();
        System.out.printf("after 1: %s; after %d: %s; %d never disconnected%n", afterOne, elections, afterAll, held);
        assertThat(afterAll.liveHeap()).isLessThan(afterOne.liveHeap() + ZNODES * ZNODE_BYTES / 2);
        assertThat(afterAll.threads()).isLessThan(afterOne.threads() + 15); // a leader has more than a follower
        assertThat(MetricsPage.of(ensemble.pods().address(member))
                        .sum("arkeeper_held_connections_total{key=\"resumed\"}"))
                .isGreaterThanOrEqualTo(elections);
    }

    private void start(boolean tls) throws Exception {
        ensemble = TestEnsemble.started(
                root.resolve("pods"),
                TestRelease.WITH_DEFAULT_TICKS.with(tls ? "{tls: {enabled: true, extraNames: [127.0.211.1]}}" : "{}"));
        member = ensemble.pod(0);
        server = ensemble.pods().address(member) + ":" + ensemble.pods().port(tls ? "secure-client" : "client");
        if (tls) {
            ensemble.clientFiles(root.resolve("client")).properties().forEach(config::setProperty);
        }
    }

    private ZooKeeper connect() throws Exception {
        clients.add(new IdleWatcher(server, config));
        return clients.getLast().client();
    }

    private static void use(ZooKeeper client) throws Exception {
        CountDownLatch written = new CountDownLatch(RECENT_TRANSACTIONS);
        for (int write = 0; write < RECENT_TRANSACTIONS; write++) {
            client.setData("/", new byte[0], -1, (_, _, _, _) -> written.countDown(), null);
        }
        written.await();
        for (int znode = 0; znode < ZNODES; znode++) {
            client.getData("/" + znode, false, null);
        }
    }

    /** The observed member never restarts. */
    private void elect() {
        String leader = ensemble.awaitLeaderByProbes(ensemble.names());
        HeldConnectionsST.awaitHolding(ensemble, List.of(member));
        ensemble.pods().pause(leader);
        ensemble.awaitLeaderByProbes(
                ensemble.names().stream().filter(pod -> !pod.equals(leader)).toList());
        ensemble.pods().resume(leader);
        ensemble.awaitRole(leader, ServerRole.FOLLOWER);
    }

    private Footprint footprint() throws Exception {
        return Footprint.of(
                ensemble.pods().address(member),
                ensemble.pods().status(member).process().orElseThrow().pid());
    }
}
