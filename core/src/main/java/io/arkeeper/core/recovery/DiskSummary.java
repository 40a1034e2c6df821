package io.arkeeper.core.recovery;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.database.Zxid;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * What one remaining volume holds.
 *
 * @param starts whether a member starts with it
 * @param acceptedEpoch the newest epoch it has promised to follow
 * @param currentEpoch the epoch its last transactions were acknowledged in; decides before the zxid, as in elections
 * @param restorable the last zxid that can be read without a gap
 * @param seen the highest zxid found anywhere on it
 * @param lastAt when the last restorable transaction was made, where its log still has it
 * @param config the newest configuration on it
 * @param damage the first damage, if there is any
 * @param ensemble the ensemble it belongs to, where it says so
 * @param recoverable whether it is damaged, but a member can go on from {@code restorable}
 * @param readError whether it does not start and has a read error, behind which it may hold anything
 */
public record DiskSummary(
        MemberId id,
        String pod,
        boolean starts,
        long acceptedEpoch,
        long currentEpoch,
        long restorable,
        long seen,
        Optional<Instant> lastAt,
        Optional<EnsembleConfig> config,
        Optional<String> damage,
        Optional<EnsembleId> ensemble,
        boolean recoverable,
        boolean readError) {

    /** The order in which ZooKeeper's election prefers members: epoch, then zxid, then id. A sound volume wins a tie. */
    static final Comparator<DiskSummary> BY_ELECTION = Comparator.comparingLong(DiskSummary::restorableEpoch)
            .thenComparingLong(DiskSummary::restorable)
            .thenComparing(DiskSummary::starts)
            .thenComparing(DiskSummary::id);

    /** Damage may have taken what the member had in its current epoch. */
    private long restorableEpoch() {
        return starts ? currentEpoch : Math.min(currentEpoch, Zxid.epoch(restorable));
    }

    boolean isUsable() {
        return starts || recoverable;
    }

    /** Whether this volume restores or has seen more than the other one. What both have behind damage is the other's own loss. */
    boolean reachesBeyond(DiskSummary other) {
        return currentEpoch > other.currentEpoch
                || (currentEpoch == other.currentEpoch && (restorable > other.restorable || seen > other.seen));
    }

    /** No member ever agreed to an epoch above this one. */
    long highestEpoch() {
        long ofConfig = config.map(EnsembleConfig::version).map(Zxid::epoch).orElse(0L);
        return Math.max(
                Math.max(acceptedEpoch, currentEpoch), Math.max(Math.max(0, Zxid.epoch(Math.max(0, seen))), ofConfig));
    }

    /** Whether it belongs to another ensemble than the other volume. */
    boolean belongsToOtherEnsembleThan(DiskSummary other) {
        return ensemble.isPresent() && other.ensemble.isPresent() && !ensemble.equals(other.ensemble);
    }

    String position() {
        return "epoch %d, %s".formatted(currentEpoch, Zxid.text(restorable));
    }
}
