package io.arkeeper.cli.ensemble.status;

import io.arkeeper.core.Printable;
import io.arkeeper.core.report.ClientCertificate;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TlsReport;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Remarks about the members' TLS and authentication, one sentence each. */
public final class TlsRemarks {

    private TlsRemarks() {}

    /** @param members by their names */
    public static List<String> of(Map<String, MemberReport> members) {
        List<String> remarks = new ArrayList<>();
        List<String> plaintext = new ArrayList<>();
        new TreeMap<>(members)
                .forEach((name, member) ->
                        member.auth().warning().ifPresent(warning -> remarks.add("%s: %s.".formatted(name, warning))));
        new TreeMap<>(members)
                .forEach((name, member) -> member.tls().ifPresent(tls -> {
                    tls.warning().ifPresent(warning -> remarks.add("%s: %s.".formatted(name, warning)));
                    if (tls.wanted() && !tls.required()) {
                        plaintext.add(name);
                    }
                }));
        boolean hasExpired = members.values().stream().anyMatch(MemberReport::hasExpiredCertificate);
        members.values().stream()
                .flatMap(member -> member.tls().stream())
                .map(TlsReport::notAfter)
                .min(Comparator.naturalOrder())
                .ifPresent(first -> remarks.add(
                        "Certificates %s %s.".formatted(hasExpired ? "expired on" : "are valid until", day(first))));
        clients(members.values(), TlsReport::clients).stream()
                .findFirst()
                .ifPresent(first -> remarks.add("The most urgent certificate of a connected client ends on %s: %s.%s"
                        .formatted(
                                day(first.notAfter()),
                                Printable.of(first.name()),
                                first.late() ? " Renew it; `arkeeper doctor` says how." : "")));
        clients(members.values(), TlsReport::refusedClients)
                .forEach(refused -> remarks.add("Handshakes of %s fail: its certificate expired on %s."
                        .formatted(refused.name(), day(refused.notAfter()))));
        if (!plaintext.isEmpty()) {
            remarks.add(
                    "TLS is turned on, and members still accept plaintext from each other: %s. They stop that once all use TLS."
                            .formatted(String.join(", ", plaintext)));
        }
        return remarks;
    }

    /** One of the lists of clients, merged over all members. */
    public static List<ClientCertificate> clients(
            Collection<MemberReport> members, Function<TlsReport, List<ClientCertificate>> list) {
        return ClientCertificate.mostUrgent(members.stream()
                .flatMap(member -> member.tls().map(list).stream())
                .flatMap(List::stream));
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }
}
