package io.arkeeper.member.running;

import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Topology;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.membership.Departure;
import io.arkeeper.core.membership.Scale;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.status.CurrentStatus;
import io.arkeeper.member.status.MemberStatus;
import io.arkeeper.member.status.StopRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the removal of a member that does not come back. The member asks for it in its report, and continues to
 * serve until the leader has removed it. If that takes too long, it stops all the same.
 */
final class SeatRelease {

    private static final Logger LOG = LoggerFactory.getLogger(SeatRelease.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration SCALE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    private final MemberIdentity self;
    private final Supplier<Topology> topology;
    private final Function<String, Scale> scales;
    private final CurrentStatus status;
    private final StopRequest stop;
    private final Duration within;

    /**
     * @param scales asks Kubernetes how many pods a StatefulSet wants
     * @param within how long to wait for the removal
     */
    SeatRelease(
            MemberIdentity self,
            Supplier<Topology> topology,
            Function<String, Scale> scales,
            CurrentStatus status,
            StopRequest stop,
            Duration within) {
        this.self = self;
        this.topology = topology;
        this.scales = scales;
        this.status = status;
        this.stop = stop;
        this.within = within;
    }

    /**
     * Asks once in advance what it will ask when the member is told to stop. The first request of a process takes
     * longest, and would delay the stop.
     */
    void rehearse() {
        LOG.debug("if it were told to stop: {}", judge(ask()).reason());
    }

    private Verdict judge(Scale scale) {
        return Departure.judge(self, topology.get(), scale);
    }

    private Scale ask() {
        return scales.apply(self.statefulSet());
    }

    /**
     * Asks for a while where there is no answer. The ConfigMap is nearly always late here: a member that was removed by
     * scaling would assume that it comes back, and several such entries may be the quorum.
     */
    private Scale askUntilAnswered() {
        long deadline = System.nanoTime() + (within.compareTo(SCALE_TIMEOUT) < 0 ? within : SCALE_TIMEOUT).toNanos();
        Scale scale = ask();
        while (scale instanceof Scale.Unanswered && System.nanoTime() < deadline) {
            stop.pause(RETRY_INTERVAL);
            scale = ask();
        }
        return scale;
    }

    /**
     * Returns once the member is removed, or keeps its entry for the next start, or the time is over.
     *
     * @param server the state of the server now
     */
    void leave(Supplier<Optional<ServerView>> server) {
        if (!isInConfiguration(server)) {
            return;
        }
        Verdict verdict = judge(askUntilAnswered());
        LOG.info("is told to stop: {}", verdict.reason());
        if (!verdict.yes()) {
            return;
        }
        status.update(MemberStatus::leaving);
        long deadline = System.nanoTime() + within.toNanos();
        while (isInConfiguration(server) && System.nanoTime() < deadline) {
            stop.pause(POLL_INTERVAL);
        }
        if (isInConfiguration(server)) {
            LOG.warn("was not removed within {}s; stops, and stays in the configuration", within.toSeconds());
        } else {
            LOG.info("was removed from the configuration");
        }
    }

    private boolean isInConfiguration(Supplier<Optional<ServerView>> server) {
        return server.get().filter(view -> view.config().has(self.id())).isPresent();
    }
}
