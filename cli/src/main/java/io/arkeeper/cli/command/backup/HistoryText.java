package io.arkeeper.cli.command.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.operation.history.PathHistory;
import io.arkeeper.cli.operation.top.Client;
import io.arkeeper.cli.text.LineDiff;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.cli.text.TextTable;
import io.arkeeper.core.Printable;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.history.DeletionCause;
import io.arkeeper.core.history.Incident;
import io.arkeeper.core.history.PastContent;
import io.arkeeper.core.history.PastDifference;
import io.arkeeper.core.history.PastZnode;
import io.arkeeper.core.history.Position;
import io.arkeeper.core.history.ZnodeChange;
import io.arkeeper.core.history.ZnodeChanges;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The results of {@code history} for people. Paths, users and data are clients' texts, so each line is made printable. */
final class HistoryText {
    private static final int BYTES_IN_LINE = 16;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private HistoryText() {}

    static String of(PathHistory history, UndoText.FurtherEffects further) {
        ZnodeChanges read = history.read();
        List<String> lines = new ArrayList<>();
        if (read.changes().isEmpty()) {
            lines.add(
                    read.gaps().isEmpty()
                            ? "No changes of %s.".formatted(read.path())
                            : "No changes of %s in the parts that could be read.".formatted(read.path()));
        } else {
            lines.addAll(table(history).lines().toList());
            lines.add("");
        }
        lines.add("Read %s from %s to %s."
                .formatted(Plural.of(read.transactions(), "transaction"), read.from(), read.to()));
        read.gaps().forEach(gap -> lines.add(gap.sentence() + "."));
        omitted(history).ifPresent(lines::add);
        history.workloadLimit().ifPresent(lines::add);
        lines.addAll(UndoText.of(history, further));
        return printable(lines);
    }

    /** The row of an incident also stands for its deletions beyond the limit. */
    private static Optional<String> omitted(PathHistory history) {
        List<ZnodeChange> changes = history.read().changes();
        long omitted = history.read().omitted()
                - history.incidents().stream()
                        .mapToLong(entry -> entry.listed().omitted())
                        .sum();
        if (omitted == 0) {
            return Optional.empty();
        }
        return Optional.of("%s left out: raise --limit, or add --until %s%s."
                .formatted(
                        omitted + Plural.form(omitted, " older change is", " older changes are"),
                        Zxid.text(changes.getLast().at().zxid()),
                        history.incidentOf(changes.size() - 1)
                                .filter(entry -> entry.listed().omitted() > 0)
                                .map(entry -> " (%s for those before the deletion)"
                                        .formatted(Zxid.text(
                                                entry.listed().incident().undo().zxid())))
                                .orElse("")));
    }

    private static String table(PathHistory history) {
        TextTable table = new TextTable(List.of("TIME", "ZXID", "OPERATION", "PATH", "UNDO AT", "SESSION", "CLIENT"));
        for (int index = 0; index < history.entries().size(); index++) {
            Optional<PathHistory.IncidentEntry> incident = history.incidentOf(index);
            if (incident.isEmpty()) {
                table.row(row(history.entries().get(index)));
            } else if (incident.get().listed().changeIndexes().getFirst() == index) {
                table.row(row(incident.get()));
            }
        }
        history.incidents().stream()
                .filter(entry -> entry.listed().changeIndexes().isEmpty())
                .sorted(Comparator.comparing(
                        entry -> entry.listed().incident().last().time(), Comparator.reverseOrder()))
                .forEach(entry -> table.row(row(entry)));
        return table.toString();
    }

    private static List<String> row(PathHistory.Entry entry) {
        ZnodeChange change = entry.change();
        boolean byLeader = change.cause().equals(Optional.of(DeletionCause.CLEANUP));
        return row(
                change.at(),
                operation(change),
                change.path(),
                change.undo().map(undo -> Zxid.text(undo.zxid())).orElse("-"),
                byLeader ? "-" : change.author().sessionText(),
                byLeader ? "the leader" : client(entry.client()));
    }

    private static List<String> row(PathHistory.IncidentEntry entry) {
        Incident incident = entry.listed().incident();
        long below = incident.znodes() - (incident.isPathDeleted() ? 1 : 0);
        return row(
                incident.last(),
                below == 0
                        ? "delete"
                        : "delete (%s%s below)"
                                .formatted(incident.isPathDeleted() ? "with " : "", Plural.of(below, "znode")),
                incident.undo().path(),
                Zxid.text(incident.undo().zxid()),
                incident.sessions() == 1
                        ? incident.authors().getFirst().sessionText()
                        : Plural.of(incident.sessions(), "session"),
                entry.clients().stream().map(HistoryText::client).collect(Collectors.joining(", ")));
    }

    private static List<String> row(Position at, String... cells) {
        return Stream.concat(Stream.of(TIME.format(at.time()), Zxid.text(at.zxid())), Stream.of(cells))
                .map(Printable::of)
                .toList();
    }

    private static String client(Optional<Client> client) {
        return client.map(Client::text).orElse("not recorded");
    }

    private static String operation(ZnodeChange change) {
        Optional<String> detail = switch (change.operation()) {
            case CREATE -> change.mode().filter(mode -> !mode.equals("persistent"));
            case SET_DATA -> change.bytes().map(bytes -> Plural.of(bytes, "byte"));
            case SET_ACL -> change.acl();
            case DELETE -> change.cause().map(DeletionCause::text);
        };
        return change.operation() + detail.map(" (%s)"::formatted).orElse("");
    }

    static String of(PastContent content) {
        PastZnode znode = content.znode().orElseThrow();
        List<String> lines = new ArrayList<>(behind(content));
        lines.add("%s at %s: %s, %s, ACL %s"
                .formatted(
                        content.path(),
                        content.at(),
                        Plural.of(znode.data().length, "byte"),
                        znode.mode(),
                        znode.acl()));
        lines.addAll(
                isText(znode.data()) ? new String(znode.data(), UTF_8).lines().toList() : hex(znode.data()));
        return printable(lines);
    }

    static String of(PastDifference difference) {
        PastContent from = difference.from();
        PastContent to = difference.to();
        List<String> lines = new ArrayList<>(behind(to.behind().isPresent() ? to : from));
        if (difference.differences().isEmpty()) {
            lines.add("%s is the same at %s and at %s.".formatted(from.path(), from.at(), to.at()));
            return printable(lines);
        }
        difference.differences().forEach(entry -> lines.add("%-8s %s".formatted(entry.operation(), entry.path())));
        if (difference.omitted() > 0) {
            lines.add("and %s more; raise --limit".formatted(difference.omitted()));
        }
        lines.add("");
        lines.add("--- " + heading(from));
        lines.add("+++ " + heading(to));
        byte[] before = from.znode().map(PastZnode::data).orElse(new byte[0]);
        byte[] after = to.znode().map(PastZnode::data).orElse(new byte[0]);
        if (!Arrays.equals(before, after)) {
            lines.addAll(
                    isText(before) && isText(after)
                            ? LineDiff.of(lines(before), lines(after))
                            : LineDiff.of(hex(before), hex(after)));
        }
        return printable(lines);
    }

    private static List<String> behind(PastContent content) {
        return content.behind().map(gap -> "The backup is behind. " + gap.sentence() + ".").stream()
                .toList();
    }

    private static String heading(PastContent content) {
        return "%s at %s: %s"
                .formatted(
                        content.path(),
                        content.at(),
                        content.znode()
                                .map(znode -> "%s, ACL %s".formatted(znode.mode(), znode.acl()))
                                .orElse("did not exist"));
    }

    /** A last line end gives an empty line, so that texts which differ only there do not look the same. */
    private static List<String> lines(byte[] text) {
        return text.length == 0 ? List.of() : List.of(new String(text, UTF_8).split("\n", -1));
    }

    private static boolean isText(byte[] data) {
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(data))
                    .chars()
                    .noneMatch(each -> Character.isISOControl(each) && "\t\r\n".indexOf(each) < 0);
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    private static List<String> hex(byte[] data) {
        return IntStream.iterate(0, at -> at < data.length, at -> at + BYTES_IN_LINE)
                .mapToObj(at -> "%08x  %s"
                        .formatted(
                                at,
                                HexFormat.ofDelimiter(" ")
                                        .formatHex(data, at, Math.min(data.length, at + BYTES_IN_LINE))))
                .toList();
    }

    private static String printable(List<String> lines) {
        return lines.stream()
                .map(line -> Printable.of(line.replace("\t", "    ")) + System.lineSeparator())
                .collect(Collectors.joining());
    }
}
