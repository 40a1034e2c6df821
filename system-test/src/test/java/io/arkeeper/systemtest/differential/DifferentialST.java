package io.arkeeper.systemtest.differential;

import static io.arkeeper.systemtest.differential.Comparison.Disruption.CLOSE_SESSION;
import static io.arkeeper.systemtest.differential.Comparison.Disruption.EXPIRE_SESSION;
import static io.arkeeper.systemtest.differential.Comparison.Disruption.KILL_LEADER;
import static io.arkeeper.systemtest.differential.Comparison.Disruption.MOVE_SESSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.bench.PlainServers;
import io.arkeeper.systemtest.differential.Comparison.Disruption;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.ClientFiles;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestAuthority.Issued;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The same random requests give the same answers and events as with plain ZooKeeper.
 *
 * <p>{@code -Ddifferential.values=YAML} gives the members other values of the chart. {@code -Ddifferential.seed=N}
 * repeats a long run, and {@code -Ddifferential.rounds=N} makes it longer.
 *
 * <p>A zxid is compared as the step that committed it, and a session by its number. The test does not compare times,
 * the order of a znode's children and of an ACL's entries, the order of events for different paths when a session ends
 * or reconnects, or the events of the connection itself.
 */
final class DifferentialST {

    private static final String PLAIN_SUBNET = "127.0.214.";
    private static final String[] NAMES = {
        "*.zk-zookeeper-headless.test.svc.cluster.local",
        "127.0.211.1",
        "127.0.211.2",
        "127.0.211.3",
        "127.0.214.1",
        "127.0.214.2",
        "127.0.214.3"
    };

    /** Members keep containers that never had a child, which plain ZooKeeper deletes after five minutes by default. */
    private static final String JAVA_OPTIONS =
            "-Dznode.container.checkIntervalMs=100 -Dznode.container.maxNeverUsedIntervalMs=0";

    /** Short ticks end a session soon, and many of them keep a busy machine from causing an election. */
    private static final String ZOO_CFG = """
            tickTime=500
            syncLimit=20
            initLimit=40
            maxSessionTimeout=60000
            extendedTypesEnabled=true
            """;

    private static final String VALUES = """
            tickTimeMs: 500
            syncTicks: 20
            initTicks: 40
            extraConfig: {maxSessionTimeout: 60000, extendedTypesEnabled: true}
            extraEnv: [{name: JDK_JAVA_OPTIONS, value: '%s'}]
            """.formatted(JAVA_OPTIONS);

    @TempDir
    private Path root;

    @Test
    @Tag("pools")
    @Tag("pools-in-ci")
    void throughAnElectionAndTheEndOfSessions() throws Exception {
        List<String> compared =
                compare(1, false, "{}", List.of(MOVE_SESSION, KILL_LEADER, EXPIRE_SESSION, CLOSE_SESSION), 50);

        assertThat(String.join("\n", compared))
                .as("what the requests have caused")
                .contains("NONODE", "NODEEXISTS", "NOTEMPTY", "BADVERSION", "NOAUTH", "INVALIDACL", "NOWATCHER")
                .contains("NOCHILDRENFOREPHEMERALS", "RUNTIMEINCONSISTENCY", "Expired", "WatchRemoved")
                .contains("NodeCreated", "NodeDataChanged", "NodeChildrenChanged", "NodeDeleted");
    }

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {false, true})
    @Tag("long")
    @Tag("pools")
    void throughEachDisruption(boolean tls) throws Exception {
        long seed = Long.getLong("differential.seed", System.currentTimeMillis());
        List<Disruption> disruptions = new ArrayList<>();
        for (int round = 0; round < Integer.getInteger("differential.rounds", 1); round++) {
            disruptions.addAll(List.of(Disruption.values()));
        }
        Collections.shuffle(disruptions, new Random(seed));

        assertThat(compare(seed, tls, "{}", disruptions, 300)).hasSizeGreaterThan(300 * disruptions.size());
    }

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void throughEachDisruption_withStockZooKeeper(boolean tls) throws Exception {
        long seed = Long.getLong("differential.seed", System.currentTimeMillis());
        List<Disruption> disruptions = List.of(Disruption.values());

        assertThat(compare(seed, tls, "{stockZooKeeper: true}", disruptions, 100))
                .hasSizeGreaterThan(100 * disruptions.size());
    }

    private List<String> compare(long seed, boolean tls, String values, List<Disruption> disruptions, int between)
            throws Exception {
        TestRelease release = TestRelease.of(Servers.COUNT).with(VALUES).with(values);
        ZKClientConfig config = new ZKClientConfig();
        Optional<ClientFiles> keys = Optional.empty();
        if (tls) {
            TestAuthority authority = new TestAuthority("Both");
            Issued issued = authority.issue(NAMES);
            Map<String, String> secret =
                    Map.of("tls.crt", issued.certificate(), "tls.key", issued.key(), "ca.crt", authority.certificate());
            release = release.with("tls: {enabled: true, existingSecret: both}").with(Map.of("both", secret));
            keys = Optional.of(ClientFiles.write(root.resolve("servers"), issued, authority));
            ClientFiles.write(root.resolve("client"), authority.issue("app.example"), authority)
                    .properties()
                    .forEach(config::setProperty);
        }
        release = release.with(System.getProperty("differential.values", "{}"));
        Path home = Checkout.member();
        try (PlainServers plain = new PlainServers(new PlainServers.Setup(
                        home,
                        root.resolve("plain"),
                        ordinal -> PLAIN_SUBNET + (ordinal + 1),
                        keys,
                        ZOO_CFG,
                        JAVA_OPTIONS));
                TestEnsemble ensemble = TestEnsemble.started(root, release);
                Comparison comparison = new Comparison(seed, plain, new MemberServers(ensemble, tls), config)) {
            plain.awaitServing();
            if (tls) { // each step towards TLS causes an election
                await().atMost(TestEnsemble.DEADLINE)
                        .until(() -> ensemble.sum("arkeeper_tls_required") == Servers.COUNT);
            }
            return comparison.run(disruptions, between);
        }
    }

    private record MemberServers(TestEnsemble ensemble, boolean tls) implements Servers {

        @Override
        public InetSocketAddress clientAddress(int ordinal) {
            return new InetSocketAddress(ensemble.pods().address(ensemble.pod(ordinal)), tls ? 2281 : 2181);
        }

        @Override
        public void killLeader() {
            ensemble.pods().kill(ensemble.awaitLeaderByProbes(ensemble.names()));
            ensemble.awaitReady();
        }

        @Override
        public void freezeLeader() {
            String leader = ensemble.awaitLeaderByProbes(ensemble.names());
            ensemble.pods().pause(leader);
            ensemble.awaitLeaderByProbes(
                    ensemble.names().stream().filter(pod -> !pod.equals(leader)).toList());
            ensemble.pods().resume(leader);
            ensemble.awaitReady();
        }
    }
}
