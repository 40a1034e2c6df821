package org.apache.zookeeper.server.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.server.election.Voters;
import io.arkeeper.member.testing.NoForeignEnsembles;
import io.arkeeper.member.testing.TestPeers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ZOOKEEPER-4708: what the leader compares before it commits. */
final class GuardedPeerTest {

    /** A leader binds it as soon as it is constructed. With 0, the kernel chooses a free one. */
    private static final int QUORUM_PORT = 0;

    @TempDir
    private Path root;

    private static InetSocketAddress resolved(String host, int port, int lastByte) throws UnknownHostException {
        return new InetSocketAddress(InetAddress.getByAddress(host, new byte[] {127, 0, 9, (byte) lastByte}), port);
    }

    private static QuorumMaj config(long version, InetSocketAddress quorum, InetSocketAddress election) {
        QuorumMaj config = new QuorumMaj(Map.of(1L, new QuorumServer(1, quorum, election)));
        config.setVersion(version);
        return config;
    }

    static GuardedPeer peer() throws SaslException {
        QuorumPeerConfig.setReconfigEnabled(true);
        GuardedPeer peer = new GuardedPeer(TestPeers.options(new NoForeignEnsembles()));
        peer.setMyid(1);
        return peer;
    }

    /** Whether the leader stays the leader once the configuration is committed; otherwise it commits nothing more. */
    private boolean leadsOn(GuardedPeer peer, QuorumMaj next) throws IOException {
        peer.setTxnFactory(new FileTxnSnapLog(root.toFile(), root.toFile()));
        peer.setZKDatabase(new ZKDatabase(peer.getTxnFactory()));
        peer.setQuorumListenOnAllIPs(true);
        Leader leader = peer.makeLeader(peer.getTxnFactory());
        try {
            Leader.Proposal proposal = new Leader.Proposal();
            proposal.addQuorumVerifier(next);
            proposal.qvAcksetPairs.getLast().getAckset().add(2L);
            return leader.getDesignatedLeader(proposal, 1) == 1;
        } finally {
            leader.closeSockets();
        }
    }

    @Test
    void aMemberKeepsItsIdentityAfterAStartWithAnUnresolvedName() throws Exception {
        GuardedPeer peer = peer();
        peer.setQuorumVerifier(
                config(
                        0,
                        InetSocketAddress.createUnresolved("zk-0", QUORUM_PORT),
                        InetSocketAddress.createUnresolved("zk-0", 3888)),
                false);
        QuorumMaj next = config(1, resolved("zk-0", QUORUM_PORT, 1), resolved("zk-0", 3888, 1));
        assertThat(leadsOn(peer, next)).isTrue();
    }

    @Test
    void aMemberKeepsItsIdentityUnderAnotherAddress() throws Exception {
        GuardedPeer peer = peer();
        peer.setQuorumVerifier(config(0, resolved("zk-0", QUORUM_PORT, 1), resolved("zk-0", 3888, 1)), false);
        QuorumMaj next = config(1, resolved("zk-0", QUORUM_PORT, 11), resolved("zk-0", 3888, 11));
        assertThat(leadsOn(peer, next)).isTrue();
    }

    @Test
    void aConfigurationThatMovesTheMemberElsewhereIsNotMistakenForTheSame() throws Exception {
        GuardedPeer peer = peer();
        peer.setQuorumVerifier(config(0, resolved("zk-0", QUORUM_PORT, 1), resolved("zk-0", 3888, 1)), false);
        QuorumMaj next = config(1, resolved("zk-0", 12888, 1), resolved("zk-0", 3888, 1));
        assertThat(leadsOn(peer, next)).isFalse();
    }

    @Test
    void aFollowerDoesNotLeaveItsLeaderBecauseOfItsAddress() throws Exception {
        GuardedPeer peer = peer();
        QuorumMaj known = config(0, resolved("zk-0", QUORUM_PORT, 1), resolved("zk-0", 3888, 1));
        peer.setQuorumVerifier(known, false);
        peer.setCurrentVote(new Vote(1, 0));
        QuorumMaj next = config(1, resolved("zk-0", QUORUM_PORT, 11), resolved("zk-0", 3888, 11));

        boolean restart = peer.processReconfig(next, null, null, false);

        assertThat(restart).isFalse();
    }

    @Test
    void aQuorumNeedsBothConfigurationsWhileOneIsProposed() throws Exception {
        GuardedPeer peer = peer();
        Voters voters = peer.parts.rules().voters();
        QuorumMaj next =
                new QuorumMaj(Map.of(2L, new QuorumServer(2, resolved("zk-1", 2888, 2), resolved("zk-1", 3888, 2))));
        next.setVersion(1);
        List<Set<Long>> servers = List.of(Set.of(1L), Set.of(2L), Set.of(1L, 2L));

        peer.setQuorumVerifier(config(0, resolved("zk-0", 2888, 1), resolved("zk-0", 3888, 1)), false);
        assertThat(servers).extracting(voters::areQuorum).containsExactly(true, false, true);

        peer.setLastSeenQuorumVerifier(next, false);
        assertThat(servers).extracting(voters::areQuorum).containsExactly(false, false, true);

        peer.setQuorumVerifier(next, false);
        assertThat(servers).extracting(voters::areQuorum).containsExactly(false, true, true);
    }
}
