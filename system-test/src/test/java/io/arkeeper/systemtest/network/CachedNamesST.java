package io.arkeeper.systemtest.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.io.AtomicFile;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestPods;
import io.arkeeper.systemtest.harness.TestRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolling restart is faster than the caches of a cluster's DNS, which keep a pod's former address. */
final class CachedNamesST {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderIsFollowedWhileItsNameHasItsFormerAddress(boolean tls, @TempDir Path root) throws Exception {
        TestRelease release =
                TestRelease.of(3).with("{tls: {enabled: %s}, peersService: {enabled: false}}".formatted(tls));
        try (NamespaceNetwork network = NamespaceNetwork.of(3);
                TestEnsemble ensemble = TestEnsemble.started(root, release.in(network))) {
            Path hosts = ensemble.pods().directory().hosts();
            String cached = Files.readString(hosts);
            String moved = ensemble.pod(2); // the highest id wins an election between equal logs
            ensemble.stop(moved);
            String leader = awaitLeader(ensemble.pods());
            ensemble.pods().move(moved, network.address(2, 1));
            ensemble.pods().start(moved);
            ensemble.awaitReady();
            AtomicFile.writePrivate(hosts, cached);
            Thread.sleep(NameFaultsST.JVM_REMEMBERS); // nothing shows when a JVM forgets a name

            ensemble.stop(leader);

            assertThat(awaitLeader(ensemble.pods())).isEqualTo(moved);
        } catch (NetworkUnavailable e) {
            abort(e.getMessage());
        }
    }

    /** The former addresses are silent, as those of deleted pods. The Service still has them among its endpoints. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void membersRestartWhileAllNamesHaveFormerAddresses(boolean tls, @TempDir Path root) throws Exception {
        TestRelease release = TestRelease.of(3).with("tls: {enabled: %s}".formatted(tls));
        try (NamespaceNetwork network = NamespaceNetwork.of(3);
                TestEnsemble ensemble = TestEnsemble.started(root, release.in(network))) {
            TestPods pods = ensemble.pods();
            String cached = Files.readString(pods.directory().hosts());
            ensemble.stopAll();
            for (int ordinal = 0; ordinal < 3; ordinal++) {
                pods.move(ensemble.pod(ordinal), network.address(ordinal, 1));
            }
            answerWith(cached, pods);
            pods.start();
            ensemble.awaitReady();

            String first = ensemble.pod(0); // with the lowest id, it must be called by the others
            ensemble.stop(first);
            pods.move(first, network.address(0, 2));
            answerWith(cached, pods);
            pods.start(first);
            ensemble.awaitReady();

            assertThat(ensemble.log(awaitLeader(pods)))
                    .contains("found %s at %s".formatted(first, pods.address(first)));
        } catch (NetworkUnavailable e) {
            abort(e.getMessage());
        }
    }

    /** The running members' ConfigMap has no observer yet, so they search for it only because it calls. */
    @Test
    void membersFormAndAnObserverJoins_whileNoMemberHasAName(@TempDir Path root) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(root, TestRelease.of(3).with("observers: 1"))) {
            TestPods pods = ensemble.pods();
            answerWith("", pods);
            ensemble.scale(3);
            pods.release().voters().forEach(pods::start);
            ensemble.awaitVoters(3);

            ensemble.scale(3, 1);
            pods.start(ensemble.pod(3));

            ensemble.awaitObservers(ensemble.pod(3));
            ensemble.awaitRole(ensemble.pod(3), ServerRole.OBSERVER);
            assertThat(Files.readString(pods.directory().hosts())).doesNotContain("headless");
        }
    }

    /** DNS answers with these lines, and the Service leads to the pods where they are now. */
    private static void answerWith(String cached, TestPods pods) throws IOException {
        String endpoints = pods.pods().stream()
                .map(pod -> pods.address(pod) + " zk-zookeeper-peers.test.svc.cluster.local\n")
                .collect(Collectors.joining());
        AtomicFile.writePrivate(pods.directory().hosts(), cached + endpoints);
    }

    /** Asks the probes, because reports are only for members once TLS is required. */
    private static String awaitLeader(TestPods pods) {
        Predicate<String> leads =
                pod -> HttpGet.from(pods.address(pod), pods.port("http"), "/readyz", Duration.ofSeconds(5))
                        .body()
                        .contains("leads 3 voters");
        return await().atMost(TestEnsemble.DEADLINE)
                .until(() -> pods.pods().stream().filter(leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }
}
