package io.arkeeper.member.server.peer;

import io.arkeeper.core.MemberId;
import io.arkeeper.member.common.Loopback;
import io.arkeeper.member.server.election.LeaderAddress;
import io.arkeeper.member.server.hold.LearnerTerm;
import io.arkeeper.member.server.limits.LearnerBacklog;
import io.arkeeper.member.server.store.AccountedTree;
import io.arkeeper.member.server.term.TermState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.Learner;
import org.apache.zookeeper.server.quorum.Observer;
import org.apache.zookeeper.server.quorum.QuorumAccess;
import org.apache.zookeeper.server.quorum.QuorumPacket;
import org.apache.zookeeper.server.quorum.QuorumPeer;

/** How a follower or an observer reaches the elected leader. Create it right after the election. */
public final class LeaderConnection implements AutoCloseable {

    private final QuorumPeer peer;
    private final SnapshotFromMemory snapshot;
    private final PeerParts parts;
    private final long leader;
    private final LeaderAddress address;
    private volatile Optional<LearnerTerm> term = Optional.empty();
    private volatile long sentUpTo; // the last transaction before UPTODATE
    private List<LearnerBacklog> backlogs = List.of(); // for heap and volume; of the thread that reads from the leader

    public LeaderConnection(QuorumPeer peer, PeerParts parts, SnapshotFromMemory snapshot) {
        this.snapshot = snapshot;
        this.peer = peer;
        this.parts = parts;
        this.leader = peer.getCurrentVote().getId();
        MemberId elected = new MemberId(Math.toIntExact(leader));
        boolean tls = parts.tls().learnFrom(elected);
        Optional<InetAddress> ofVotes = QuorumAccess.votesComeOn(peer, leader)
                .filter(socket -> !Loopback.isOfSidecar(socket.getInetAddress(), socket.getLocalAddress()))
                .map(Socket::getInetAddress);
        this.address = new LeaderAddress(
                ofVotes, tls, other -> parts.options().foreign().answersAt(other, elected));
    }

    /** See {@link LeaderAddress#next}. */
    public InetSocketAddress nextAddress(InetSocketAddress named) throws IOException {
        return address.next(named);
    }

    /** Called when the learner has connected, before it reads or writes. */
    public void connected(Learner learner, String hostname) throws IOException {
        parts.admission().requireOwnLeader(leader, learner.getSocket(), hostname);
        term = Optional.of(new LearnerTerm(parts.rules(), parts.held(), learner));
        ZooKeeperServer server = QuorumAccess.server(learner);
        MemberDatabase database = (MemberDatabase) server.getZKDatabase();
        boolean logs = !(learner instanceof Observer) || peer.getSyncEnabled();
        BooleanSupplier running = () ->
                server.isRunning() && peer.isRunning() && !learner.getSocket().isClosed();
        backlogs = List.of(
                new LearnerBacklog(parts.options().context().heap()::unlogged, () -> database.lastDone(logs), running),
                new LearnerBacklog(database.volume()::maxUnappliedBytes, () -> database.lastDone(false), running));
    }

    public boolean isSynchronizing() {
        return parts.term().state() instanceof TermState.Synchronizing<?>;
    }

    /** Whether the tree lacks a transaction that came with the synchronization. An observer applies those only when it serves. */
    public boolean isReplaying() {
        return QuorumAccess.database(peer).getDataTreeLastProcessedZxid() < sentUpTo;
    }

    /** Called for each packet while the learner synchronizes, before it handles that. */
    public void synchronizing(QuorumPacket packet) throws IOException {
        if (QuorumAccess.bringsTransaction(packet) || QuorumAccess.activates(packet)) {
            sentUpTo = packet.getZxid();
        } else if (QuorumAccess.beginsFullCopy(packet)) {
            snapshot.beforeFullCopy();
        } else if (QuorumAccess.endsSync(packet)) {
            ((MemberDatabase) QuorumAccess.database(peer)).beginTerm(peer.getCurrentEpoch(), sentUpTo);
        }
    }

    /** Called when the server has got a packet of the leader. It returns when the learner may read the next one. */
    public void passedOn(QuorumPacket packet) {
        if (QuorumAccess.bringsTransaction(packet)) {
            // A request keeps its transaction, and the bytes of that.
            long bytes = 2 * AccountedTree.COST.ofArray(packet.getData().length);
            backlogs.forEach(backlog -> backlog.proposed(packet.getZxid(), bytes));
        }
        if (QuorumAccess.commits(packet)) {
            backlogs.forEach(backlog -> backlog.committed(packet.getZxid()));
        }
    }

    /** It exists once the learner is {@link #connected}. */
    public LearnerTerm term() {
        return term.orElseThrow();
    }

    @Override
    public void close() {
        term.ifPresent(LearnerTerm::close);
    }
}
