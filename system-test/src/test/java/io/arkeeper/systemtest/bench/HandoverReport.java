package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Handover.Stage;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of {@code make bench NAME=handover}.
 *
 * @param zooKeeper the version that both run
 */
record HandoverReport(String zooKeeper, List<Event> events) {

    /** A way to lose a leader, with the results of each turn. */
    record Event(String name, List<Handover> plain, List<Handover> members) {}

    /** For docs/measurements.md. */
    String text() {
        return """
                Members and plain ZooKeeper %s lose their leader %d times each, while one client writes. Times are milliseconds, with
                the worst in brackets. That client waits up to a second before it reconnects, and does not use a leader that freezes.

                | | time without a leader: plain ZooKeeper | Arkeeper | longest time between two acknowledged writes: plain ZooKeeper | Arkeeper |
                |---|---|---|---|---|
                %s

                | idle clients of the other servers that lose their connection | plain ZooKeeper | Arkeeper |
                |---|---|---|
                %s
                """.formatted(
                        zooKeeper,
                        events.getFirst().plain().size(),
                        events.stream().map(HandoverReport::row).collect(Collectors.joining("\n")),
                        events.stream().map(HandoverReport::idleRow).collect(Collectors.joining("\n")));
    }

    /**
     * How long each stage took according to the next leader's log. These are medians, so they need not add up to the
     * median of the total.
     */
    String stages() {
        return """
                | | %s |
                |---|%s|
                %s
                """.formatted(
                        events.stream()
                                .map(event -> "%1$s: plain | %1$s: Arkeeper".formatted(event.name()))
                                .collect(Collectors.joining(" | ")),
                        events.stream().map(event -> "---|---").collect(Collectors.joining("|")),
                        Stream.concat(
                                        Stream.of(Stage.values()).map(this::row),
                                        Stream.of("| then the client's back-off and its way back | %s |"
                                                .formatted(columns(HandoverReport::late))))
                                .collect(Collectors.joining("\n")));
    }

    private static String row(Event event) {
        return "| %s | %s | %s | %s | %s |"
                .formatted(
                        event.name(),
                        cell(event.plain(), Handover::leaderless),
                        cell(event.members(), Handover::leaderless),
                        cell(event.plain(), Handover::clientGap),
                        cell(event.members(), Handover::clientGap));
    }

    private static String idleRow(Event event) {
        return "| %s | %s | %s |".formatted(event.name(), lost(event.plain()), lost(event.members()));
    }

    private static String lost(List<Handover> rounds) {
        return "%d of %d"
                .formatted(rounds.stream().mapToInt(Handover::idleLost).sum(), rounds.size() * IdleClients.COUNT);
    }

    private static String cell(List<Handover> rounds, ToDoubleFunction<Handover> figure) {
        Figures found = Figures.of(rounds, figure);
        return String.format(Locale.ROOT, "%.0f (%.0f)", found.median(), found.worst());
    }

    private String row(Stage stage) {
        return "| %s | %s |".formatted(stage, columns(rounds -> median(rounds, stage)));
    }

    private interface Column {
        String of(List<Handover> rounds);
    }

    private String columns(Column column) {
        return events.stream()
                .flatMap(event -> Stream.of(column.of(event.plain()), column.of(event.members())))
                .collect(Collectors.joining(" | "));
    }

    private static String late(List<Handover> rounds) {
        return String.format(
                Locale.ROOT, "%.0f", Figures.of(rounds, Handover::clientLate).median());
    }

    private static String median(List<Handover> rounds, Stage stage) {
        List<Handover> known = rounds.stream()
                .filter(round -> round.stages().containsKey(stage))
                .toList();
        return known.isEmpty()
                ? "-"
                : String.format(
                        Locale.ROOT,
                        "%.0f",
                        Figures.of(known, round -> round.stages().get(stage)).median());
    }
}
