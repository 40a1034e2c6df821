package io.arkeeper.cli.command.inspect;

import io.arkeeper.cli.operation.top.Client;
import io.arkeeper.cli.operation.top.Rates;
import io.arkeeper.cli.operation.top.TopReport;
import io.arkeeper.cli.operation.top.TopReport.ClientLoad;
import io.arkeeper.cli.operation.top.TopReport.EndedSession;
import io.arkeeper.cli.operation.top.TopReport.Holder;
import io.arkeeper.cli.operation.top.TopReport.PathLoad;
import io.arkeeper.cli.text.TextTable;
import io.arkeeper.core.DataSize;
import io.arkeeper.core.Printable;
import io.arkeeper.core.data.Subtree;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link TopReport} as text.
 *
 * @param rows the most of each table
 */
record TopTables(TopReport report, Order order, int rows, ZoneId zone) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final List<String> RATES = List.of("SHARE", "REQUESTS/S", "READS/S", "WRITES/S", "BYTES/S");

    /** Of clients and paths. */
    enum Order {
        requests,
        writes,
        bytes
    }

    String text() {
        String tables = Stream.of(
                        table(cells(RATES, "SESSIONS", "CLIENT", "TOP PATH"), clients(), this::client),
                        table(cells(RATES, "PATH"), paths(), path -> cells(rates(path.rates()), path.path())),
                        table(
                                List.of("QUOTA NOW", "ZNODES", "BYTES", "APPLICATION", "PATH"),
                                report.applications(),
                                use -> List.of(
                                        use.percentText(),
                                        use.znodesText(),
                                        use.bytesText(),
                                        use.name(),
                                        String.join(",", use.paths()))),
                        holders("WATCHES", report.watchers()),
                        holders("EPHEMERALS", report.ephemerals()),
                        table(
                                List.of("ZNODES", "BYTES", "LARGEST SUBTREE"),
                                report.subtrees().largest(),
                                TopTables::largest),
                        table(
                                List.of("+ZNODES", "+BYTES", growth()),
                                report.subtrees().growing(),
                                TopTables::growing),
                        table(List.of("ENDED", "REASON", "SESSION", "CLIENT", "EPHEMERALS"), ended(), this::ended))
                .collect(Collectors.joining());
        return "%s requests/s from %s to %s %s%n%s%s"
                .formatted(
                        number(report.requestsPerSecond()),
                        time(report.from()),
                        time(report.to()),
                        zone.getRules().getOffset(report.to()).getId().replaceFirst("^Z?", "UTC"),
                        Stream.concat(report.notes().stream(), legend())
                                .map(note -> Printable.of(note) + System.lineSeparator())
                                .collect(Collectors.joining()),
                        tables);
    }

    private Stream<String> legend() {
        List<String> lines = new ArrayList<>();
        if (!Stream.concat(
                        clients().stream().map(ClientLoad::rates),
                        paths().stream().map(PathLoad::rates))
                .allMatch(Rates::isExact)) {
            lines.add("A row with a range has lower bounds: members keep only the busiest clients and paths.");
        }
        if (Stream.of(
                        clients().stream().map(ClientLoad::client),
                        report.watchers().stream().limit(rows).map(Holder::client),
                        report.ephemerals().stream().limit(rows).map(Holder::client),
                        ended().stream().flatMap(end -> end.client().stream()))
                .flatMap(clients -> clients)
                .anyMatch(Client::uncertain)) {
            lines.add("A client with ? is uncertain: its address is a node's, or another pod may have had it.");
        }
        return lines.stream();
    }

    private List<ClientLoad> clients() {
        return top(report.clients(), ClientLoad::rates);
    }

    private List<PathLoad> paths() {
        return top(report.paths(), PathLoad::rates);
    }

    private <T> List<T> top(List<T> all, Function<T, Rates> rates) {
        ToDoubleFunction<Rates> measure = switch (order) {
            case requests -> Rates::requests;
            case writes -> Rates::writes;
            case bytes -> Rates::bytes;
        };
        return all.stream()
                .sorted(Comparator.comparing(
                        rates, Comparator.comparingDouble(measure).reversed()))
                .limit(rows)
                .toList();
    }

    /** Expired sessions come first, because closed ones are normal and can be many. */
    private List<EndedSession> ended() {
        return report.endedSessions().stream()
                .sorted(Comparator.comparing(end -> !end.hasExpired()))
                .limit(rows)
                .toList();
    }

    private List<String> client(ClientLoad load) {
        return cells(
                rates(load.rates()),
                Integer.toString(load.sessions()),
                load.client().text(),
                load.topPath().orElse("-"));
    }

    private List<String> rates(Rates rates) {
        return List.of(
                String.format(Locale.ROOT, "%.1f%%", 100 * rates.share(report.requestsPerSecond())),
                number(rates.requests()) + (rates.isExact() ? "" : ".." + number(rates.requests() + rates.missed())),
                number(rates.reads()),
                number(rates.writes()),
                new DataSize(Math.round(rates.bytes())).toString());
    }

    private String holders(String counted, List<Holder> holders) {
        return table(
                List.of(counted, "SESSION", "MEMBER", "CLIENT"),
                holders,
                holder -> List.of(
                        Long.toString(holder.count()),
                        holder.session(),
                        holder.member(),
                        holder.client().text()));
    }

    private static List<String> largest(Subtree subtree) {
        return List.of(Long.toString(subtree.znodes()), new DataSize(subtree.bytes()).toString(), subtree.path());
    }

    /** Sizes come from samples, which have times of their own. */
    private String growth() {
        return "GROWING SUBTREE"
                + report.subtrees()
                        .from()
                        .flatMap(from ->
                                report.subtrees().to().map(to -> " (%s TO %s)".formatted(time(from), time(to))))
                        .orElse("");
    }

    private static List<String> growing(Subtree subtree) {
        return List.of(
                subtree.znodesChange()
                        .map(change -> String.format(Locale.ROOT, "%+d", change))
                        .orElse("-"),
                subtree.bytesChange()
                        .map(change -> (change < 0 ? "-" : "+") + new DataSize(Math.abs(change)))
                        .orElse("-"),
                subtree.path());
    }

    private List<String> ended(EndedSession end) {
        String paths = String.join(", ", end.ephemeralPaths())
                + (end.ephemerals() > end.ephemeralPaths().size() ? ", ..." : "");
        return List.of(
                time(end.at()),
                end.reason(),
                end.session(),
                end.client().map(Client::text).orElse("unknown"),
                end.ephemerals() == 0 ? "0" : end.ephemerals() + ": " + paths);
    }

    private <T> String table(List<String> header, List<T> items, Function<T, List<String>> row) {
        TextTable table = new TextTable(header);
        items.stream()
                .limit(rows)
                .forEach(item ->
                        table.row(row.apply(item).stream().map(Printable::of).toList()));
        return items.isEmpty() ? "" : System.lineSeparator() + table;
    }

    private static List<String> cells(List<String> first, String... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toList();
    }

    private String time(Instant time) {
        return TIME.format(time.atZone(zone));
    }

    private static String number(double value) {
        if (value > 0 && value < 1) {
            return String.format(Locale.ROOT, value < 0.01 ? "%.4f" : "%.2f", value);
        }
        return String.format(Locale.ROOT, value == 0 || value >= 100 ? "%.0f" : "%.1f", value);
    }
}
