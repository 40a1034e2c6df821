package io.arkeeper.member.status;

import io.arkeeper.core.Cause;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Verdict;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The three probes as questions about a {@link MemberStatus}. No lock of ZooKeeper's is taken here, because ZooKeeper
 * may hold one while a name server does not answer.
 *
 * <ul>
 *   <li>live: this process works. Never depends on a quorum or on the storage: a restart brings back neither, and
 *       costs the tree in memory.
 *   <li>started: the HTTP server answers. Until then the kubelet sends no other probe, and in the end it restarts the
 *       pod. So this does not wait until a large database is loaded.
 *   <li>ready: it serves clients as part of a quorum now.
 * </ul>
 */
public final class Health {

    /** The status is refreshed every 200 ms; a much older one means that the server does not answer. */
    private static final Duration MAX_READY_AGE = Duration.ofSeconds(5);
    /**
     * How long the server may keep a lock, e.g. while it writes a snapshot's end, before the process counts as broken.
     */
    private static final Duration MAX_LIVE_AGE = Duration.ofSeconds(60);

    private final Supplier<MemberStatus> status;
    private final LongSupplier nanos;
    private final BooleanSupplier waitsForStorage;

    /**
     * @param status the newest status
     * @param nanos a ticker, such as {@link System#nanoTime}
     */
    public Health(Supplier<MemberStatus> status, LongSupplier nanos) {
        this(status, nanos, FileCalls::isAnyOpen);
    }

    Health(Supplier<MemberStatus> status, LongSupplier nanos, BooleanSupplier waitsForStorage) {
        this.waitsForStorage = waitsForStorage;
        this.status = status;
        this.nanos = nanos;
    }

    public Verdict live() {
        MemberStatus now = status.get();
        if (now.state() == MemberState.RUNNING && age(now).compareTo(MAX_LIVE_AGE) > 0) {
            String silence = "the server has not answered for %ds".formatted(age(now).toSeconds());
            return waitsForStorage.getAsBoolean()
                    ? Verdict.yes(silence + ", and waits for its storage")
                    : Verdict.no(silence);
        }
        return Verdict.yes(now.reason());
    }

    public Verdict started() {
        return Verdict.yes(status.get().reason());
    }

    public Verdict ready() {
        return ready(status.get());
    }

    /** Whether a member of this status serves clients now. */
    public Verdict ready(MemberStatus now) {
        return obstacle(now)
                .map(obstacle -> Verdict.no(obstacle.sentence()))
                .orElseGet(() -> Verdict.yes(
                        now.alarm().map(alarm -> now.reason() + "; " + alarm).orElse(now.reason())));
    }

    /** Why a member of this status does not serve clients now; empty if it does. */
    public Optional<Obstacle> obstacle(MemberStatus now) {
        if (now.state() != MemberState.RUNNING || !now.serves() || now.cause() == Cause.DISK_STALLED) {
            return Optional.of(new Obstacle(now.cause(), now.reason()));
        }
        if (age(now).compareTo(MAX_READY_AGE) > 0) {
            return Optional.of(new Obstacle(
                    Cause.NOT_RESPONDING, "the server has not answered for %ds".formatted(age(now).toSeconds())));
        }
        return Optional.of(new Obstacle(now.cause(), now.reason())).filter(own -> own.cause() == Cause.DATA_DIFFER);
    }

    private Duration age(MemberStatus now) {
        return Duration.ofNanos(nanos.getAsLong() - now.observedNanos());
    }
}
