package io.arkeeper.systemtest.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.MetricsPage;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.hostile.Attacker;
import io.arkeeper.systemtest.hostile.Malformed;
import io.arkeeper.systemtest.hostile.NormalClient;
import io.arkeeper.systemtest.hostile.Target;
import io.arkeeper.systemtest.hostile.TlsCaller;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member with a small heap, and clients that announce large requests but do not send them. ZooKeeper allocates the
 * memory for each at once.
 */
final class PartialRequestsST {

    private static final String HOST = "*.zk-zookeeper-headless.test.svc.cluster.local";
    private static final int LENGTH = 1_000_000; // bytes, less than limits.requestBytes
    private static final int ROUNDS = 6;
    private static final int ANNOUNCEMENTS = 600; // several times the heap together
    private static final int WITHIN_TLS = 240; // each is sent except for its end
    private static final double MOST = (128 << 20) / 8.0; // an eighth of the heap
    private static final int LARGE = 700_000; // bytes that a normal client writes
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private static final String HELD = "arkeeper_held_request_bytes";
    private static final String ENDED = "arkeeper_held_requests_ended_total";

    @TempDir
    private Path root;

    private final Attacker attacker = new Attacker();
    private final List<Socket> silent = new ArrayList<>();
    private byte[] most = new byte[0]; // the part of a request that is sent after its announcement

    private interface Connector {
        Socket open() throws IOException;
    }

    @AfterEach
    void hangUp() throws IOException {
        for (Socket socket : silent) {
            socket.close();
        }
    }

    /** Announces requests within a session, or before there is one. */
    private void announce(Connector connector, int count, boolean session) throws IOException {
        for (int i = 0; i < count; i++) {
            try {
                Socket socket = connector.open();
                silent.add(socket);
                socket.getOutputStream().write(Malformed.announcement(LENGTH, session));
                socket.getOutputStream().write(most);
            } catch (IOException e) {
                assertThat(e)
                        .as("the member may end a connection, but its port stays open")
                        .isNotInstanceOf(ConnectException.class);
            }
        }
    }

    /** During the attack, a normal client is served, and may itself send requests of this size. */
    private void attackWhileAClientWrites(TestEnsemble ensemble, int count, Connector connector) throws Exception {
        String address = ensemble.statuses().getFirst().address();
        try (NormalClient normal = new NormalClient(TestEnsemble.connect(ensemble.clients()));
                ZooKeeper large = TestEnsemble.connect(ensemble.clients())) {
            large.create("/large", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            List<Double> held = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                announce(connector, count / ROUNDS, round % 2 == 0);
                large.setData("/large", new byte[LARGE], -1);
                held.add(MetricsPage.of(address).sum(HELD));
            }
            assertThat(held).as("bytes that were held").allMatch(bytes -> bytes <= MOST);
            await("announcements are ended")
                    .atMost(DEADLINE)
                    .until(() -> MetricsPage.of(address).sum(ENDED) > count / 2.0);
            assertThat(normal.failures())
                    .as("failed requests of the normal client")
                    .isEmpty();
            assertThat(normal.latency().count()).as("what it did").isGreaterThan(20);
            assertThat(ensemble.restarts().values()).as("restarts").containsOnly(0);
            hangUp();
            await("closed connections hold no memory")
                    .atMost(DEADLINE)
                    .until(() -> MetricsPage.of(address).sum(HELD) == 0);
        }
    }

    @Test
    void incompleteRequestsTakeNoMemoryFromOtherClients() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, "tickTimeMs: 2000")) {
            String address = ensemble.statuses().getFirst().address();

            attackWhileAClientWrites(ensemble, ANNOUNCEMENTS, () -> attacker.connect(address, Target.CLIENT));
        }
    }

    @Test
    @Tag("long")
    void incompleteRequestsOverTlsTakeNoMemoryFromOtherClients() throws Exception {
        try (TestEnsemble ensemble =
                TestEnsemble.started(root, 1, "{tls: {enabled: true, plaintextClients: true}, tickTimeMs: 2000}")) {
            String address = ensemble.statuses().getFirst().address();
            TestAuthority house = new TestAuthority("House");
            TestAuthority.Issued own = house.issue(HOST);
            ensemble.pods()
                    .change(Map.of("tls.crt", own.certificate(), "tls.key", own.key(), "ca.crt", house.certificate()));
            await().atMost(DEADLINE)
                    .until(() -> MetricsPage.of(address).sum("arkeeper_tls_material_adopted_total") == 1);
            TlsCaller insider = new TlsCaller(house.context(house.issue("app.example")));
            most = new byte[LENGTH - 2]; // all but the end, because with TLS memory is allocated as data arrives

            attackWhileAClientWrites(
                    ensemble, WITHIN_TLS, () -> attacker.connect(address, Target.SECURE_CLIENT, insider));
        }
    }

    @Test
    void silentConnectionsAreClosedOnceAnotherRequestNeedsTheirMemory() throws Exception {
        try (TestEnsemble ensemble =
                        TestEnsemble.started(root, 1, "{tickTimeMs: 2000, limits: {largeRequestBytes: 4000000}}");
                ZooKeeper large = TestEnsemble.connect(ensemble.clients())) {
            String address = ensemble.statuses().getFirst().address();
            announce(() -> attacker.connect(address, Target.CLIENT), 4, true);
            await().atMost(DEADLINE).until(() -> MetricsPage.of(address).sum(HELD) == 4.0 * LENGTH);
            assertThat(MetricsPage.of(address).sum(ENDED)).isZero();

            large.create("/large", new byte[LARGE], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

            await().atMost(DEADLINE).until(() -> MetricsPage.of(address).sum(ENDED) == 4);
            assertThat(MetricsPage.of(address).sum(HELD)).isZero();
        }
    }
}
