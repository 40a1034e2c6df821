package io.arkeeper.core.adopt;

import io.arkeeper.core.report.Coverage;
import io.arkeeper.core.report.OldEnsembleReport;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds a member's {@link Coverage}.
 *
 * <p>The member sends markers that the old leader returns through its queue of transactions. When a marker is back, the
 * member has everything from before it was sent. So only the time since then counts, and of that only the part in which
 * the old ensemble could serve. Not safe for several threads.
 */
public final class CoverageClock {
    /** Covers the pause between markers, and a lag that the socket buffers. */
    private static final Duration LONGEST_UNCONFIRMED = Duration.ofSeconds(3);

    /** Of that time, without a link. Covers the start of a newly elected leader, which does not serve yet. */
    private static final Duration LONGEST_UNFOLLOWED = Duration.ofSeconds(1);

    /** The leader may still read the last acknowledgements of a voter that has ended, and commit. */
    private static final Duration LAST_COMMITS = Duration.ofMillis(50);

    /**
     * @param sentAt on the ticker
     * @param served nanoseconds for which the old ensemble could serve before
     */
    public record Marker(long sentAt, long served) {}

    private long now;
    private long served;
    private long unfollowed;
    private boolean mayServe;
    private OptionalLong majorityLostAt = OptionalLong.empty();
    private Optional<Marker> returned = Optional.empty();

    /** @param now nanoseconds on a ticker */
    public CoverageClock(long now) {
        this.now = now;
    }

    /** Notes what the member sees at this time. */
    public void advance(long time, OldEnsembleReport old) {
        if (mayServe || old.mayServe()) {
            served += time - now;
            unfollowed += old.lagMillis().isEmpty() ? time - now : 0;
        }
        now = time;
        mayServe = old.mayServe();
        majorityLostAt = old.lacksMajority() ? OptionalLong.of(majorityLostAt.orElse(time)) : OptionalLong.empty();
    }

    /** A marker that is sent now. */
    public Marker marker() {
        return new Marker(now, served);
    }

    public void returned(Marker marker) {
        returned = Optional.of(marker);
        unfollowed = 0;
    }

    public Coverage coverage() {
        if (returned.isEmpty()
                || unfollowed > LONGEST_UNFOLLOWED.toNanos()
                || served - returned.get().served() > LONGEST_UNCONFIRMED.toNanos()) {
            return Coverage.UNKNOWN;
        }
        boolean drained = majorityLostAt.isPresent()
                && returned.get().sentAt() - majorityLostAt.getAsLong() >= LAST_COMMITS.toNanos();
        return drained ? Coverage.VERIFIED : Coverage.UNVERIFIED;
    }
}
