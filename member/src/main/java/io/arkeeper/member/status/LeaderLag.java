package io.arkeeper.member.status;

import io.arkeeper.core.MemberId;
import io.arkeeper.member.server.ServerView;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * How many transactions a member is behind its leader.
 *
 * <p>A read returns the last measurement and begins the next one. It never waits for the leader, because {@code mntr}
 * reads the metrics in a thread that serves clients.
 *
 * <p>Any thread may read. The lock guards {@code nextNanos}, so at most one measurement begins in each interval.
 */
final class LeaderLag implements Supplier<OptionalLong> {

    private static final Duration MIN_POLL_INTERVAL = Duration.ofSeconds(1);

    private final Supplier<Optional<ServerView>> server;
    private final Function<MemberId, OptionalLong> zxidOf;
    private final Supplier<OptionalLong> ownZxid;
    private final Executor executor;
    private final LongSupplier nanos;
    private volatile OptionalLong measured = OptionalLong.empty();
    private long nextNanos;

    /**
     * @param server the server as the member's status has it
     * @param zxidOf asks another member for its last transaction
     * @param ownZxid this member's last transaction, read at the time of the call
     * @param nanos a ticker, such as {@link System#nanoTime}
     */
    LeaderLag(
            Supplier<Optional<ServerView>> server,
            Function<MemberId, OptionalLong> zxidOf,
            Supplier<OptionalLong> ownZxid,
            Executor executor,
            LongSupplier nanos) {
        this.server = server;
        this.zxidOf = zxidOf;
        this.ownZxid = ownZxid;
        this.executor = executor;
        this.nanos = nanos;
        this.nextNanos = nanos.getAsLong();
    }

    /** Empty while the member does not serve, and where the leader did not answer or is in another epoch. */
    @Override
    public OptionalLong get() {
        Optional<ServerView> serving = server.get().filter(ServerView::serving);
        Optional<MemberId> leader = serving.flatMap(ServerView::leader);
        if (leader.isEmpty()) {
            measured = OptionalLong.empty();
        } else if (serving.get().leads()) {
            measured = OptionalLong.of(0);
        } else if (isDue()) {
            executor.execute(() -> measured = measure(leader.get()));
        }
        return measured;
    }

    private synchronized boolean isDue() {
        long now = nanos.getAsLong();
        if (now - nextNanos < 0) {
            return false;
        }
        nextNanos = now + MIN_POLL_INTERVAL.toNanos();
        return true;
    }

    /** The leader's zxid is read first, so that writes during the question do not count as lag. */
    private OptionalLong measure(MemberId leader) {
        OptionalLong led = zxidOf.apply(leader);
        OptionalLong own = ownZxid.get();
        return led.isPresent() && own.isPresent() && led.getAsLong() >>> 32 == own.getAsLong() >>> 32
                ? OptionalLong.of(Math.max(0, led.getAsLong() - own.getAsLong()))
                : OptionalLong.empty();
    }
}
