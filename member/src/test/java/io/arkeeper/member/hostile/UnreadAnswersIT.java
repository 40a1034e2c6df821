package io.arkeeper.member.hostile;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestNames;
import io.arkeeper.testing.TlsProbe;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients ask a member with a heap of 256 MiB for more than that, and read late or never. */
@Tag("pools")
final class UnreadAnswersIT {

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int SESSION_MS = 600_000; // the sockets send no pings, and a busy member reads none
    private static final String LARGE = "/large";
    private static final int MEGABYTE = 1_000_000;
    private static final String ENDED = "arkeeper_unread_answers_ended_total";
    private static final String HELD = "arkeeper_unread_answer_bytes";

    @TempDir
    private Path root;

    private final TestAuthority authority = new TestAuthority("House");
    private MemberProcess member;
    private ZooKeeper normal;

    @BeforeEach
    void start() throws Exception {
        TestNames.lead("127.0.77.1");
        MountedSecret secret = new MountedSecret(root.resolve("secret"))
                .put(authority.issue("*.zk-headless.test.svc.cluster.local", "localhost"), authority);
        Map<String, String> tls = Map.of(
                "_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4", // only that compiler uses the CPU's AES instructions
                "ARKEEPER_TLS", secret.directory().toString(),
                "ARKEEPER_TLS_ENABLED", "true",
                "ARKEEPER_TLS_PLAINTEXT_CLIENTS", "true");
        String properties = "limits.words=wchp\nzooCfg.maxSessionTimeout=%d\n".formatted(SESSION_MS);
        member = MemberProcess.start(root, tls, Map.of(), properties).awaitReady();
        normal = connected(SESSION_MS);
        normal.create(LARGE, new byte[MEGABYTE], OPEN_ACL_UNSAFE, PERSISTENT);
    }

    @AfterEach
    void stop() throws InterruptedException {
        normal.close();
        member.close();
    }

    private ZooKeeper connected(int sessionMs) throws IOException {
        ZooKeeper client = new ZooKeeper(member.clients(), sessionMs, _ -> {});
        await().atMost(DEADLINE).until(() -> client.getState().isConnected());
        return client;
    }

    private SessionSocket session(boolean tls) throws IOException {
        Socket socket = tls
                ? new TlsProbe(TestNames.host(0), 2281, Optional.of(authority.issue("app")), authority)
                        .connect("TLSv1.3")
                : new Socket("127.0.77.1", 2181);
        return new SessionSocket(socket, SESSION_MS);
    }

    /** The member counts a connection as ended before it has encrypted what it has queued, which would delay a handshake. */
    private static void assertIsClosed(SessionSocket session) {
        assertThatIOException()
                .isThrownBy(() -> {
                    while (true) {
                        session.next();
                    }
                })
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {false, true})
    void aClientThatDoesNotReadIsClosed_andItsAnswersAreFreed(boolean tls) throws Exception {
        MultiOperationRecord reads = new MultiOperationRecord(Collections.nCopies(3, Op.getData(LARGE)));
        for (int client = 1; client <= 6; client++) { // together they would fill the heap, were their answers kept
            int ended = client;
            try (SessionSocket session = session(tls)) {
                try {
                    for (int i = 0; i < 150; i++) {
                        session.send(OpCode.multiRead, reads);
                    }
                } catch (SocketException closedAlready) {
                    // the metric below shows why
                }
                await().atMost(DEADLINE)
                        .untilAsserted(() -> assertThat(member.metric(ENDED))
                                .as("%s", member.log())
                                .isEqualTo(ended));
                assertIsClosed(session);
            }
        }

        assertThat(normal.getData(LARGE, false, null)).hasSize(MEGABYTE);
        await().atMost(DEADLINE).until(() -> member.metric(HELD) == 0);
    }

    /** With nothing else under way, a member writes each answer at once, until the kernel takes only a part of one. */
    @Test
    void singleAnswersThatFillTheSocketArriveWholeAndInOrder() throws Exception {
        int answers = 700;
        Random random = new Random(36);
        List<byte[]> contents = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            contents.add(new byte[15_001 + i]);
            random.nextBytes(contents.getLast());
            normal.create("/" + i, contents.getLast(), OPEN_ACL_UNSAFE, PERSISTENT);
        }
        try (SessionSocket session = session(false)) {
            for (int i = 0; i < answers; i++) {
                session.send(OpCode.getData, new GetDataRequest("/" + i % contents.size(), false));
                normal.exists("/", false);
                normal.exists("/", false); // the first may have been read before that request
            }
            assertThat(member.metric(HELD))
                    .as("bytes that the kernel has not taken")
                    .isPositive();

            for (int i = 0; i < answers; i++) {
                byte[] expected = contents.get(i % contents.size());
                ByteBuffer body = session.next().bytes();
                assertThat(body.getInt()).isEqualTo(expected.length);
                assertThat(body.slice(body.position(), expected.length)).isEqualTo(ByteBuffer.wrap(expected));
            }
            await().atMost(DEADLINE).until(() -> member.metric(HELD) == 0);
        }
    }

    @Test
    void anUnreadAnswerToAFourLetterCommandDelaysNoSession() throws Exception {
        for (int i = 0; i < 30; i++) { // the answer lists these paths, which no socket's buffer holds
            normal.exists("/%d%s".formatted(i, "x".repeat(MEGABYTE / 2)), true);
        }
        // Its short session makes a delay an error.
        try (ZooKeeper impatient = connected(10_000);
                Socket asking = new Socket("127.0.77.1", 2181)) {
            asking.getOutputStream().write("wchp".getBytes(StandardCharsets.US_ASCII));
            assertThat(asking.getInputStream().read()).isEqualTo('/');

            assertThat(impatient.getData(LARGE, false, null)).hasSize(MEGABYTE);
        }
    }

    @Test
    void aClientThatReadsLateGetsAllAnswersWhileTheHeapHasRoom() throws Exception {
        MultiOperationRecord reads = new MultiOperationRecord(Collections.nCopies(3, Op.getData(LARGE)));
        try (SessionSocket session = session(false)) {
            for (int i = 0; i < 40; i++) {
                session.send(OpCode.multiRead, reads);
            }
            await().atMost(DEADLINE).until(() -> member.metric(HELD) > 100 * MEGABYTE || member.metric(ENDED) > 0);

            for (int i = 0; i < 40; i++) {
                assertThat(session.next().bytes().remaining()).isGreaterThan(3 * MEGABYTE);
            }
        }

        assertThat(member.metric(ENDED)).isZero();
    }

    @Test
    void answersThatShareOneZnodeCountOnce() throws Exception {
        try (SessionSocket session = session(false)) {
            for (int i = 0; i < 400; i++) {
                session.send(OpCode.getData, new GetDataRequest(LARGE, false));
            }
            await().atMost(DEADLINE).until(() -> member.metric("op_count_get_data") >= 400);

            for (int i = 0; i < 400; i++) {
                assertThat(session.next().bytes().getInt()).isEqualTo(MEGABYTE);
            }
        }

        assertThat(member.metric(ENDED)).isZero();
    }

    /** The member encodes it once, but the limit closes its client as soon as if each answer were a copy. */
    @Test
    void eachAnswerWithTheSameListOfChildrenCounts() throws Exception {
        for (int child = 0; child < 50; child++) {
            normal.create(LARGE + "/" + child + "x".repeat(10_000), null, OPEN_ACL_UNSAFE, PERSISTENT);
        }
        try (SessionSocket session = session(false)) {
            try {
                for (int i = 0; i < 600; i++) {
                    session.send(OpCode.getChildren, new GetChildrenRequest(LARGE, false));
                }
            } catch (SocketException closedAlready) {
                // the metric below shows why
            }

            await().atMost(DEADLINE)
                    .untilAsserted(() -> assertThat(member.metric(ENDED)).isOne());
        }
    }
}
