package io.arkeeper.member.server;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.election.EnsembleRecord;
import io.arkeeper.core.report.LostWrites;
import java.time.Duration;
import java.util.Optional;
import org.apache.zookeeper.server.quorum.GuardedLeader;
import org.apache.zookeeper.server.quorum.GuardedPeer;

/** How far one term of this server has come as the leader, and whether that term lasts. */
public final class LeaderProgress {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final GuardedPeer peer;
    private final GuardedLeader leader;

    LeaderProgress(GuardedPeer peer, GuardedLeader leader) {
        this.peer = peer;
        this.leader = leader;
    }

    public long epoch() {
        return Zxid.epoch(leader.committed());
    }

    /** The committed configuration. Call {@link #confirmQuorum} afterwards, because a later term changes it too. */
    public EnsembleConfig config() {
        return ServerViews.config(peer.getQuorumVerifier());
    }

    /** What a quorum has on its disks. */
    public EnsembleRecord record(EnsembleId ensemble, Optional<EnsembleRecord> stored) {
        EnsembleRecord own = EnsembleRecord.ofTerm(ensemble, config(), epoch(), leader.lastCommittedTransaction());
        return stored.map(earlier -> own.replacing(earlier, leader.electedWith()))
                .orElse(own);
    }

    /** What this leader lacks of a record that was written before its term. */
    public Optional<LostWrites> lacks(EnsembleRecord earlier, EnsembleId ensemble) {
        return earlier.lostBy(ensemble, config(), leader.electedWith());
    }

    /**
     * Waits until a quorum has followed this leader after the call began, and makes no transaction for that.
     *
     * @return false if the term has ended first
     */
    public boolean confirmQuorum() throws InterruptedException {
        long since = System.nanoTime();
        while (peer.servingServer().filter(leader.server()::equals).isPresent()) {
            if (leader.isFollowedSince(since)) {
                return true;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return false;
    }
}
