package io.arkeeper.member.status;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.member.server.ServerView;
import java.util.Optional;

/**
 * The member's state at one moment; probes, API and log all show this and nothing else.
 *
 * @param state its phase
 * @param cause why it does not serve, as long as it does not
 * @param reason one sentence: what it does, or what it waits for
 * @param content what its volume holds; empty before it was checked
 * @param config the configuration it works with or would start with
 * @param ensemble the ensemble of its volume, or the id that its empty volume proposes
 * @param server the embedded server, once its database is loaded
 * @param observedNanos when the server was last checked, on the ticker
 * @param isLeaving whether it asks to be removed before it stops
 * @param alarm what needs attention although it serves
 */
public record MemberStatus(
        MemberState state,
        Cause cause,
        String reason,
        Optional<DiskContent> content,
        Optional<EnsembleConfig> config,
        Optional<EnsembleId> ensemble,
        Optional<ServerView> server,
        long observedNanos,
        boolean isLeaving,
        Optional<String> alarm) {

    static final MemberStatus FIRST = new MemberStatus(
            MemberState.CHECKING_DISK,
            Cause.STARTING,
            "checking its volume",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            0,
            false,
            Optional.empty());

    /** Whether the server served clients as part of a quorum when it was last checked. */
    public boolean serves() {
        return server.filter(ServerView::serving).isPresent();
    }

    public MemberStatus in(MemberState next, String why) {
        return in(next, new Obstacle(next.cause(), why));
    }

    public MemberStatus in(MemberState next, Obstacle why) {
        return new MemberStatus(
                next, why.cause(), why.sentence(), content, config, ensemble, server, observedNanos, isLeaving, alarm);
    }

    public MemberStatus holding(DiskFinding found) {
        return new MemberStatus(
                state,
                cause,
                reason,
                Optional.of(found.content()),
                found.config(),
                found.ensemble(),
                server,
                observedNanos,
                isLeaving,
                alarm);
    }

    public MemberStatus holding(DiskContent found) {
        return new MemberStatus(
                state, cause, reason, Optional.of(found), config, ensemble, server, observedNanos, isLeaving, alarm);
    }

    public MemberStatus belongingTo(EnsembleId known) {
        return new MemberStatus(
                state, cause, reason, content, config, Optional.of(known), server, observedNanos, isLeaving, alarm);
    }

    public MemberStatus observing(Optional<ServerView> seen, long nanos) {
        Optional<EnsembleConfig> known = seen.map(ServerView::config).or(() -> config);
        return new MemberStatus(state, cause, reason, content, known, ensemble, seen, nanos, isLeaving, alarm);
    }

    public MemberStatus leaving() {
        return new MemberStatus(state, cause, reason, content, config, ensemble, server, observedNanos, true, alarm);
    }

    public MemberStatus alarming(Optional<String> sentence) {
        return new MemberStatus(
                state, cause, reason, content, config, ensemble, server, observedNanos, isLeaving, sentence);
    }
}
