package io.arkeeper.cli.operation.top;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.application.Application;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.ApplicationsReport.Login;
import io.arkeeper.core.report.ApplicationsReport.Refusal;
import io.arkeeper.core.report.ApplicationsReport.State;
import io.arkeeper.core.report.MemberReport;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one member says of the applications.
 *
 * @param member empty if it did not answer
 * @param report empty also if it does not serve
 */
public record MemberApplications(String pod, Optional<MemberReport> member, Optional<ApplicationsReport> report) {

    /**
     * Voters, observers and members that leave all serve clients. A server that only the ensemble's configuration has counts as a
     * member that did not answer.
     */
    public static List<MemberApplications> ofAll(Ensemble ensemble, StatusReport status) {
        Map<String, Integer> ports = new HashMap<>();
        status.members()
                .forEach(row -> row.report().ifPresent(member -> ports.put(row.name(), Ensemble.controlPort(member))));
        Map<String, ApplicationsReport> reports = MemberAnswers.ask(
                        ensemble,
                        List.copyOf(ports.keySet()),
                        ports::get,
                        ApplicationsReport.PATH,
                        ApplicationsReport.class)
                .answers();
        Map<String, MemberApplications> all = new LinkedHashMap<>();
        status.members()
                .forEach(row -> all.put(
                        row.name(),
                        new MemberApplications(
                                row.name(), row.report(), Optional.ofNullable(reports.get(row.name())))));
        status.quorum().flatMap(quorum -> quorum.health().leader()).flatMap(MemberReport::config).stream()
                .flatMap(config -> config.seats().values().stream())
                .forEach(seat -> all.putIfAbsent(
                        seat.podName(), new MemberApplications(seat.podName(), Optional.empty(), Optional.empty())));
        return List.copyOf(all.values());
    }

    boolean leads() {
        return member.filter(known -> known.role() == ServerRole.LEADER).isPresent();
    }

    /** By the member's clock. */
    Instant time() {
        return member.flatMap(MemberReport::time).orElseGet(Instant::now);
    }

    Stream<State> states() {
        return report.stream().flatMap(known -> known.applications().stream());
    }

    /** Its own entry with the same name and path. */
    public Optional<State> stateOf(Application other) {
        return states().filter(own -> own.application().name().equals(other.name())
                        && own.application().path().equals(other.path()))
                .findAny();
    }

    Stream<Login> logins() {
        return report.stream().flatMap(known -> known.logins().stream());
    }

    Stream<Refusal> refusals() {
        return report.stream().flatMap(known -> known.refusals().stream());
    }
}
