package io.arkeeper.member.backup.program;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Catalog;
import io.arkeeper.member.backup.archive.Replay;
import io.arkeeper.member.client.SuperuserShell;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** {@code restore --path}: shows the differences, asks, and writes them as the superuser. */
record PathTask(Archive archive, Dialogue dialogue) {

    private static final int SHOWN = 50;

    Map<String, Object> run(ProgramRequest request) throws IOException, InterruptedException {
        String path = request.required("path");
        Catalog catalog = request.catalog(archive);
        Replay replay = request.replay(catalog, dialogue);
        UnsavedData unsaved = UnsavedData.of(request, catalog, dialogue);
        dialogue.say(replay.sentence());
        if (replay.tree().znode(path).isEmpty()) {
            throw new InvalidSetting(
                    "%s did not exist at %s, or was ephemeral; check the path, or choose an earlier moment with --at"
                            .formatted(path, replay.reached()));
        }
        try (ZooKeeper live = SuperuserShell.session(
                request.required("user"),
                request.required("pod"),
                request.required("client"),
                request.required("control"))) {
            List<PathChange> changes = PathComparison.changes(replay.tree(), live, path);
            boolean dryRun = request.isTrue("dryRun");
            show(changes, dryRun ? changes.size() : SHOWN);
            unsaved.requireAccepted(
                    changes.stream()
                            .filter(change ->
                                    change.kind() == PathChange.Kind.DELETE || change.kind() == PathChange.Kind.DATA)
                            .map(PathChange::path)
                            .toList(),
                    live);
            if (!dryRun && !changes.isEmpty()) {
                String consequence = "%s gets its state of %s.".formatted(path, replay.reached());
                if (dialogue.ask(ProgramLine.Kind.CONFIRM, consequence).isEmpty()) {
                    throw new InvalidSetting("not confirmed, nothing was changed");
                }
                write(new PathWriter(replay.tree(), live), changes);
            }
            return Map.of("changes", changes.size());
        } catch (KeeperException e) {
            throw new IOException(
                    "the ensemble cannot be read (%s), nothing was changed; run the command again"
                            .formatted(e.getMessage()),
                    e);
        }
    }

    private void write(PathWriter writer, List<PathChange> changes) throws IOException, InterruptedException {
        Map<PathChange, KeeperException.Code> refused = writer.write(changes);
        if (!refused.isEmpty()) {
            show(
                    refused.entrySet().stream()
                            .map(each -> "cannot %s: %s".formatted(each.getKey(), each.getValue()))
                            .toList(),
                    SHOWN);
            throw new IOException(
                    ("%d of %d changes were not made; a znode that a client changed meanwhile keeps that change."
                                    + " Run the command again to see what still differs")
                            .formatted(refused.size(), changes.size()));
        }
    }

    private void show(List<?> lines, int most) {
        lines.stream().limit(most).forEach(line -> dialogue.say("  " + line));
        if (lines.size() > most) {
            dialogue.say("  and %d more; --dry-run lists all differences".formatted(lines.size() - most));
        }
    }
}
