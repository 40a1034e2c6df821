package io.arkeeper.systemtest.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.arkeeper.systemtest.harness.IdleWatcher;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.network.Link;
import io.arkeeper.systemtest.network.NamespaceNetwork;
import io.arkeeper.systemtest.network.NetworkUnavailable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Silence ends a term before {@code syncTicks} have passed, and only the silence of a leader or of its majority does. */
final class SilentLeaderST {

    private static final String FOLLOWER_LEAVES = LogSentence.LEADER_SILENT.text();
    private static final String LEADER_STEPS_DOWN = "stops leading: it has heard no majority";
    private static final Duration BEYOND_THE_LIMIT = Duration.ofMillis(3500); // and well within syncTicks
    private static final Duration SHORT_LOSS = Duration.ofSeconds(1);
    private static final int LOSSES = 8;

    @TempDir
    private Path root;

    /** A leader promises to step down once it has heard its majority. Each follower logs the limit that follows from that. */
    static void awaitPromise(TestEnsemble ensemble) {
        await().atMost(TestEnsemble.DEADLINE).untilAsserted(() -> {
            String leader = ensemble.leader();
            String limit = "the silence limit for the leader of epoch %d is"
                    .formatted(epoch(ensemble).orElseThrow());
            assertThat(ensemble.names())
                    .filteredOn(pod -> !pod.equals(leader))
                    .allMatch(pod -> ensemble.log(pod).contains(limit), "has logged: " + limit);
        });
    }

    private static void pauseBeyondTheLimit(TestEnsemble ensemble, List<String> pods) throws InterruptedException {
        pods.forEach(ensemble.pods()::pause);
        Thread.sleep(BEYOND_THE_LIMIT); // the length of the fault
        pods.forEach(ensemble.pods()::resume);
    }

    private static void assertEpochStays(TestEnsemble ensemble, Optional<Long> expected, String when) {
        await(when)
                .atMost(TestEnsemble.DEADLINE)
                .during(BEYOND_THE_LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(epoch(ensemble)).isEqualTo(expected));
    }

    private static Optional<Long> epoch(TestEnsemble ensemble) {
        return ensemble.ask(ensemble.leader()).orElseThrow().epoch();
    }

    @Test
    void aLeaderThatIsCutOffStepsDown_andItsFollowersLeaveIt() throws Exception {
        try (NamespaceNetwork network = NamespaceNetwork.of(3);
                TestEnsemble ensemble = TestEnsemble.started(root, TestRelease.WITH_DEFAULT_TICKS.in(network))) {
            awaitPromise(ensemble);
            String leader = ensemble.leader();

            network.cut(Link.split(Set.of(ensemble.names().indexOf(leader)), 3));

            String log = ensemble.log(ensemble.leaderOtherThan(leader));
            assertThat(log).contains(FOLLOWER_LEAVES);
            assertThat(log.substring(log.indexOf(FOLLOWER_LEAVES)))
                    .as("no wait for a snapshot")
                    .doesNotContain(LogSentence.SNAPSHOT.text());
            await().until(() -> ensemble.log(leader).contains(LEADER_STEPS_DOWN));
        } catch (NetworkUnavailable e) {
            abort(e.getMessage());
        }
    }

    @Test
    @Tag("long")
    void neitherOneSilentFollowerNorAPauseOfAllMembersEndsTheTerm() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, TestRelease.WITH_DEFAULT_TICKS)) {
            awaitPromise(ensemble);
            Optional<Long> before = epoch(ensemble);

            for (List<String> paused : List.of(List.of(ensemble.anyFollower()), ensemble.names())) {
                pauseBeyondTheLimit(ensemble, paused);
                assertEpochStays(ensemble, before, "after a pause of " + paused);
            }
        }
    }

    /** TCP's backoff makes the silence longer than the loss, by a time that depends on the packets in flight. */
    @ParameterizedTest
    @ValueSource(strings = {"{}", "{stockZooKeeper: true}"})
    @Tag("long")
    void aShortLossOfPacketsEndsNoTerm_andDisconnectsNoClient(String values) throws Exception {
        try (NamespaceNetwork network = NamespaceNetwork.of(3);
                TestEnsemble ensemble = TestEnsemble.started(
                        root, TestRelease.WITH_DEFAULT_TICKS.with(values).in(network));
                IdleWatcher watcher = new IdleWatcher(ensemble.clientsOf(ensemble.leader()))) {
            Set<Link> links = Link.split(Set.of(ensemble.names().indexOf(ensemble.leader())), 3);
            Optional<Long> before = epoch(ensemble);
            assertEpochStays(ensemble, before, "while a promise, if there is one, reaches the followers");

            for (int loss = 1; loss <= LOSSES; loss++) {
                network.cut(links);
                Thread.sleep(SHORT_LOSS); // the length of the fault
                network.restore();

                assertEpochStays(ensemble, before, "after loss " + loss);
            }
            assertThat(watcher.seen()).isEmpty();
        } catch (NetworkUnavailable e) {
            abort(e.getMessage());
        }
    }

    @Test
    @Tag("long")
    void followersLeaveAFrozenLeaderWhileTheirWritesToItAreBlocked_withTls() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(
                root, TestRelease.WITH_DEFAULT_TICKS.with("{tls: {enabled: true, plaintextClients: true}}"))) {
            String leader = ensemble.awaitLeaderByProbes(ensemble.names());
            List<String> followers =
                    ensemble.names().stream().filter(pod -> !pod.equals(leader)).toList();
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(followers.getFirst()))) {
                client.exists("/", false);
                awaitPromise(ensemble);
                ensemble.pods().pause(leader);

                for (int i = 0; i < 20; i++) {
                    client.setData("/missing", new byte[900_000], -1, (_, _, _, _) -> {}, this);
                }

                assertThat(ensemble.log(ensemble.awaitLeaderByProbes(followers)))
                        .contains(FOLLOWER_LEAVES);
                ensemble.pods().resume(leader);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{failover: {detectSilence: false}}", "{syncTicks: 20, initTicks: 20}", "{tickTimeMs: 8000}"})
    @Tag("long")
    void withMorePatienceALeaderOutlivesAPause(String values) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, TestRelease.WITH_DEFAULT_TICKS.with(values))) {
            Optional<Long> before = epoch(ensemble);
            assertEpochStays(ensemble, before, "while a promise, if there is one, reaches the followers");

            pauseBeyondTheLimit(ensemble, List.of(ensemble.leader()));

            assertEpochStays(ensemble, before, "after the pause");
        }
    }
}
