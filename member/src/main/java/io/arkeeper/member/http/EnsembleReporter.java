package io.arkeeper.member.http;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.membership.EnsembleView;
import io.arkeeper.core.membership.MembershipStep;
import io.arkeeper.core.membership.MembershipStep.Add;
import io.arkeeper.core.membership.MembershipStep.Change;
import io.arkeeper.core.membership.MembershipStep.Remove;
import io.arkeeper.core.membership.MembershipStep.Settled;
import io.arkeeper.core.membership.MembershipStep.Wait;
import io.arkeeper.core.membership.Presence;
import io.arkeeper.core.report.EnsembleReport;
import io.arkeeper.core.report.MembershipView;
import io.arkeeper.member.membership.LeaderLoop;
import io.arkeeper.member.membership.MembershipReport;
import io.arkeeper.member.membership.PerformedChange;
import io.arkeeper.member.running.MemberParts;
import io.arkeeper.member.running.RunningMember;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.status.MemberStatus;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects the member's {@link EnsembleReport}. */
final class EnsembleReporter {

    private final MemberParts member;

    EnsembleReporter(MemberParts member) {
        this.member = member;
    }

    String json() throws IOException {
        return JSON.std.asString(report(member.status()).toMap());
    }

    private EnsembleReport report(MemberStatus status) {
        Optional<EnsembleConfig> config = status.config();
        Optional<LeaderLoop> loop = member.running().get().map(RunningMember::membership);
        Optional<MembershipReport> membership = loop.flatMap(LeaderLoop::report);
        return new EnsembleReport(
                status.server().flatMap(ServerView::leader).map(this::name),
                config.map(known -> "0x" + known.versionText()),
                config.map(known -> names(known.voters())).orElse(List.of()),
                config.map(known -> names(known.observers())).orElse(List.of()),
                membership.map(next ->
                        new MembershipView(kind(next.step()), next.step().reason(), next.target())),
                membership.flatMap(MembershipReport::view).map(this::seen),
                loop.flatMap(LeaderLoop::lastChange).map(this::lastChange));
    }

    private EnsembleReport.LastChange lastChange(PerformedChange last) {
        return new EnsembleReport.LastChange(
                kind(last.change()),
                name(changed(last.change())),
                last.change().reason(),
                "0x" + last.config().versionText(),
                last.at());
    }

    private static MemberId changed(Change change) {
        return switch (change) {
            case Add add -> add.seat().id();
            case Remove remove -> remove.id();
        };
    }

    private Map<String, String> seen(EnsembleView view) {
        Map<String, String> seen = new LinkedHashMap<>();
        for (Map.Entry<MemberId, Presence> entry : new TreeMap<>(view.seen()).entrySet()) {
            String leaving = view.isLeaving(entry.getKey()) ? ", leaving" : "";
            seen.put(name(entry.getKey()), entry.getValue() + leaving);
        }
        return seen;
    }

    private static String kind(MembershipStep step) {
        Class<?> type = switch (step) {
            case Add add -> Add.class;
            case Remove remove -> Remove.class;
            case Wait wait -> Wait.class;
            case Settled settled -> Settled.class;
        };
        return type.getSimpleName().toLowerCase(Locale.ROOT);
    }

    private List<String> names(Collection<MemberId> ids) {
        return ids.stream().map(this::name).toList();
    }

    private String name(MemberId id) {
        return member.settings().identity().podName(id);
    }
}
