package org.apache.zookeeper.server.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * At a reconfiguration the leader looks its own name up twice, and commits nothing more if the results differ.
 *
 * <p>These steps for plain ZooKeeper 3.10.0 are derived from the source of {@code Leader.getDesignatedLeader}, and were
 * not run. Start three servers with host names, {@code reconfigEnabled=true} and the security property {@code
 * networkaddress.cache.ttl=0}. Let DNS answer the leader's name with two addresses in turn, as two caches do after a
 * pod has moved. Run {@code reconfig -members} with the unchanged server lines. The leader should stay, but logs "this
 * leader is not the designated leader anymore", and commits nothing more.
 */
final class LeaderNameIT {

    /** If ZooKeeper's own leader gets equal results here, ZooKeeper has fixed the bug. */
    @Test
    void twoAnswersOfDnsMoveZooKeepersLeader_butNotAMembers(@TempDir Path data) throws IOException {
        TestNames.lead("127.0.77.1");
        InetSocketAddress address = new InetSocketAddress(TestNames.host(0), 0);
        GuardedPeer peer = GuardedPeerTest.peer();
        peer.setQuorumVerifier(new QuorumMaj(Map.of(1L, new QuorumServer(1, address, address))), false);
        peer.setTxnFactory(new FileTxnSnapLog(data.toFile(), data.toFile()));
        peer.setZKDatabase(new ZKDatabase(peer.getTxnFactory()));
        Leader members = peer.makeLeader(peer.getTxnFactory());
        Leader zooKeepers = new Leader(peer, new LeaderZooKeeperServer(peer.getTxnFactory(), peer, peer.getZkDb()));
        members.closeSockets();
        zooKeepers.closeSockets();
        MultipleAddresses name = new MultipleAddresses(address);

        MultipleAddresses membersFirst = members.recreateSocketAddresses(name);
        MultipleAddresses zooKeepersFirst = zooKeepers.recreateSocketAddresses(name);
        TestNames.lead("127.0.77.99");

        assertThat(zooKeepers.recreateSocketAddresses(name)).isNotEqualTo(zooKeepersFirst);
        assertThat(members.recreateSocketAddresses(name)).isEqualTo(membersFirst);
    }
}
