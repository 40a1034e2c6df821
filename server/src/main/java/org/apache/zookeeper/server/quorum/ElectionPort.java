package org.apache.zookeeper.server.quorum;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.member.server.admission.ConnectionFilter;
import io.arkeeper.member.server.admission.Notifications;
import io.arkeeper.member.server.election.ElectionCalls;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.server.quorum.QuorumCnxManager.Message;
import org.apache.zookeeper.util.CircularBlockingQueue;

/**
 * The election port behind a {@link ConnectionFilter}, and the connections to the election ports of other members.
 *
 * <p>ZooKeeper's {@link QuorumCnxManager} reads the first message in the thread that accepts connections. A silent
 * connection holds up that thread, and some malformed messages end it or the thread that reads notifications. Here
 * ZooKeeper gets a connection once it has identified its member, and only notifications that can be read and come from
 * this ensemble.
 *
 * <p>It is in ZooKeeper's package because the constructor needs the peer's settings for logins, and the notifications
 * need {@code Message.buffer}; all of them are package-private.
 */
final class ElectionPort extends QuorumCnxManager {

    private final GuardedPeer peer;
    private final ConnectionFilter filter;
    private final Map<SendWorker, Long> silentSince = new HashMap<>(); // used by the thread that reads votes
    private final ElectionCalls calls = new ElectionCalls();

    ElectionPort(GuardedPeer peer) {
        super(
                peer,
                peer.getMyId(),
                peer.getView(),
                peer.authServer,
                peer.authLearner,
                timeout(peer),
                peer.getQuorumListenOnAllIPs(),
                peer.quorumCnxnThreadsSize,
                peer.isQuorumSaslAuthEnabled());
        this.peer = peer;
        this.filter = peer.parts.admission().electionPort();
    }

    private static int timeout(QuorumPeer peer) {
        int configured = Integer.getInteger(QuorumPeer.QUORUM_CNXN_TIMEOUT_MS, -1);
        return configured > 0 ? configured : peer.tickTime * peer.syncLimit;
    }

    /** Repeats a recent call that led to no connection, because the server has another address now. */
    void callAgain(long sid) {
        if (calls.wasWantedRecently(sid) && !shutdown) {
            connectOne(sid);
        }
    }

    /**
     * ZooKeeper begins each new connection with its last message for that server, however old. A member that returns
     * would take a vote from before this term for what this server holds now.
     */
    void withdrawVotes() {
        queueSendMap.replaceAll(
                (sid, unsent) -> connectedToPeer(sid) ? unsent : new CircularBlockingQueue<>(SEND_CAPACITY));
        lastMessageSent.clear();
    }

    @Override
    public boolean initiateConnectionAsync(MultipleAddresses address, Long sid) {
        if (peer.getView().containsKey(sid)) {
            calls.wanted(sid);
        }
        return calls.second(sid, address.getOne(), () -> call(address, sid))
                || super.initiateConnectionAsync(address, sid);
    }

    /** In a thread of its own, which may wait. */
    @Override
    public void initiateConnection(MultipleAddresses address, Long sid) {
        calls.first(sid, address.getOne(), () -> call(address, sid));
    }

    private void call(MultipleAddresses address, Long sid) {
        if (peer.parts.admission().mayCall(address.getOne())) {
            peer.parts.tls().calling(sid, () -> super.initiateConnection(address, sid));
        }
    }

    /** In the thread that accepts connections, which must never wait. */
    @Override
    public void receiveConnection(Socket socket) {
        filter.admit(socket, super::receiveConnection);
    }

    /**
     * ZooKeeper's own pool for this also makes connections: a client that fills it would keep the member from electing.
     */
    @Override
    public void receiveConnectionAsync(Socket socket) {
        receiveConnection(socket);
    }

    @Override
    public Message pollRecvQueue(long timeout, TimeUnit unit) throws InterruptedException {
        Message message = super.pollRecvQueue(timeout, unit);
        closeSilent(Optional.ofNullable(message).map(heard -> heard.sid));
        if (message == null || !peer.parts.admission().admitsVote(message.buffer)) {
            return null; // as if the time had passed
        }
        if (bringsForeignConfig(message)) {
            return null; // ZooKeeper would take it, or else begin a new election at each such message
        }
        if (!peer.isRunning() || peer.awaitsItsDisk()) {
            return null; // the answer would be that this server leads or follows, which it has just stopped doing
        }
        peer.parts.quorumWait().hear(message.sid, Notifications.vote(message.buffer));
        return message;
    }

    private boolean bringsForeignConfig(Message message) {
        return Notifications.config(message.buffer)
                .map(EnsembleConfig::version)
                .filter(version -> version > peer.getQuorumVerifier().getVersion())
                .filter(peer.parts.options().foreign()::isForeignConfig)
                .isPresent();
    }

    /**
     * A voter answers a server that looks for a leader, or sends its own votes. If it does neither, its pod may have been
     * deleted while this one was cut off. TCP retries for a quarter of an hour, and ZooKeeper opens no second connection.
     */
    private void closeSilent(Optional<Long> heard) {
        if (peer.getPeerState() != QuorumPeer.ServerState.LOOKING) {
            silentSince.clear();
            return;
        }
        long now = System.nanoTime();
        heard.map(senderWorkerMap::get).ifPresent(silentSince::remove);
        silentSince.keySet().retainAll(senderWorkerMap.values());
        for (long voter : peer.getCurrentAndNextConfigVoters()) {
            SendWorker connection = senderWorkerMap.get(voter);
            if (connection != null
                    && now - silentSince.computeIfAbsent(connection, _ -> now)
                            > peer.parts.rules().syncTime().toNanos()) {
                connection.finish();
            }
        }
    }

    @Override
    public void halt() {
        super.halt();
        filter.close();
    }
}
