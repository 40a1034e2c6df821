package org.apache.zookeeper.server.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.testing.NoForeignEnsembles;
import io.arkeeper.member.testing.TestPeers;
import io.arkeeper.testing.PeerMessages;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.quorum.QuorumCnxManager.Message;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.auth.NullQuorumAuthLearner;
import org.apache.zookeeper.server.quorum.auth.QuorumAuthLearner;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which messages on the election port reach the election. */
final class ElectionPortTest {

    private static final Duration DEADLINE = Duration.ofSeconds(20);
    private static final String SERVERS = "server.1=127.0.0.1:2888:3888:participant\nversion=0";

    private boolean running = true;
    private long foreign = -1;

    /** A server that looks for a leader must not hear from a stopping one that it leads. */
    @Test
    void aServerThatStopsAcceptsNoConnection() throws Exception {
        QuorumCnxManager port = peer().createCnxnManager();

        port.addToRecvQueue(new Message(notification(), 2));
        assertThat(port.pollRecvQueue(0, TimeUnit.MILLISECONDS)).isNotNull();

        running = false;
        port.addToRecvQueue(new Message(notification(), 2));
        assertThat(port.pollRecvQueue(0, TimeUnit.MILLISECONDS)).isNull();
    }

    /** ZooKeeper would take that configuration, or begin a new election at each such vote. */
    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void aVoteWithANewerConfigurationOfAnotherEnsembleIsDropped(long foreignVersion, boolean arrives) throws Exception {
        foreign = foreignVersion;
        QuorumCnxManager port = peer().createCnxnManager();

        port.addToRecvQueue(new Message(notification(SERVERS.replace("version=0", "version=1")), 2));

        assertThat(port.pollRecvQueue(0, TimeUnit.MILLISECONDS) != null).isEqualTo(arrives);
    }

    /** The first call hangs in its login, as one to a deleted pod hangs before it is connected. */
    @Test
    void aCallToANewAddress_doesNotWaitForTheCallToTheFormerOne() throws Exception {
        CountDownLatch firstCall = new CountDownLatch(1);
        CompletableFuture<Void> timeout = new CompletableFuture<>();
        GuardedPeer peer = peer();
        peer.initialize();
        peer.authLearner = hangsOnce(firstCall, timeout);
        QuorumCnxManager port = peer.createCnxnManager();
        try (ServerSocket former = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket current = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            current.setSoTimeout(20_000);
            port.connectOne(2, new MultipleAddresses((InetSocketAddress) former.getLocalSocketAddress()));
            firstCall.await();

            port.connectOne(2, new MultipleAddresses((InetSocketAddress) current.getLocalSocketAddress()));

            try (Socket call = current.accept()) {
                assertThat(call.getInputStream().read()).isNotNegative();
            }
        } finally {
            timeout.complete(null);
            port.halt();
        }
    }

    /** The connection to a deleted pod looks like this one: it is open, and nothing arrives. */
    @Test
    void aServerThatLooksForALeaderClosesItsConnectionToASilentVoter() throws Exception {
        GuardedPeer peer = peer();
        peer.setTickTime(100);
        peer.setSyncLimit(2);
        peer.initialize();
        QuorumCnxManager port = peer.createCnxnManager();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket voter = new Socket(listener.getInetAddress(), listener.getLocalPort())) {
            voter.getOutputStream().write(PeerMessages.electionOpening(2, "127.0.0.1:3888"));
            port.receiveConnection(listener.accept());
            await().atMost(DEADLINE).until(() -> port.connectedToPeer(2));

            await().atMost(DEADLINE)
                    .until(() -> port.pollRecvQueue(0, TimeUnit.MILLISECONDS) == null && !port.connectedToPeer(2));

            assertThat(voter.getInputStream().read()).as("the connection's end").isNegative();
        } finally {
            port.halt();
        }
    }

    @Test
    void aVoterThatReturnsGetsNoWithdrawnVote() throws Exception {
        GuardedPeer peer = peer();
        peer.initialize();
        ElectionPort port = new ElectionPort(peer);
        port.lastMessageSent.put(2L, notification());
        port.toSend(2L, notification());

        port.withdrawVotes();

        assertThat(port.haveDelivered()).as("nothing waits to be sent").isTrue();
        assertThat(port.lastMessageSent).isEmpty();
        port.halt();
    }

    private static QuorumAuthLearner hangsOnce(CountDownLatch called, CompletableFuture<Void> end) {
        return new NullQuorumAuthLearner() {
            @Override
            public void authenticate(Socket socket, String host) {
                if (called.getCount() > 0) {
                    called.countDown();
                    end.join();
                }
            }
        };
    }

    private static ByteBuffer notification() throws IOException {
        return notification(SERVERS);
    }

    private static ByteBuffer notification(String config) throws IOException {
        ByteBuffer framed = ByteBuffer.wrap(PeerMessages.notification(config));
        byte[] message = new byte[framed.getInt()];
        framed.get(message);
        return ByteBuffer.wrap(message);
    }

    private GuardedPeer peer() throws SaslException {
        GuardedPeer peer = new Peer();
        InetSocketAddress address = InetSocketAddress.createUnresolved("zk-0", 2888);
        peer.setMyid(1);
        peer.setQuorumVerifier(
                new QuorumMaj(
                        Map.of(1L, new QuorumServer(1, address, address), 2L, new QuorumServer(2, address, address))),
                false);
        return peer;
    }

    private final class Peer extends GuardedPeer {

        private Peer() throws SaslException {
            super(TestPeers.options(new NoForeignEnsembles() {
                @Override
                public boolean isForeignConfig(long version) {
                    return version == foreign;
                }
            }));
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }
}
