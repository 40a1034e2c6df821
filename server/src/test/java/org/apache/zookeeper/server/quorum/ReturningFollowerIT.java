package org.apache.zookeeper.server.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.server.EmbeddedPeer;
import io.arkeeper.member.server.login.Superuser;
import io.arkeeper.testing.SessionSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A follower acknowledges a proposal and connects again, so that the leader cuts that proposal from its log (ZOOKEEPER-5143). The test
 * plays that follower, and the other one logs nothing.
 */
@Timeout(120)
final class ReturningFollowerIT {

    private static final Duration ENOUGH_FOR_A_WRONG_ANSWER = Duration.ofMillis(500);

    private List<EmbeddedPeer> servers;
    private EmbeddedPeer leader;
    private int played;
    private SessionSocket client;
    private PlayedFollower former;
    private HeldLock otherLog;

    @BeforeEach
    void form(@TempDir Path root) throws Exception {
        Superuser.install();
        servers = EmbeddedPeer.startAllWithLongTicks(root);
        leader = EmbeddedPeer.leader(servers);
        List<EmbeddedPeer> followers = EmbeddedPeer.followers(servers);
        client = leader.session();
        followers.getFirst().stop();
        played = followers.getFirst().id();
        former = new PlayedFollower(leader, played, leader.peer().getLastLoggedZxid());
        former.finishSynchronization();
        otherLog = HeldLock.onLogging(followers.getLast().peer());
    }

    @AfterEach
    void stop() throws Exception {
        otherLog.release();
        client.close();
        former.close();
        for (EmbeddedPeer server : servers) {
            server.stop();
        }
    }

    private long propose() throws Exception {
        client.create(1, "/written");
        return former.await(Leader.PROPOSAL);
    }

    private void assertCommittedOnlyAfterANewAcknowledgement(PlayedFollower returned, long zxid) throws Exception {
        assertThat(client.read(ENOUGH_FOR_A_WRONG_ANSWER)).isEqualTo("silent");
        assertThat(returned.await(Leader.PROPOSAL)).isEqualTo(zxid);
        returned.finishSynchronization();
        returned.acknowledge(zxid);
        assertThat(client.read()).isEqualTo("1 OK");
    }

    @Test
    void anAcknowledgementFromBeforeTheCutDoesNotCount() throws Exception {
        try (HeldLock ownLog = HeldLock.onLogging(leader.peer())) {
            long zxid = propose();
            former.acknowledge(zxid);
            await().until(() -> hasAcknowledged(played, zxid));

            try (PlayedFollower returned = new PlayedFollower(leader, played, zxid)) {
                assertThat(returned.next().getType()).isEqualTo(Leader.TRUNC);
                ownLog.release();

                assertCommittedOnlyAfterANewAcknowledgement(returned, zxid);
            }
        }
    }

    private boolean hasAcknowledged(long server, long zxid) {
        Leader leading = leader.peer().leader;
        synchronized (leading) {
            return leading.outstandingProposals.get(zxid).qvAcksetPairs.stream()
                    .allMatch(pair -> pair.getAckset().contains(server));
        }
    }

    @Test
    void anAcknowledgementThatTheFormerConnectionDeliversLateDoesNotCount() throws Exception {
        long zxid = propose();

        try (PlayedFollower returned = new PlayedFollower(leader, played, zxid)) {
            assertThat(returned.next().getType()).isEqualTo(Leader.TRUNC);
            former.acknowledgeIfConnected(zxid);

            assertCommittedOnlyAfterANewAcknowledgement(returned, zxid);
        }
    }

    @Test
    void aCommittedProposalIsNotCut_althoughTheLeaderHasNotAppliedIt() throws Exception {
        long zxid = propose();
        try (HeldLock applying = HeldLock.onApplying(leader.peer())) {
            former.acknowledge(zxid);
            former.await(Leader.COMMIT);

            try (PlayedFollower returned = new PlayedFollower(leader, played, zxid)) {
                Optional<QuorumPacket> early = returned.next(ENOUGH_FOR_A_WRONG_ANSWER);
                applying.release();

                assertThat(early).isEmpty();
                assertThat(returned.next().getType()).isEqualTo(Leader.DIFF);
            }
        }
    }
}
