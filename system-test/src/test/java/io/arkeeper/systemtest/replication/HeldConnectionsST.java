package io.arkeeper.systemtest.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.harness.IdleWatcher;
import io.arkeeper.systemtest.harness.MetricsPage;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestPods;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.network.Link;
import io.arkeeper.systemtest.network.NamespaceNetwork;
import io.arkeeper.systemtest.network.NetworkUnavailable;
import io.arkeeper.testing.SessionSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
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

/** Clients keep their connection through an election, unless that could give them a wrong result. */
@Tag("pools")
public final class HeldConnectionsST {

    private static final TestRelease THREE = TestRelease.WITH_DEFAULT_TICKS;
    private static final String CREATED = "NodeCreated " + IdleWatcher.ROOT;

    @TempDir
    private Path root;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private TestEnsemble ensemble;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable newest : opened) {
            newest.close();
        }
    }

    private <T extends AutoCloseable> T open(T closeable) {
        opened.push(closeable);
        return closeable;
    }

    private void start(TestRelease release) {
        ensemble = open(TestEnsemble.started(root.resolve("pods"), release));
    }

    private NamespaceNetwork startInNetwork(int servers, String values) {
        try {
            NamespaceNetwork network = open(NamespaceNetwork.of(servers));
            start(THREE.with("{servers: %d}".formatted(servers)).with(values).in(network));
            return network;
        } catch (NetworkUnavailable e) {
            return abort(e.getMessage());
        }
    }

    private List<String> others(String leader) {
        return ensemble.names().stream().filter(pod -> !pod.equals(leader)).toList();
    }

    private int ordinal(String pod) {
        return ensemble.names().indexOf(pod);
    }

    private double ended(String pod, String outcome) {
        return MetricsPage.of(ensemble.pods().address(pod))
                .sum("arkeeper_held_connections_total{key=\"%s\"}".formatted(outcome));
    }

    private double proposals(String leader) {
        return MetricsPage.of(ensemble.pods().address(leader)).sum("proposal_count");
    }

    /** A member holds connections once its leader has answered its first renewal. */
    public static void awaitHolding(TestEnsemble ensemble, List<String> pods) {
        await().atMost(TestEnsemble.DEADLINE)
                .until(() -> pods.stream()
                        .allMatch(pod ->
                                MetricsPage.of(ensemble.pods().address(pod)).sum("arkeeper_holds_connections") == 1));
    }

    private void awaitHolding() {
        awaitHolding(ensemble, ensemble.names());
    }

    private void awaitElection(String pod) {
        await().atMost(TestEnsemble.DEADLINE)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> ensemble.ask(pod).filter(report -> !report.ready()).isPresent());
    }

    private static void create(ZooKeeper client, String path) throws Exception {
        client.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void idleClientsOfTheOtherMembersNoticeNoElection(boolean tls) throws Exception {
        start(THREE.with(
                tls
                        ? "{tls: {enabled: true, extraNames: [127.0.211.1, 127.0.211.2, 127.0.211.3]}}"
                        : "{observers: 1}"));
        ZKClientConfig config = new ZKClientConfig();
        if (tls) {
            ensemble.clientFiles(root.resolve("client")).properties().forEach(config::setProperty);
        }
        TestPods pods = ensemble.pods();
        List<Consumer<String>> faults = tls ? List.of(pods::pause) : List.of(pods::kill, pods::delete, pods::pause);
        for (Consumer<String> fault : faults) {
            String leader = ensemble.awaitLeaderByProbes(ensemble.names());
            List<IdleWatcher> watchers = new ArrayList<>();
            for (String pod : others(leader)) {
                watchers.add(open(new IdleWatcher(
                        tls ? pods.address(pod) + ":" + pods.port("secure-client") : ensemble.clientsOf(pod), config)));
            }
            awaitHolding();

            fault.accept(leader);
            if (fault.equals(faults.getLast())) { // the frozen leader never reads this write
                create(watchers.getFirst().client(), "/repeated");
            }
            ensemble.awaitLeaderByProbes(others(leader));

            List<String> expected = new ArrayList<>();
            for (IdleWatcher writer : watchers) {
                create(writer.client(), IdleWatcher.ROOT);
                writer.client().delete(IdleWatcher.ROOT, 0);
                expected.addAll(List.of(CREATED, "NodeDeleted " + IdleWatcher.ROOT));
            }
            for (IdleWatcher watcher : watchers) {
                await().untilAsserted(() -> assertThat(watcher.seen()).isEqualTo(expected));
                watcher.close();
            }
            if (fault.equals(faults.getLast())) {
                pods.resume(leader);
            }
            ensemble.awaitReady();
        }
    }

    @Test
    void withoutALeaderNothingIsAnswered_thenAllInOrder_alsoAWriteThatTheLeaderNeverGot() throws Exception {
        start(THREE);
        String leader = ensemble.leader();
        String member = others(leader).getFirst();
        String third = others(leader).getLast();
        SessionSocket waiting = open(new SessionSocket(ensemble.clientsOf(member)));
        SessionSocket writing = open(new SessionSocket(ensemble.clientsOf(member)));
        awaitHolding();
        ensemble.pods().pause(leader);
        ensemble.pods().pause(third);
        writing.create(1, "/lost");
        writing.getData(2, "/lost");

        await().pollInterval(Duration.ofMillis(20))
                .until(() -> MetricsPage.of(ensemble.pods().address(member)).sum("arkeeper_holds_connections") == 0);
        waiting.ping();
        waiting.exists(1, "/later");
        waiting.create(2, "/later");
        waiting.exists(3, "/later");
        assertThat(waiting.read(Duration.ofMillis(500))).isEqualTo("silent");
        ensemble.pods().kill(leader);
        ensemble.pods().resume(third);

        assertThat(List.of(waiting.read(), waiting.read(), waiting.read(), waiting.read(), waiting.read()))
                .containsExactly("-2 OK", "1 NONODE", "-1 OK", "2 OK", "3 OK");
        assertThat(List.of(writing.read(), writing.read())).containsExactly("1 OK", "2 OK");
        writing.getData(3, "/lost");
        assertThat(writing.read()).as("and no second answer").isEqualTo("3 OK");
        assertThat(MetricsPage.of(ensemble.pods().address(member)).sum("outstanding_requests"))
                .isZero();
    }

    @Test
    void aWriteThatWasCommittedWithoutItsMemberIsNotRepeated() throws Exception {
        NamespaceNetwork network = startInNetwork(3, "{}");
        String leader = ensemble.leader();
        String member = others(leader).getFirst();
        IdleWatcher watcher =
                open(new IdleWatcher(ensemble.clientsOf(others(leader).getLast())));
        SessionSocket writing = open(new SessionSocket(ensemble.clientsOf(member)));
        SessionSocket reading = open(new SessionSocket(ensemble.clientsOf(member)));
        awaitHolding();
        ensemble.pods().automaticRestarts(false);

        ensemble.pods().pause(leader);
        writing.create(1, IdleWatcher.ROOT);
        reading.ask("/");
        reading.ask("/"); // one thread has forwarded the write and passed on these reads
        network.cut(Link.between(ordinal(member), ordinal(leader)));
        ensemble.pods().resume(leader);
        watcher.awaitSeen(CREATED);
        ensemble.pods().kill(leader);

        assertThat(writing.read()).as("a repetition gets NODEEXISTS").isEqualTo("closed");
    }

    @Test
    void aWriteThatMayStillReachTheSameLeaderIsNotRepeated() throws Exception {
        NamespaceNetwork network = startInNetwork(3, "{}");
        String leader = ensemble.leader();
        String member = others(leader).getFirst();
        SessionSocket writing = open(new SessionSocket(ensemble.clientsOf(member)));
        awaitHolding();

        network.cut(Link.between(ordinal(member), ordinal(leader)));
        writing.create(1, "/under-way");
        awaitElection(member);
        network.restore();

        assertThat(writing.read()).isEqualTo("closed");
    }

    @Test
    @Tag("long")
    void aClientOfAMinorityIsDisconnected() throws Exception {
        start(THREE);
        String member = ensemble.anyFollower();
        SessionSocket session = open(new SessionSocket(ensemble.clientsOf(member)));
        awaitHolding();

        others(member).forEach(ensemble::stop);

        assertThat(session.read()).isEqualTo("closed");
        await().until(() -> ended(member, "timed_out") == 1);
    }

    @Test
    @Tag("long")
    void theValueTurnsItOff() throws Exception {
        start(THREE.with("{failover: {holdConnections: false}}"));
        IdleWatcher watcher = open(new IdleWatcher(ensemble.clientsOf(ensemble.anyFollower())));
        await().during(Duration.ofSeconds(1)) // four heartbeats
                .until(() -> MetricsPage.of(ensemble.pods().address(ensemble.anyFollower()))
                                .sum("arkeeper_holds_connections")
                        == 0);

        ensemble.loseLeader();

        watcher.awaitSeen("Disconnected");
    }

    @Test
    void aProposalThatTheNextLeaderCommitsFiresItsWatchOnce() throws Exception {
        start(THREE);
        String leader = ensemble.leader();
        IdleWatcher watcher = open(new IdleWatcher(ensemble.clientsOf(ensemble.anyFollower())));
        SessionSocket writer = open(new SessionSocket(ensemble.clientsOf(leader)));
        awaitHolding();

        double before = proposals(leader);
        others(leader).forEach(ensemble.pods()::pause);
        writer.create(1, IdleWatcher.ROOT);
        await().pollInterval(Duration.ofMillis(20)).until(() -> proposals(leader) > before);
        ensemble.pods().pause(leader);
        others(leader).forEach(ensemble.pods()::resume); // they log the proposal, and no commit follows

        watcher.awaitSeen(CREATED);
        create(watcher.client(), IdleWatcher.ROOT + "/next");
        watcher.awaitSeen(CREATED + "/next");
        assertThat(watcher.seen()).containsExactly(CREATED, CREATED + "/next");
        ensemble.pods().resume(leader);
    }

    @Test
    @Tag("long")
    void aProposalThatIsNeverCommittedFiresNoWatch() throws Exception {
        NamespaceNetwork network = startInNetwork(5, "{}");
        String leader = ensemble.leader();
        String member = others(leader).getFirst();
        IdleWatcher watcher = open(new IdleWatcher(ensemble.clientsOf(member)));
        SessionSocket writer = open(new SessionSocket(ensemble.clientsOf(leader)));
        awaitHolding();

        network.cut(Link.split(Set.of(ordinal(leader), ordinal(member)), 5));
        writer.create(1, IdleWatcher.ROOT);
        ensemble.leaderOtherThan(leader);
        awaitElection(member);
        network.restore();

        watcher.awaitSeen("SyncConnected");
        assertThat(watcher.client().exists(IdleWatcher.ROOT, false)).isNull();
        assertThat(watcher.seen()).containsOnly("Disconnected", "SyncConnected");
        // A hold ends after five seconds, and a busy machine can need more for these steps.
        // ReplacedDataIT checks data_replaced alone.
        assertThat(ended(member, "data_replaced") + ended(member, "timed_out")).isOne();
    }

    @Test
    void aWriteOnASessionsFormerConnectionIsNotApplied_evenUnderTheNextLeader() throws Exception {
        NamespaceNetwork network = startInNetwork(3, "{}");
        String leader = ensemble.leader();
        String member = others(leader).getFirst();
        SessionSocket former = open(new SessionSocket(ensemble.clientsOf(member)));
        SessionSocket staying = open(new SessionSocket(ensemble.clientsOf(member)));
        awaitHolding();
        network.cut(Link.between(ordinal(member), ordinal(leader)));
        awaitElection(member);
        former.create(1, "/given-up");
        SessionSocket moved = open(former.moveTo(ensemble.clientsOf(leader)));
        moved.sync(2);
        moved.exists(3, "/given-up");
        assertThat(List.of(moved.read(), moved.read())).containsExactly("2 OK", "3 NONODE");

        ensemble.pods().automaticRestarts(false);
        ensemble.pods().kill(leader);

        assertThat(former.read()).isEqualTo("closed");
        ensemble.awaitLeaderByProbes(others(leader));
        await().atMost(TestEnsemble.DEADLINE).until(() -> ended(member, "resumed") + ended(member, "timed_out") > 0);
        // A hold ends after five seconds, and a busy machine can need more for these steps.
        SessionSocket writer =
                ended(member, "resumed") > 0 ? staying : open(new SessionSocket(ensemble.clientsOf(member)));
        writer.create(1, "/after");
        writer.exists(2, "/given-up");
        assertThat(List.of(writer.read(), writer.read())).containsExactly("1 OK", "2 NONODE");
    }

    @Test
    @Tag("long")
    void aWriteOnAFormerConnectionIsNotApplied_evenIfSlowDisksKeptTheLeaderFromCommittingTheMove() throws Exception {
        SlowFsync disks = SlowFsync.compiledIn(root);
        NamespaceNetwork network = startInNetwork(3, disks.values());
        String leader = ensemble.leader();
        String member = others(leader).getFirst();
        String third = others(leader).getLast();
        SessionSocket former = open(new SessionSocket(ensemble.clientsOf(member)));
        awaitHolding();
        network.cut(Link.between(ordinal(member), ordinal(leader)));
        awaitElection(member);
        former.create(1, "/given-up");
        disks.delay(leader, Duration.ofSeconds(30));
        double before = proposals(leader);
        SessionSocket moved = open(former.moveTo(ensemble.clientsOf(third)));
        await().pollInterval(Duration.ofMillis(20)).until(() -> proposals(leader) > before);

        ensemble.pods().automaticRestarts(false);
        ensemble.pods().kill(leader);

        assertThat(former.read()).isEqualTo("closed");
        moved.sync(2);
        moved.exists(3, "/given-up");
        assertThat(List.of(moved.read(), moved.read())).containsExactly("2 OK", "3 NONODE");
    }
}
