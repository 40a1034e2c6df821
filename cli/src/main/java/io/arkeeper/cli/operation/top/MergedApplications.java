package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.operation.top.ApplicationList.Differing;
import io.arkeeper.cli.operation.top.ApplicationList.Entry;
import io.arkeeper.cli.operation.top.ApplicationList.Refused;
import io.arkeeper.core.application.Application;
import io.arkeeper.core.application.Applications;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.ApplicationsReport.Login;
import io.arkeeper.core.report.ApplicationsReport.Refusal;
import io.arkeeper.core.report.ApplicationsReport.State;
import io.arkeeper.core.report.MemberReport;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares and adds up what the members say. A client can use any member, so one that differs is enough to open a path. */
record MergedApplications(List<MemberApplications> members, Workloads workloads) {

    ApplicationList list() {
        List<Entry> entries = entries();
        List<Refused> refusals = refusals();
        List<String> notes = gaps(!entries.isEmpty());
        boolean complete = notes.isEmpty();
        if (!refusals.isEmpty()) {
            workloads.limit().ifPresent(notes::add);
        }
        return new ApplicationList(
                entries,
                refusals,
                complete,
                members.stream()
                        .filter(member -> member.report().isEmpty())
                        .map(MemberApplications::pod)
                        .toList(),
                notes);
    }

    /** An application whose path has changed has two entries, because the old path stays protected. */
    List<Entry> entries() {
        Set<List<String>> listed = new HashSet<>();
        return members.stream()
                .sorted(Comparator.comparing(member -> !member.leads()))
                .flatMap(MemberApplications::states)
                .filter(state -> listed.add(
                        List.of(state.application().name(), state.application().path())))
                .map(this::entry)
                .sorted(Comparator.comparing((Entry entry) -> entry.use().name())
                        .thenComparing(Entry::removed))
                .toList();
    }

    private Entry entry(State state) {
        Application shown = state.application();
        List<Differing> differing = members.stream()
                .flatMap(
                        member -> difference(member, shown).map(reason -> new Differing(member.pod(), reason)).stream())
                .toList();
        List<String> withoutPassword = members.stream()
                .filter(member -> member.report().isPresent()
                        && member.logins()
                                .noneMatch(login ->
                                        Application.nameOf(login.name()).equals(shown.name())))
                .map(MemberApplications::pod)
                .toList();
        return new Entry(
                QuotaUse.of(state),
                shown.reportOnly() ? Entry.REPORT : Entry.ENFORCE,
                shown.removed(),
                shown.readers(),
                !shown.reportOnly() && differing.isEmpty(),
                differing,
                withoutPassword.isEmpty(),
                withoutPassword,
                members.stream()
                        .flatMap(member -> member.stateOf(shown).stream())
                        .mapToLong(State::connections)
                        .sum(),
                logins(shown));
    }

    private List<Login> logins(Application application) {
        Applications alone = new Applications(List.of(application));
        Map<String, Long> connections = members.stream()
                .flatMap(MemberApplications::logins)
                .filter(login -> alone.hasLogin(login.name()))
                .collect(Collectors.toMap(Login::name, Login::connections, Long::sum, TreeMap::new));
        return connections.entrySet().stream()
                .map(login -> new Login(login.getKey(), login.getValue()))
                .toList();
    }

    private static Optional<String> difference(MemberApplications member, Application shown) {
        if (member.report().isEmpty()) {
            return Optional.of(silence(member));
        }
        Optional<Application> own = member.stateOf(shown).map(State::application);
        if (!own.equals(Optional.of(shown))) {
            return Optional.of(own.map(other -> other.reportOnly() == shown.reportOnly()
                            ? "has another version of the entry"
                            : "has it in the mode " + (other.reportOnly() ? Entry.REPORT : Entry.ENFORCE))
                    .orElse("does not have the entry"));
        }
        return member.member()
                .filter(MemberReport::isAdopting)
                .map(_ -> "still adopts old servers, which know no applications");
    }

    private static String silence(MemberApplications member) {
        return member.member().filter(known -> !known.ready()).isPresent() ? "does not serve" : "did not answer";
    }

    /** A client that has moved is known to several members. */
    List<Refused> refusals() {
        Set<List<Object>> listed = new HashSet<>();
        return members.stream()
                .flatMap(MemberApplications::refusals)
                .sorted(Comparator.comparing(Refusal::last).reversed())
                .map(refusal -> new Refused(
                        refusal.application(),
                        workloads.client(refusal.client(), refusal.last()),
                        refusal.enforced(),
                        refusal.reason(),
                        refusal.path(),
                        refusal.last()))
                .filter(each -> listed.add(List.of(each.application(), each.client(), Refusal.kindOf(each.reason()))))
                .toList();
    }

    private List<String> gaps(boolean hasApplications) {
        List<String> gaps = new ArrayList<>();
        for (MemberApplications member : members) {
            if (member.report().isEmpty()) {
                gaps.add("%s %s, so its clients are missing.".formatted(member.pod(), silence(member)));
                continue;
            }
            if (!member.report().get().allRefusals()) {
                gaps.add(member.pod() + " had no room for all refusals, and has dropped the oldest.");
            }
            member.member()
                    .flatMap(MemberReport::startedAt)
                    .filter(start -> hasApplications
                            && start.plus(ApplicationsReport.KEPT).isAfter(member.time()))
                    .ifPresent(start -> gaps.add("%s started at %s, so its earlier refusals are missing."
                            .formatted(member.pod(), start.truncatedTo(ChronoUnit.SECONDS))));
        }
        return gaps;
    }
}
