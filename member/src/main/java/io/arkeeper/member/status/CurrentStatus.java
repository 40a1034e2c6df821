package io.arkeeper.member.status;

import io.arkeeper.core.Obstacle;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The member's current status. Reading it never waits. Once the member stops, its status does not change any more.
 *
 * <p>Any thread may call any method. This object's lock orders the changes, so a function given to {@link #update} or
 * {@link #await} must not wait for anything.
 */
public final class CurrentStatus {

    private static final Logger LOG = LoggerFactory.getLogger(CurrentStatus.class);

    private volatile MemberStatus status = MemberStatus.FIRST;

    public MemberStatus get() {
        return status;
    }

    /** Enters a state or changes its reason; each change is logged once. */
    public void enter(MemberState state, String reason) {
        enter(state, new Obstacle(state.cause(), reason));
    }

    /** The same with a more precise cause. */
    public synchronized void enter(MemberState state, Obstacle why) {
        MemberStatus before = status;
        if (before.state() == MemberState.STOPPING) {
            return;
        }
        status = before.in(state, why);
        notifyAll();
        if (before.state() != state || !before.reason().equals(why.sentence())) {
            LOG.info("{}: {}", state, why.sentence());
        }
    }

    public synchronized void update(UnaryOperator<MemberStatus> change) {
        if (status.state() != MemberState.STOPPING) {
            status = change.apply(status);
            notifyAll();
        }
    }

    /** Returns once the status matches, or after the time. */
    public synchronized void await(Predicate<MemberStatus> wanted, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toNanos(); left > 0 && !wanted.test(status); left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }
}
