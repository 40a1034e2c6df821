package io.arkeeper.systemtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.arkeeper.cli.local.AtomicFile;
import io.arkeeper.cli.local.HttpGet;
import io.arkeeper.systemtest.network.NamespaceNetwork;
import io.arkeeper.systemtest.network.NetworkUnavailable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolling restart is faster than the caches of a cluster's DNS, which keep a pod's former address. */
final class CachedNamesST {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderIsFollowedWhileItsNameHasItsFormerAddress(boolean tls, @TempDir Path root) throws Exception {
        TestRelease release = TestRelease.of(3).with("tls: {enabled: %s}".formatted(tls));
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
            AtomicFile.write(hosts, cached);
            await().pollDelay(NameFaultsST.JVM_REMEMBERS).until(() -> true);

            ensemble.stop(leader);

            assertThat(awaitLeader(ensemble.pods())).isEqualTo(moved);
        } catch (NetworkUnavailable e) {
            abort(e.getMessage());
        }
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
