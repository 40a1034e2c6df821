package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.admission.ConnectionFilter;
import io.arkeeper.member.admission.ElectionMessageParser;
import io.arkeeper.member.admission.Notifications;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.metrics.CounterSet;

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
    private final CounterSet refused = GuardedPeer.refused();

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
        this.filter = peer.filter("election", new ElectionMessageParser());
    }

    private static int timeout(QuorumPeer peer) {
        int configured = Integer.getInteger(QuorumPeer.QUORUM_CNXN_TIMEOUT_MS, -1);
        return configured > 0 ? configured : peer.tickTime * peer.syncLimit;
    }

    /** In a thread of its own, which may wait. */
    @Override
    public void initiateConnection(MultipleAddresses address, Long sid) {
        if (!peer.isFenced(address.getOne())) {
            peer.connecting(sid, () -> super.initiateConnection(address, sid));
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
        if (message == null) {
            return null;
        }
        if (!Notifications.readable(message.buffer)) {
            refused.inc("election_notification");
            return null; // as if the time had passed
        }
        if (Notifications.config(message.buffer).filter(peer::isForeign).isPresent()) {
            refused.inc("election_stranger");
            return null;
        }
        if (!peer.isRunning()) {
            return null; // the answer would be that this server leads or follows, which it has just stopped doing
        }
        peer.hear(message.sid, Notifications.vote(message.buffer));
        return message;
    }

    @Override
    public void halt() {
        super.halt();
        filter.close();
    }
}
