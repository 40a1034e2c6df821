package io.arkeeper.member.adopt;

import io.arkeeper.core.adopt.OldServer;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import org.apache.hc.core5.io.Closer;

/** One connection to the old leader's quorum port. */
public final class LeaderLink implements AutoCloseable {

    private final OldServer leader;
    private final long ownId;
    private final OldVote vote;
    private final OldConnector connector;
    private final Runnable markerReturned;
    private final Socket socket = new Socket();
    private volatile Optional<Runnable> sendMarker = Optional.empty();

    LeaderLink(OldServer leader, long ownId, OldVote vote, OldConnector connector, Runnable markerReturned) {
        this.leader = leader;
        this.ownId = ownId;
        this.vote = vote;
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

    public boolean isVersion34() {
        return vote.config().isEmpty();
    }

    /** The id that the member tells the leader. It adds nothing to a quorum. */
    public long registeredId() {
        return isVersion34() ? leader.id() : ownId;
    }

    public Socket open() throws IOException {
        if (isVersion34() && vote.leader() != leader.id()) { // under any other id the member would have a vote
            throw new IOException("it names server %d as the leader".formatted(vote.leader()));
        }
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
        Closer.closeQuietly(socket);
    }
}
