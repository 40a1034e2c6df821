package io.arkeeper.member.server;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.ServerRole;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.GuardedPeer;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer.LearnerType;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.Vote;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.apache.zookeeper.server.quorum.flexible.QuorumVerifier;

/** Copies what a running peer knows into records, so that no other package needs ZooKeeper's classes. */
final class ServerViews {

    private ServerViews() {}

    static ServerView of(GuardedPeer peer) {
        ZooKeeperServer server = peer.getActiveServer();
        QuorumVerifier committed = peer.getQuorumVerifier();
        return new ServerView(
                role(peer),
                leader(peer),
                peer.servingServer().isPresent(),
                epoch(peer),
                server == null ? OptionalLong.empty() : zxid(server.getLastProcessedZxid()),
                config(committed),
                Optional.ofNullable(peer.getLastSeenQuorumVerifier())
                        .filter(next -> next.getVersion() > committed.getVersion())
                        .map(ServerViews::config),
                server == null ? 0 : server.getNumAliveConnections(),
                server == null ? 0 : server.getZKDatabase().getNodeCount(),
                peer.database().orElseThrow().tree().differsSince());
    }

    static LeaderView ofLeader(QuorumPeer peer, Leader leader, Collection<MemberId> asked) {
        QuorumVerifier committed = peer.getQuorumVerifier();
        QuorumVerifier lastSeen = peer.getLastSeenQuorumVerifier();
        return new LeaderView(
                config(committed),
                lastSeen != null && lastSeen.getVersion() > committed.getVersion(),
                epoch(peer),
                asked.stream()
                        .filter(id -> id.value() != peer.getMyId() && leader.isQuorumSynced(only(id)))
                        .collect(Collectors.toSet()));
    }

    /** FileTxnSnapLog's restore of an empty disk says -1 until the leader has sent everything. */
    private static OptionalLong zxid(long last) {
        return last < 0 ? OptionalLong.empty() : OptionalLong.of(last);
    }

    /** A configuration with one voter. The leader tells which configurations are synced, not which members. */
    private static QuorumVerifier only(MemberId id) {
        InetSocketAddress nowhere = InetSocketAddress.createUnresolved("nowhere.invalid", 1);
        return new QuorumMaj(Map.of(
                (long) id.value(), new QuorumServer(id.value(), nowhere, nowhere, nowhere, LearnerType.PARTICIPANT)));
    }

    private static ServerRole role(GuardedPeer peer) {
        if (peer.awaitsItsDisk()) {
            return ServerRole.LOOKING;
        }
        return switch (peer.getPeerState()) {
            case LEADING -> ServerRole.LEADER;
            case FOLLOWING -> ServerRole.FOLLOWER;
            case OBSERVING -> ServerRole.OBSERVER;
            case LOOKING -> ServerRole.LOOKING;
        };
    }

    private static Optional<MemberId> leader(GuardedPeer peer) {
        Vote vote = peer.getCurrentVote();
        return role(peer) == ServerRole.LOOKING || vote == null || vote.getId() < 1
                ? Optional.empty()
                : Optional.of(new MemberId(Math.toIntExact(vote.getId())));
    }

    private static OptionalLong epoch(QuorumPeer peer) {
        try {
            long epoch = peer.getCurrentEpoch();
            return epoch < 0 ? OptionalLong.empty() : OptionalLong.of(epoch);
        } catch (IOException e) {
            return OptionalLong.empty(); // not written yet
        }
    }

    static EnsembleConfig config(QuorumVerifier verifier) {
        return EnsembleConfig.parse(verifier.getVersion(), verifier.toString());
    }
}
