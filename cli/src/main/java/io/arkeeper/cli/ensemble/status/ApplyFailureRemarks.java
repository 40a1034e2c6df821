package io.arkeeper.cli.ensemble.status;

import io.arkeeper.core.recovery.ApplyFailure;
import io.arkeeper.core.report.MemberReport;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** What {@code status} says of members that restarted because applying a transaction failed. */
public final class ApplyFailureRemarks {

    private ApplyFailureRemarks() {}

    public static List<String> of(Collection<MemberReport> members) {
        return members.stream()
                .sorted(Comparator.comparing(MemberReport::name))
                .flatMap(member -> member.restartedAfter().stream()
                        .map(failure -> "%s: %s; %s."
                                .formatted(member.name(), failure.sentence(), ApplyFailure.advice(member.name()))))
                .toList();
    }
}
