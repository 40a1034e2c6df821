package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member counts what it refuses on the plaintext client port, and blocks addresses that send malformed input. */
@Timeout(60)
final class RefusedClientsIT {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String ADDRESS = "127.0.77.1";
    private static final String FAULTY_CLIENT = "127.0.77.200";
    private static final int CLIENT_PORT = 2181;

    private static TestMember member;

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        TestNames.lead(ADDRESS);
        member = TestMember.start(TestMember.settings(root, 0, 1, Map.of("limits.malformedPerSecond", "1")));
        member.awaitReady(DEADLINE);
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    @Test
    void aChangeWithoutPermissionIsCounted() throws Exception {
        String unauthorized = "arkeeper_unauthorized_requests_total{key=\"setData\"";
        double before = metric(unauthorized);

        try (ZooKeeper client = new ZooKeeper(member.clients(), 10_000, _ -> {})) {
            assertThatThrownBy(() -> client.setData(ZooDefs.CONFIG_NODE, new byte[0], -1))
                    .isInstanceOf(NoAuthException.class);
        }

        await().atMost(DEADLINE).until(() -> metric(unauthorized) == before + 1);
    }

    @Test
    void malformedInputIsCountedByReason_andBlocksOnlyItsAddress() throws Exception {
        String closed = "arkeeper_client_connections_ended_total{key=\"io_exception\"";
        String blocked = "arkeeper_barred_connections_total";
        double closedBefore = metric(closed);
        double blockedBefore = metric(blocked);

        await().atMost(DEADLINE)
                .pollInterval(Duration.ofMillis(1))
                .ignoreExceptionsInstanceOf(SocketException.class) // the member resets a blocked connection
                .until(() -> {
                    if (metric(blocked) > blockedBefore) {
                        return true;
                    }
                    sendNegativeLength();
                    return false;
                });

        assertThat(metric(closed)).isGreaterThan(closedBefore);
        member.create("/other", "served");
        assertThat(member.read("/other")).isEqualTo("served");
    }

    private static void sendNegativeLength() throws IOException {
        try (Socket socket = new Socket(ADDRESS, CLIENT_PORT, InetAddress.getByName(FAULTY_CLIENT), 0)) {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES).putInt(-1).array());
        }
    }

    /** Counters belong to the process, so earlier tests may have raised them. */
    private static double metric(String prefix) throws IOException, InterruptedException {
        return member.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
