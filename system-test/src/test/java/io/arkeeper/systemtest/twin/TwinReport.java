package io.arkeeper.systemtest.twin;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;

/** The results of {@code make twin}, for docs/measurements.md. */
record TwinReport(Duration took, List<Result> results) {

    String text() {
        return String.format(
                        Locale.ROOT,
                        """
                        Members and plain servers get the same disturbances, alone and in pairs, beside Curator clients with sessions of 4 and 40 s.
                        A server that exits or fails its liveness probe is restarted. In %d minutes, members were worse in %d of %d cases.
                        In %d more they stayed down because the files of a majority proved a loss.

                        | Sum of all cases | Arkeeper | plain |
                        |---|---|---|
                        """,
                        took.toMinutes(),
                        comparisons().stream().filter(Comparison::isFinding).count(),
                        comparisons().size(),
                        comparisons().stream()
                                .filter(each ->
                                        !each.isFinding() && each.excuse().isPresent())
                                .count())
                + row("acknowledged writes that were lost, also with `forceSync=no`", Outcome::lostWrites)
                + row(
                        "servers that did not serve again",
                        outcome -> outcome.down().size())
                + row("expired sessions", Outcome::expiredSessions)
                + row("disconnected clients", Outcome::disconnectedClients);
    }

    private String row(String what, ToIntFunction<Outcome> count) {
        return String.format(
                Locale.ROOT,
                "| %s | %,d | %,d |\n",
                what,
                comparisons().stream().map(Comparison::members).mapToInt(count).sum(),
                comparisons().stream().map(Comparison::plain).mapToInt(count).sum());
    }

    private List<Comparison> comparisons() {
        return results.stream()
                .<Comparison>mapMulti((result, next) -> {
                    if (result instanceof Result.Compared compared) {
                        next.accept(compared.comparison());
                    }
                })
                .toList();
    }
}
