package io.arkeeper.systemtest.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.Ports;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ActivityApi;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three voters and two observers. */
final class ObserversST {

    private static final String ONE = "zk-zookeeper-observer-0";
    private static final String OTHER = "zk-zookeeper-observer-1";

    @TempDir
    private Path root;

    private TestEnsemble ensemble;

    @BeforeEach
    void start() {
        ensemble = TestEnsemble.started(root, 3, "observers: 2");
        ensemble.awaitObservers(ONE, OTHER);
        ensemble.awaitRole(ONE, ServerRole.OBSERVER);
        ensemble.awaitRole(OTHER, ServerRole.OBSERVER);
    }

    @AfterEach
    void stop() {
        ensemble.close();
    }

    private EnsembleConfig config(String pod) {
        return ensemble.ask(pod).flatMap(MemberReport::config).orElseThrow();
    }

    @Test
    void eachMember_countsItsOwnClients_andSeesAllSessionsEnd() throws Exception {
        List<String> sessions = new ArrayList<>();
        for (String pod : ensemble.names()) {
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(pod))) {
                client.create("/top-" + pod, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                client.setData("/top-" + pod, new byte[1], -1); // the creation counts under the parent
                client.exists("/top-" + pod, false);
                sessions.add("0x" + Long.toHexString(client.getSessionId()));
            }
        }
        for (String pod : ensemble.names()) {
            await().untilAsserted(() -> {
                String query = ActivityApi.PATH + "?last=600000";
                Tree counts = Tree.strict(JSON.std.mapFrom(HttpGet.from(
                                ensemble.pods().address(pod), Ports.DEFAULT.control(), query, TestEnsemble.DEADLINE)
                        .body()));
                assertThat(counts.tree("paths").trees("counts"))
                        .filteredOn(count -> count.requiredText("path").startsWith("/top-"))
                        .extracting(count -> "%s %d %d"
                                .formatted(
                                        count.requiredText("path"),
                                        count.requiredNumber("reads"),
                                        count.requiredNumber("writes")))
                        .containsExactly("/top-" + pod + " 1 1");
                assertThat(counts.trees("ended"))
                        .filteredOn(end -> !end.isTrue("expired") && end.requiredNumber("ephemerals") == 1)
                        .extracting(end -> end.requiredText("session"))
                        .containsAll(sessions);
            });
        }
    }

    @Test
    void anObserverServesReadsAndPassesWritesOn() throws Exception {
        try (ZooKeeper one = TestEnsemble.connect(ensemble.clientsOf(ONE));
                ZooKeeper other = TestEnsemble.connect(ensemble.clientsOf(OTHER))) {
            one.create("/read", new byte[] {42}, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            other.sync("/read");

            assertThat(other.getData("/read", false, null)).containsExactly(42);
        }
        assertThat(config(ONE).voters()).hasSize(3);
    }

    @Test
    @Tag("long")
    void aKilledObserverCostsNothingAndComesBack() throws Exception {
        long version = config(ensemble.leader()).version();
        String leader = ensemble.leader();
        ensemble.pods().automaticRestarts(false);
        try (CheckedWrites writes = CheckedWrites.to(ensemble)) {
            ensemble.pods().kill(ONE);
            ensemble.awaitEnd(ONE);

            writes.awaitMore(50);
            writes.stopAndCheck(ensemble);
        }
        assertThat(ensemble.leader()).isEqualTo(leader);
        assertThat(config(leader).version()).isEqualTo(version);

        ensemble.pods().start(ONE);
        ensemble.awaitRole(ONE, ServerRole.OBSERVER);
    }

    @Test
    @Tag("long")
    void anObserverIsNeverPromotedHoweverManyVotersAreLost() {
        long version = config(ensemble.leader()).version();
        ensemble.pods().automaticRestarts(false);

        ensemble.pods().kill(ensemble.pod(0));
        ensemble.pods().kill(ensemble.pod(1));

        ensemble.awaitReason(ONE, "looking for a leader: 2 of 3 voters with data are needed, 1 is up");
        ensemble.awaitReason(OTHER, "looking for a leader: 2 of 3 voters with data are needed, 1 is up");
        assertThat(config(ONE).version()).isEqualTo(version);
        assertThat(ensemble.leaderNow()).isEmpty();
        ensemble.pods().start(ensemble.pod(0));
        ensemble.pods().start(ensemble.pod(1));
        ensemble.awaitReady();
        ensemble.awaitRole(ONE, ServerRole.OBSERVER);
        ensemble.awaitRole(OTHER, ServerRole.OBSERVER);
    }

    @Test
    @Tag("long")
    void observersLeaveAndRejoinOnTheirOldDisks() throws Exception {
        try (CheckedWrites writes = CheckedWrites.to(ensemble)) {
            ensemble.scale(3, 0);
            ensemble.stop(OTHER);
            ensemble.stop(ONE);
            ensemble.awaitObservers();
            assertThat(ensemble.pods().status(ONE).lastExit()).hasValue(0);
            writes.awaitMore(50);

            ensemble.scale(3, 2);
            ensemble.pods().start(ONE);
            ensemble.pods().start(OTHER);
            ensemble.awaitObservers(ONE, OTHER);
            ensemble.awaitRole(ONE, ServerRole.OBSERVER);
            ensemble.awaitRole(OTHER, ServerRole.OBSERVER);

            writes.awaitMore(20);
            writes.stopAndCheck(ensemble);
        }
        assertThat(ensemble.restarts().values()).containsOnly(0);
    }

    @Test
    @Tag("long")
    void votersScaleBesideObservers() throws Exception {
        try (CheckedWrites writes = CheckedWrites.to(ensemble)) {
            ensemble.scale(1, 2);
            ensemble.stop(ensemble.pod(2));
            ensemble.stop(ensemble.pod(1));
            ensemble.awaitVoters(1);
            ensemble.awaitRole(ONE, ServerRole.OBSERVER);

            ensemble.scale(3, 2);
            ensemble.pods().start(ensemble.pod(1));
            ensemble.pods().start(ensemble.pod(2));
            ensemble.awaitVoters(3);
            ensemble.awaitObservers(ONE, OTHER);

            writes.awaitMore(20);
            writes.stopAndCheck(ensemble);
        }
        assertThat(ensemble.restarts().values()).containsOnly(0);
    }
}
