package io.arkeeper.cli.kube.change;

import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Role;
import io.arkeeper.core.Seat;
import io.arkeeper.core.membership.EnsembleView;
import io.arkeeper.core.membership.MembershipPlanner;
import io.arkeeper.core.membership.MembershipStep;
import io.arkeeper.core.membership.MembershipStep.Change;
import io.arkeeper.core.membership.Presence;
import io.arkeeper.core.report.MemberReport;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whether the members that a smaller ensemble does not need can be removed now.
 *
 * <p>It runs the leader's own planner on the current state. A member that the planner would not remove would stop while
 * it still votes, which may cost the quorum.
 */
public final class ScaleCheck {

    private ScaleCheck() {}

    /** The obstacle, one sentence without a full stop; empty if there is none. */
    public static Optional<String> obstacle(EnsembleSnapshot now, int servers) {
        return obstacle(now, servers, Set.of());
    }

    /**
     * The same while some members are not available.
     *
     * @param unavailable pods that serve now and are not counted, because they restart or stop while they still vote
     */
    public static Optional<String> obstacle(EnsembleSnapshot now, int servers, Set<String> unavailable) {
        Optional<EnsembleConfig> config = now.config();
        Optional<MemberReport> leader = now.health().leader();
        if (config.isEmpty() || leader.isEmpty()) {
            return Optional.empty(); // an ensemble that has not formed has no member to remove
        }
        EnsembleConfig wanted = wanted(now, config.get(), servers);
        Set<MemberId> leaving =
                config.get().voters().stream().filter(id -> !wanted.isVoter(id)).collect(Collectors.toSet());
        Map<MemberId, Presence> presences = presences(now, unavailable);
        // the planner counts its leader as in sync, so another voter must stand for a leader that is not available
        MemberId leads = config.get().voters().stream()
                .filter(voter -> unavailable.contains(leader.get().name()) && presences.containsKey(voter))
                .findFirst()
                .orElseGet(() -> new MemberId(leader.get().id()));
        return leaving.isEmpty()
                ? Optional.empty()
                : remove(new EnsembleView(config.get(), leads, presences, wanted, leaving, false));
    }

    /**
     * Whether no member answers although some have run. Then the voters are not known, and a removed pod may still have
     * a vote.
     */
    public static boolean areVotersUnknown(EnsembleSnapshot now) {
        boolean hasRun = now.pods().stream().anyMatch(PodView::hasRun);
        boolean isOneMissing = now.pods().size() < Math.max(1, now.podNames().size());
        return now.members().isEmpty()
                && (hasRun || (isOneMissing && now.claims().stream().anyMatch(ClaimView::isBound)));
    }

    /** Whether this number gives a majority of the configured voters their pods back. It stops no member. */
    public static boolean bringsVotersBack(EnsembleSnapshot now, int servers) {
        return servers > now.servers()
                && !now.votersBeyondReplicas().isEmpty()
                && servers >= now.health().majority();
    }

    private static EnsembleConfig wanted(EnsembleSnapshot now, EnsembleConfig config, int servers) {
        String set = now.set().map(EnsembleSet::name).orElse("?");
        Ports ports = Ports.DEFAULT; // only names are compared
        EnsembleConfig wanted = config;
        for (MemberId id : config.voters()) {
            wanted = wanted.without(id);
        }
        for (int ordinal = 0; ordinal < servers; ordinal++) {
            wanted = wanted.with(new Seat(
                    MemberId.ofOrdinal(ordinal),
                    set + "-" + ordinal,
                    ports.quorum(),
                    ports.election(),
                    Role.VOTER,
                    ports.client()));
        }
        return wanted;
    }

    private static Map<MemberId, Presence> presences(EnsembleSnapshot now, Set<String> unavailable) {
        return now.members().values().stream()
                .filter(member -> member.participates() && !unavailable.contains(member.name()))
                .collect(Collectors.toMap(member -> new MemberId(member.id()), _ -> Presence.IN_SYNC, (a, _) -> a));
    }

    private static Optional<String> remove(EnsembleView view) {
        MembershipStep step = MembershipPlanner.next(view);
        if (!(step instanceof Change change)) {
            return Optional.of(step.reason())
                    .filter(reason -> view.config().voters().stream().anyMatch(view::isLeaving));
        }
        EnsembleConfig config = change.applyTo(view.config());
        MemberId leader = config.isVoter(view.leader())
                ? view.leader()
                : config.voters().stream().filter(view::isInSync).findFirst().orElse(view.leader());
        return remove(new EnsembleView(config, leader, view.seen(), view.wanted(), view.leaving(), false));
    }
}
