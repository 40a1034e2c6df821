package io.arkeeper.cli.operation.history;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.operation.backup.BackupTasks;
import io.arkeeper.cli.operation.backup.ZnodePath;
import io.arkeeper.cli.operation.top.Client;
import io.arkeeper.cli.operation.top.Workloads;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.MomentParser;
import io.arkeeper.core.history.ListedIncident;
import io.arkeeper.core.history.PastContent;
import io.arkeeper.core.history.PastDifference;
import io.arkeeper.core.history.RestorePoint;
import io.arkeeper.core.history.UndoOffer;
import io.arkeeper.core.history.ZnodeChange;
import io.arkeeper.core.history.ZnodeChanges;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ActivityApi.Caller;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the past of a path from a backup. A moment is any text that {@code restore --at} takes. Several threads may use
 * it; each call starts a program of its own.
 *
 * @param timeline the only one that is read
 */
public record History(BackupTasks tasks, UndoCommand undo, Optional<Integer> timeline) {
    public static final int HIGHEST_LIMIT = 10_000;

    /** After a recovery, two timelines can have the same zxid. */
    public History inTimeline(int number) {
        return new History(tasks, undo, Optional.of(number));
    }

    /**
     * @param from changes after this moment; empty for the beginning of the backup
     * @param limit how many of the newest
     */
    public PathHistory changes(String path, boolean subtree, Optional<String> from, Optional<String> to, int limit)
            throws IOException, InterruptedException {
        ZnodeChanges read = run(
                        "changes",
                        request(path, subtree, limit)
                                .put(
                                        "since",
                                        from.map(typed ->
                                                moment("--since", typed).toString()))
                                .put(
                                        "until",
                                        to.map(typed -> moment("--until", typed))
                                                .filter(moment -> !(moment instanceof Moment.Latest))
                                                .map(Moment::toString)))
                .as(ZnodeChanges.class);
        List<ListedIncident> incidents = read.incidents().orElse(List.of());
        Optional<Workloads> workloads = tasks.ensemble()
                .filter(_ -> Stream.concat(
                                read.changes().stream().map(ZnodeChange::author),
                                incidents.stream().flatMap(listed -> listed.incident().authors().stream()))
                        .anyMatch(author -> author.client().isPresent()))
                .map(Workloads::new);
        return new PathHistory(
                read,
                read.changes().stream()
                        .map(change -> new PathHistory.Entry(
                                change,
                                client(change.author(), workloads),
                                change.restorePoint().map(point -> undo.of(point, read.timelines() > 1))))
                        .toList(),
                incidents.stream().map(listed -> entry(listed, read, workloads)).toList(),
                workloads.flatMap(Workloads::limit));
    }

    private PathHistory.IncidentEntry entry(ListedIncident listed, ZnodeChanges read, Optional<Workloads> workloads) {
        RestorePoint whole = listed.incident().undo();
        RestorePoint part = listed.changeIndexes().stream()
                .map(read.changes()::get)
                .filter(change -> change.path().equals(read.path()))
                .flatMap(change -> change.restorePoint().stream())
                .findFirst()
                .orElse(new RestorePoint(read.path(), whole.timeline(), whole.zxid()));
        return new PathHistory.IncidentEntry(
                listed,
                listed.incident().authors().stream()
                        .map(author -> client(author, workloads))
                        .toList(),
                undo.of(whole, read.timelines() > 1),
                Optional.of(undo.of(part, read.timelines() > 1)).filter(_ -> !part.includes(whole.path())));
    }

    private static Optional<Client> client(ZnodeChange.Author author, Optional<Workloads> workloads) {
        return author.client()
                .map(recorded -> new Caller(recorded.address(), recorded.logins(), recorded.application()))
                .map(caller -> workloads
                        .map(known -> known.client(caller, author.seen()))
                        .orElseGet(() -> Client.of(caller)));
    }

    /**
     * What the undo of a change does besides undoing it. Nothing was compared if a
     * part of the backup cannot be read.
     *
     * @param last the zxid with which the change is complete
     */
    public UndoOffer furtherEffects(RestorePoint undo, long last, int limit) {
        try {
            FieldWriter request =
                    request(undo.path(), true, limit).put("undo", undo.toMap()).put("last", last);
            return tasks.run("effects", request.toMap()).as(UndoOffer.class);
        } catch (CommandFailure | IOException e) {
            return new UndoOffer(Optional.empty(), List.of(), List.of(), 0);
        }
    }

    public PastContent content(String path, String at) throws IOException, InterruptedException {
        return run(
                        "content",
                        request(path, false, 1).put("at", moment("--at", at).toString()))
                .as(PastContent.class);
    }

    /** Of one znode. */
    public PastDifference difference(String path, String from, String to) throws IOException, InterruptedException {
        return difference(path, false, from, to, HIGHEST_LIMIT);
    }

    public PastDifference difference(String path, boolean subtree, String from, String to, int limit)
            throws IOException, InterruptedException {
        return run(
                        "difference",
                        request(path, subtree, limit)
                                .put("since", moment("--since", from).toString())
                                .put("until", moment("--until", to).toString()))
                .as(PastDifference.class);
    }

    private FieldWriter request(String path, boolean subtree, int limit) {
        if (limit < 1 || limit > HIGHEST_LIMIT) {
            throw new InvalidSetting("--limit", limit, "1 to " + HIGHEST_LIMIT, "list older changes with --until");
        }
        return new FieldWriter()
                .put("path", ZnodePath.of("the path", path))
                .put("subtree", subtree)
                .put("limit", limit)
                .put("timeline", timeline);
    }

    private Tree run(String task, FieldWriter request) throws IOException, InterruptedException {
        return tasks.run(task, request.put("present", tasks.present()).toMap());
    }

    private static Moment moment(String option, String typed) {
        try {
            return new MomentParser(Instant.now(), ZoneId.systemDefault()).parse(typed);
        } catch (InvalidSetting e) {
            throw e.about("--at", option);
        }
    }
}
