package org.apache.zookeeper.server.quorum;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;

/** Opens what is package-private in ZooKeeper's quorum. It decides nothing, and uses no class of the member. */
public final class QuorumAccess {

    private QuorumAccess() {}

    public static List<ServerCnxnFactory> clientPorts(QuorumPeer peer) {
        List<ServerCnxnFactory> ports = new ArrayList<>(Arrays.asList(peer.cnxnFactory, peer.secureCnxnFactory));
        ports.removeIf(Objects::isNull);
        return ports;
    }

    /** The servers with which the election port is connected. */
    public static Set<Long> connectedServers(QuorumPeer peer) {
        return peer.getQuorumCnxManager().senderWorkerMap.keySet();
    }

    /** The election's connection with a server. */
    public static Optional<Socket> votesComeOn(QuorumPeer peer, long sid) {
        return Optional.ofNullable(peer.getQuorumCnxManager().senderWorkerMap.get(sid))
                .map(sender -> sender.sock);
    }

    public static long electionRound(QuorumPeer peer) {
        return election(peer).map(election -> election.logicalclock.get()).orElse(0L);
    }

    /** The learners that have told the leader their epoch, or wait to do so. */
    public static Set<Long> connecting(Leader leader) {
        synchronized (leader.connectingFollowers) {
            return Set.copyOf(leader.connectingFollowers);
        }
    }

    /** The thread that applies transactions. Empty before the server has started. */
    public static Optional<CommitProcessor> commitProcessor(ZooKeeperServer server) {
        return Optional.ofNullable(
                switch (server) {
                    case LeaderZooKeeperServer leader -> leader.commitProcessor;
                    case LearnerZooKeeperServer learner -> learner.commitProcessor;
                    default -> null;
                });
    }

    /** The thread that passes changes to the peer's leader, whichever that is by then. Empty before the server has started. */
    public static Optional<Thread> forwarder(ZooKeeperServer server) {
        return Optional.ofNullable(
                server instanceof LeaderZooKeeperServer leader
                        ? leader.prepRequestProcessor
                        : (Thread) ServerAccess.firstProcessor(server));
    }

    public static boolean isStopped(CommitProcessor processor) {
        return processor.stopped;
    }

    /** The leader's thread for the quorum port. Empty for a learner. */
    public static Optional<Thread> learnerAcceptor(ZooKeeperServer server) {
        return Optional.ofNullable(server instanceof LeaderZooKeeperServer own ? own.getLeader() : null)
                .map(leader -> leader.cnxAcceptor);
    }

    /** Empty without local sessions. */
    public static Optional<Thread> localSessionTracker(ZooKeeperServer server) {
        return Optional.ofNullable(
                server.getSessionTracker() instanceof UpgradeableSessionTracker all ? all.localSessionTracker : null);
    }

    /** Empty before the peer has begun to elect. A reconfiguration replaces it. */
    public static Optional<FastLeaderElection> election(QuorumPeer peer) {
        return Optional.ofNullable(peer.getElectionAlg() instanceof FastLeaderElection election ? election : null);
    }

    /** Those that send votes, read votes, and listen on the election port. */
    public static Stream<Thread> threads(FastLeaderElection election) {
        return Stream.of(election.messenger.ws, election.messenger.wr, election.getCnxManager().listener);
    }

    public static boolean isStopped(FastLeaderElection election) {
        return election.stop || election.getCnxManager().shutdown;
    }

    public static QuorumPacket ping(byte[] data) {
        return new QuorumPacket(Leader.PING, 0, data, null);
    }

    public static QuorumPacket revalidation(byte[] data) {
        return new QuorumPacket(Leader.REVALIDATE, -1, data, null);
    }

    public static boolean bringsTransaction(QuorumPacket packet) {
        return packet.getType() == Leader.PROPOSAL || packet.getType() == Leader.INFORM;
    }

    /** How an observer gets a reconfiguration. */
    public static boolean activates(QuorumPacket packet) {
        return packet.getType() == Leader.INFORMANDACTIVATE;
    }

    public static boolean endsSync(QuorumPacket packet) {
        return packet.getType() == Leader.UPTODATE;
    }

    public static boolean beginsFullCopy(QuorumPacket packet) {
        return packet.getType() == Leader.SNAP;
    }

    public static ZKDatabase database(QuorumPeer peer) {
        return peer.getZkDb();
    }

    public static boolean commits(QuorumPacket packet) {
        return packet.getType() == Leader.COMMIT || packet.getType() == Leader.INFORM;
    }

    public static long sid(LearnerHandler learner) {
        return learner.getSid();
    }

    /** Counted from the end of the learner's synchronization. */
    public static long packetsFrom(LearnerHandler learner) {
        return learner.packetsReceived.get();
    }

    public static void sendTo(LearnerHandler learner, QuorumPacket packet) {
        learner.queuePacket(packet);
    }

    public static void sendToLeader(Learner learner, QuorumPacket packet) throws IOException {
        learner.writePacket(packet, true);
    }

    public static void sendToLeader(Learner learner, Request request) throws IOException {
        learner.request(request);
    }

    public static void readFrom(Learner learner, InputArchive leader) {
        learner.leaderIs = leader;
    }

    public static ZooKeeperServer server(Learner learner) {
        return learner.zk;
    }

    /** The timeouts of the sessions that were active since the last call, in milliseconds. */
    public static Map<Long, Integer> takeTouches(Learner learner) {
        return learner.zk.getTouchSnapshot();
    }
}
