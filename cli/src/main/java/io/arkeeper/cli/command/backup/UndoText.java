package io.arkeeper.cli.command.backup;

import io.arkeeper.cli.operation.history.PathHistory;
import io.arkeeper.cli.operation.history.PathHistory.IncidentEntry;
import io.arkeeper.cli.operation.top.Client;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.cli.text.ShellWord;
import io.arkeeper.core.Printable;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.history.Incident;
import io.arkeeper.core.history.RestorePoint;
import io.arkeeper.core.history.UndoEffect;
import io.arkeeper.core.history.UndoEffect.Kind;
import io.arkeeper.core.history.UndoOffer;
import io.arkeeper.core.history.ZnodeChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The commands that {@code history} offers, and what they do. */
final class UndoText {
    private static final int MAX_NAMED = 5;
    private static final Duration MAX_AFTERMATH = Duration.ofHours(1); // then a write is no reaction to the deletion

    /** See {@link io.arkeeper.cli.operation.history.History#furtherEffects}. */
    interface FurtherEffects {
        UndoOffer of(RestorePoint undo, long last);
    }

    private final PathHistory history;
    private final FurtherEffects further;
    private final List<String> lines = new ArrayList<>();

    private UndoText(PathHistory history, FurtherEffects further) {
        this.history = history;
        this.further = further;
    }

    static List<String> of(PathHistory history, FurtherEffects further) {
        UndoText text = new UndoText(history, further);
        text.write();
        return text.lines;
    }

    private void write() {
        Optional<IncidentEntry> offered = history.incidents().stream()
                .filter(entry -> entry.listed().offer().isPresent())
                .findFirst();
        offered.ifPresent(this::offer);
        IntStream.range(0, history.entries().size())
                .filter(index -> history.entries().get(index).undo().isPresent())
                .limit(1)
                .filter(index -> offered.isEmpty() || isSeparate(index, offered.get()))
                .forEach(this::newest);
    }

    private boolean isSeparate(int index, IncidentEntry offered) {
        ZnodeChange change = history.entries().get(index).change();
        Incident incident = offered.listed().incident();
        return !offered.listed().changeIndexes().contains(index)
                && !change.at().time().isBefore(incident.last().time())
                && (!incident.undo().includes(change.path())
                        || change.at().time().isAfter(incident.last().time().plus(MAX_AFTERMATH)));
    }

    private void offer(IncidentEntry entry) {
        Incident incident = entry.listed().incident();
        UndoOffer offer = entry.listed().offer().orElseThrow();
        lines.add("");
        lines.add("%s deleted %s, %s.".formatted(clients(entry), znodes(incident), time(incident)));
        lines.add("The command below gives %s its state of %s, just before that."
                .formatted(incident.undo().path(), Zxid.text(incident.undo().zxid())));
        offer.effects().forEach(effect -> lines.add("- " + sentence(effect)));
        if (offer.comparedWith().isEmpty()) {
            lines.add(
                    "- What it brings back and takes back could not be read from the backup. It lists that, and asks.");
        } else if (!offer.has(Kind.REMOVED) && !offer.has(Kind.REVERTED)) {
            lines.add("- It takes back no later change.");
        }
        if (!history.read().gaps().isEmpty()) {
            lines.add("- It also takes back the changes there that are not known.");
        }
        if (incident.mayBeginEarlier()) {
            lines.add("- It leaves out any deletions before that moment: the backup's log begins shortly before it.");
        }
        otherDeletions(offer);
        command("To undo the deletion, run:", entry.undo());
        entry.undoPart()
                .ifPresent(part -> command(
                        "To bring back only %s, run:".formatted(history.read().path()), part));
    }

    private static String sentence(UndoEffect effect) {
        String znodes = Plural.of(effect.znodes(), "znode");
        String text = switch (effect.kind()) {
            case RESTORED -> "It brings back " + znodes;
            case REMOVED -> "It takes back later creations, and deletes " + znodes;
            case REVERTED -> "It takes back later changes of the data, ACL or mode of " + znodes;
            case INTERIM ->
                "It leaves out what was written during the deletion, which `history --at` shows, to " + znodes;
            case EPHEMERAL ->
                "It leaves out %s, which only clients can create again"
                        .formatted(Plural.of(effect.znodes(), "ephemeral node"));
            case BLOCKED -> "It leaves out %s, until the ephemeral nodes in their place are gone".formatted(znodes);
            case KEPT -> "It keeps later ephemeral nodes and their parents, " + znodes;
        };
        List<String> named = effect.paths().stream().limit(MAX_NAMED).toList();
        long more = effect.znodes() - named.size();
        return "%s: %s%s".formatted(text, String.join(", ", named), more == 0 ? "" : " and %d more".formatted(more));
    }

    private void otherDeletions(UndoOffer offer) {
        List<Incident> others = offer.otherDeletions();
        if (others.isEmpty()) {
            return;
        }
        lines.add("- It leaves out %s. To undo one, run it with these options:"
                .formatted(Plural.of(offer.otherDeletionCount(), "other deletion")));
        others.stream().limit(Math.min(MAX_NAMED, others.size()) - 1L).forEach(this::otherDeletion);
        if (offer.otherDeletionCount() > MAX_NAMED) {
            lines.add("    %d more, which a moment before them brings back too"
                    .formatted(offer.otherDeletionCount() - MAX_NAMED));
        }
        otherDeletion(others.getLast());
    }

    private void otherDeletion(Incident other) {
        RestorePoint point = other.undo();
        lines.add("    %s, %s: %s"
                .formatted(
                        znodes(other),
                        time(other),
                        Printable.of(point.path()).equals(point.path())
                                ? "--path %s --at %s%s"
                                        .formatted(
                                                ShellWord.of(point.path()),
                                                Zxid.text(point.zxid()),
                                                history.read().timelines() > 1 ? " --timeline " + point.timeline() : "")
                                : "the path has invisible characters, so take it from -o json"));
    }

    private void newest(int index) {
        PathHistory.Entry entry = history.entries().get(index);
        ZnodeChange change = entry.change();
        Optional<IncidentEntry> incident = history.incidentOf(index);
        if (incident.isPresent()) {
            Incident deletion = incident.get().listed().incident();
            furtherEffects(deletion.undo(), deletion.last().zxid());
            command(
                    "To undo the deletion of %s and all later changes there, run:".formatted(znodes(deletion)),
                    incident.get().undo());
            return;
        }
        furtherEffects(change.restorePoint().orElseThrow(), change.at().zxid());
        long below = change.undo().orElseThrow().deletedBelow();
        command(
                "To undo the change %s of %s%s and all later changes there, run:"
                        .formatted(
                                Zxid.text(change.at().zxid()),
                                change.path(),
                                below == 0
                                        ? ""
                                        : ", the deletion of %s below it,".formatted(Plural.of(below, "znode"))),
                entry.undo().orElseThrow());
    }

    private void furtherEffects(RestorePoint undo, long last) {
        UndoOffer offer = further.of(undo, last);
        lines.add("");
        lines.add("The command below gives %s and all below it their state of %s."
                .formatted(undo.path(), Zxid.text(undo.zxid())));
        offer.effects().forEach(effect -> lines.add("- " + sentence(effect)));
        if (offer.comparedWith().isEmpty()) {
            lines.add("- It takes back all later changes there, and deletes later znodes. It lists them, and asks.");
        } else if (offer.effects().isEmpty()) {
            lines.add("- It takes back no later change.");
        }
    }

    private void command(String purpose, String command) {
        lines.add(purpose);
        lines.add(
                Printable.of(command).equals(command)
                        ? "  " + command
                        : "  the path has invisible characters, so take the command from -o json");
    }

    private static String znodes(Incident incident) {
        String path = incident.undo().path();
        if (!incident.isPathDeleted()) {
            return "%s below %s".formatted(Plural.of(incident.znodes(), "znode"), path);
        }
        return incident.znodes() == 1
                ? path
                : "%s and %s below it".formatted(path, Plural.of(incident.znodes() - 1, "znode"));
    }

    private static String time(Incident incident) {
        return incident.first().time().equals(incident.last().time())
                ? "at " + incident.first().time()
                : "from %s to %s"
                        .formatted(incident.first().time(), incident.last().time());
    }

    private static String clients(IncidentEntry entry) {
        long sessions = entry.listed().incident().sessions();
        return entry.clients().stream()
                        .map(client -> client.map(Client::text).orElse("A client that is not recorded"))
                        .collect(Collectors.joining(", "))
                + (sessions == 1 ? "" : " (%d sessions)".formatted(sessions));
    }
}
