package io.arkeeper.member.server.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.common.ForwardingSocket;
import io.arkeeper.member.server.limits.BlockedAddresses;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLHandshakeException;
import org.apache.zookeeper.server.quorum.auth.QuorumAuth;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Connections on loopback: which are admitted, which are not, and why. */
final class ConnectionFilterTest {

    private static final FirstMessageParser FOUR_BYTES = in -> in.readNBytes(4);

    private final BlockingQueue<RefusalReason> refused = new LinkedBlockingQueue<>();
    private final BlockingQueue<Socket> admitted = new LinkedBlockingQueue<>();
    private final BlockedAddresses blocked =
            new BlockedAddresses(1, Duration.ofMinutes(10), () -> 0); // time stands still
    private final ServerSocket listener;
    private final List<AutoCloseable> open = new ArrayList<>();

    ConnectionFilterTest() throws IOException {
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        open.add(listener);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    private ConnectionFilter filter(FirstMessageParser parser, int most, Duration timeout) {
        ConnectionFilter filter =
                new ConnectionFilter("test", parser, socket -> {}, blocked, most, timeout, refused::add);
        open.add(filter);
        return filter;
    }

    private Socket connect(ConnectionFilter filter) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), listener.getLocalPort());
        open.add(client);
        filter.admit(listener.accept(), admitted::add);
        return client;
    }

    private RefusalReason refusal() throws InterruptedException {
        return refused.poll(30, TimeUnit.SECONDS);
    }

    @Test
    void anAdmittedConnectionIsReadFromItsFirstByte() throws Exception {
        Socket client = connect(filter(FOUR_BYTES, 1, Duration.ofMinutes(1)));
        client.getOutputStream().write("who is there".getBytes(UTF_8));
        client.shutdownOutput();

        Socket server = admitted.poll(30, TimeUnit.SECONDS);

        assertThat(new String(server.getInputStream().readAllBytes(), UTF_8)).isEqualTo("who is there");
        assertThat(refused).isEmpty();
    }

    @Test
    void anAddressThatKeepsSendingMalformedMessagesGetsNoAnswer() throws Exception {
        ConnectionFilter filter = filter(
                in -> {
                    throw new MalformedMessage("the greeting", "nonsense", "a word");
                },
                5,
                Duration.ofMinutes(1));
        for (int i = 0; i <= BlockedAddresses.BURST_SECONDS; i++) {
            connect(filter);
            assertThat(refusal()).isEqualTo(RefusalReason.MALFORMED);
        }
        await().until(() -> blocked.isBlocked(InetAddress.getLoopbackAddress())); // the refusal is told before

        Socket next = connect(filter);

        assertThat(refusal()).isEqualTo(RefusalReason.BARRED);
        assertThat(next.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void theAddressOfASidecarIsNeverBlocked_alsoBeforeAMemberHasComeThroughIt() throws Exception {
        InetAddress sidecar = InetAddress.ofLiteral("::6");
        for (int i = 0; i <= 2 * BlockedAddresses.BURST_SECONDS; i++) {
            blocked.malformed(sidecar);
        }
        open.add(new Socket(InetAddress.getLoopbackAddress(), listener.getLocalPort()));
        Socket forwarded = new ForwardingSocket(listener.accept()) {
            @Override
            public InetAddress getInetAddress() {
                return sidecar;
            }
        };
        open.add(forwarded);

        filter(in -> new byte[0], 1, Duration.ofMinutes(1)).admit(forwarded, admitted::add);

        assertThat(refused).isEmpty();
        assertThat(admitted.poll(30, TimeUnit.SECONDS)).isNotNull();
    }

    @Test
    void theAddressOfAMemberIsNeverBlocked() throws Exception {
        connect(filter(in -> new byte[0], 1, Duration.ofMinutes(1)));
        assertThat(admitted.poll(30, TimeUnit.SECONDS)).isNotNull();
        for (int i = 0; i <= 2 * BlockedAddresses.BURST_SECONDS; i++) {
            blocked.malformed(InetAddress.getLoopbackAddress()); // as through the same proxy
        }

        connect(filter(in -> new byte[0], 1, Duration.ofMinutes(1)));

        assertThat(admitted.poll(30, TimeUnit.SECONDS)).isNotNull();
    }

    @Test
    void theConnectionThatWaitedLongestIsClosed() throws Exception {
        ConnectionFilter filter = filter(FOUR_BYTES, 2, Duration.ofMinutes(1));
        Socket first = connect(filter);
        connect(filter);
        Socket third = connect(filter);

        assertThat(refusal()).isEqualTo(RefusalReason.CROWDED_OUT);
        assertThat(first.getInputStream().read()).isEqualTo(-1);
        third.getOutputStream().write(new byte[4]);
        assertThat(admitted.poll(30, TimeUnit.SECONDS)).isNotNull();
    }

    @Test
    void aSlowConnectionIsClosedInTime() throws Exception {
        Socket client = connect(filter(FOUR_BYTES, 2, Duration.ofMillis(100)));
        client.getOutputStream().write(1);

        assertThat(refusal()).isEqualTo(RefusalReason.SILENT);
        assertThat(client.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void aMalformedFirstMessageIsClosedAtOnce() throws Exception {
        Socket client = connect(filter(new ElectionMessageParser(), 2, Duration.ofMinutes(1)));
        client.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8));

        assertThat(refusal()).isEqualTo(RefusalReason.MALFORMED);
        assertThat(admitted).isEmpty();
    }

    @Test
    void aHandshakeThatFailsIsToldFromAMessageThatIsNone() throws Exception {
        FirstMessageParser handshake = in -> {
            throw new SSLHandshakeException("no certificate");
        };
        Socket client = connect(filter(handshake, 2, Duration.ofMinutes(1)));

        assertThat(refusal()).isEqualTo(RefusalReason.HANDSHAKE);
        assertThat(client.getInputStream().read()).isEqualTo(-1);
        assertThat(admitted).isEmpty();
    }

    @Test
    void aHandshakeOfWhichOnlyTheEndIsToldIsOneAllTheSame() throws Exception {
        FirstMessageParser handshake = in -> {
            in.close();
            throw new SocketException("Socket is closed");
        };
        connect(filter(handshake, 2, Duration.ofMinutes(1)));

        assertThat(refusal()).isEqualTo(RefusalReason.HANDSHAKE);
    }

    @Test
    void aConnectionThatIsResetIsNoHandshake() throws Exception {
        Socket client = connect(filter(FOUR_BYTES, 2, Duration.ofMinutes(1)));
        client.setSoLinger(true, 0);
        client.close();

        assertThat(refusal()).isEqualTo(RefusalReason.MALFORMED);
    }

    @Test
    void aConnectionThatFailsTheCheckIsClosedAfterItsFirstMessage() throws Exception {
        ConnectionCheck check = socket -> {
            throw new MalformedMessage("the connection", "plaintext", "TLS");
        };
        ConnectionFilter filter =
                new ConnectionFilter("test", FOUR_BYTES, check, blocked, 2, Duration.ofMinutes(1), refused::add);
        open.add(filter);
        Socket client = connect(filter);
        client.getOutputStream().write(new byte[4]);

        assertThat(refusal()).isEqualTo(RefusalReason.MALFORMED);
        assertThat(client.getInputStream().read()).isEqualTo(-1);
        assertThat(admitted).isEmpty();
    }

    @Test
    void aFilteredPortGoesOnAcceptingAfterAnError() throws Exception {
        AtomicBoolean hasFailed = new AtomicBoolean();
        ServerSocket failsOnce = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()) {
            @Override
            public Socket accept() throws IOException {
                if (hasFailed.compareAndSet(false, true)) {
                    throw new StackOverflowError("on purpose");
                }
                return super.accept();
            }
        };
        try (ServerSocket port = new FilteringServerSocket(failsOnce, filter(FOUR_BYTES, 1, Duration.ofMillis(1)));
                Socket _ = new Socket(port.getInetAddress(), port.getLocalPort())) {
            assertThat(refusal()).isEqualTo(RefusalReason.SILENT);
        }
    }

    @Test
    void aBugInWhatFollowsEndsThatConnectionOnly() throws Exception {
        ConnectionFilter filter = filter(FOUR_BYTES, 2, Duration.ofMinutes(1));
        Socket client = new Socket(InetAddress.getLoopbackAddress(), listener.getLocalPort());
        open.add(client);
        filter.admit(listener.accept(), socket -> {
            throw new IllegalArgumentException("port out of range");
        });
        client.getOutputStream().write(new byte[4]);

        assertThat(refusal()).isEqualTo(RefusalReason.MALFORMED);
        assertThat(client.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void openingsAreReadToTheByte() throws Exception {
        byte[] election = bytes(out -> {
            out.writeLong(-65535);
            out.writeLong(255);
            byte[] addresses = "10.0.0.1:3888|[fd00::1]:3888".getBytes(UTF_8);
            out.writeInt(addresses.length);
            out.write(addresses);
        });
        byte[] follower = bytes(out -> {
            out.writeInt(11);
            out.writeLong(0x1_0000_0005L);
            out.writeInt(20);
            out.writeLong(2);
            out.writeInt(0x10000);
            out.writeLong(7);
            out.writeInt(-1);
        });
        byte[] sasl = bytes(out -> out.writeLong(QuorumAuth.QUORUM_AUTH_MAGIC_NUMBER));

        assertThat(new ElectionMessageParser().read(in(election))).isEqualTo(election);
        assertThat(new QuorumMessageParser(false).read(in(follower))).isEqualTo(follower);
        assertThat(new QuorumMessageParser(true).read(in(follower))).isEqualTo(follower);
        assertThat(new QuorumMessageParser(true).read(in(sasl))).isEqualTo(sasl);
        assertThatThrownBy(() -> new QuorumMessageParser(false).read(in(sasl))).isInstanceOf(MalformedMessage.class);
    }

    private interface Writing {
        void to(DataOutputStream out) throws IOException;
    }

    private static byte[] bytes(Writing writing) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        writing.to(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    private static DataInputStream in(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }
}
