package io.arkeeper.core.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides when the leader takes a snapshot and verifies the backup.
 *
 * @param verifyEvery zero for never
 */
public record BackupSchedule(Duration snapshotEvery, Duration verifyEvery) {

    // bytes of log that are quick to replay: for each part of 4 MiB of the snapshot, and in any case
    private static final long LOG_PER_PART = 16 << 20;
    private static final long SHORT_LOG = 1L << 30;

    /**
     * A snapshot is due when the newest one is too old, or when the log after it is long. It is also due after a failed
     * verification, because a new snapshot needs none of the damaged files, and when the newest snapshot is dated in
     * the future, because its age is then unknown.
     *
     * @param logBytes archived since the newest snapshot
     * @param last see {@link Verification#last}
     */
    public boolean needsSnapshot(ArchivedSnapshot newest, long logBytes, Optional<Verification> last, Instant now) {
        Instant taken = newest.end().time();
        return !taken.plus(snapshotEvery).isAfter(now)
                || Clocks.isFuture(taken, now)
                || logBytes > Math.max(SHORT_LOG, newest.parts() * LOG_PER_PART)
                || last.filter(verification ->
                                !verification.passed() && verification.at().isAfter(taken))
                        .isPresent();
    }

    /** @param last see {@link Verification#last} */
    public boolean needsVerification(Optional<Verification> last, Instant now) {
        return !verifyEvery.isZero()
                && last.filter(verification -> verification.passed()
                                && verification.at().plus(verifyEvery).isAfter(now))
                        .isEmpty();
    }
}
