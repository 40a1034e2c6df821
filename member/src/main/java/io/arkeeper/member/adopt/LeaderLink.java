package io.arkeeper.member.adopt;

import io.arkeeper.core.adopt.OldServer;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
/** One connection to the old leader's quorum port. */
public final class LeaderLink implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLink.class);

    private final OldServer leader;
    private final long ownId;
    private final boolean takesProposals;
    private final OldConnector connector;
    private final Runnable markerReturned;
    private final Socket socket = new Socket();
    private volatile Optional<Runnable> sendMarker = Optional.empty();

    LeaderLink(OldServer leader, long ownId, boolean takesProposals, OldConnector connector, Runnable markerReturned) {
        this.leader = leader;
        this.ownId = ownId;
        this.takesProposals = takesProposals;
        this.connector = connector;
        this.markerReturned = markerReturned;
    }

    public OldServer leader() {
        return leader;
    }

    /** The member's id in the old ensemble. */
    public long ownId() {
        return ownId;
    }

    /**
     * Whether the member is a follower without a vote, which gets each transaction before it is acknowledged. Otherwise
     * it is an observer, which gets it afterwards: ZooKeeper 3.4 would count any follower towards its quorum.
     */
    public boolean takesProposals() {
        return takesProposals;
    }

    public Socket open() throws IOException {
        connector.connect(socket, leader, leader.quorumPort());
        return connector.authenticate(socket, leader, new byte[0]);
    }

    /** Called once the member has the leader's data, with what sends a marker. */
    public void synced(Runnable sender) {
        sendMarker = Optional.of(sender);
    }

    Optional<Runnable> markerSender() {
        return sendMarker;
    }

    public void markerReturned() {
        markerReturned.run();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("cannot close {}", socket, e);
        }
    }
}
