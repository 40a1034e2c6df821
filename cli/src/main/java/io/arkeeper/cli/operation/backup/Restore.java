package io.arkeeper.cli.operation.backup;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.PathDifferences;
import io.arkeeper.core.backup.ProgramResults.PathRestored;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.PresentData;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Restores a moment of a backup: all data, or one path. Both replay the backup first, show the result, and ask. */
public final class Restore {
    private final Choices choices;
    private final Listener listener;
    private final BackupMembers members;
    private final PresentData present;
    private final MemberReport reader;
    private final BackupTasks tasks;

    /**
     * What the user asks for.
     *
     * @param timeline the only one in which the moment is looked for
     * @param acceptLoss whether transactions that are in no backup may be given up
     * @param acceptDigestMismatch whether data may be restored that lack the digest which the leader logged
     */
    public record Choices(
            BackupSource source,
            Moment moment,
            Optional<Integer> timeline,
            boolean acceptLoss,
            boolean acceptDigestMismatch,
            boolean dryRun) {}

    /** Reads what the ensemble holds now, and gives the leader time to archive it. */
    public Restore(Ensemble ensemble, Choices choices, Listener listener) throws InterruptedException {
        this.choices = choices;
        this.listener = listener;
        this.members = new BackupMembers(ensemble);
        OldMembers.refuse(members.reports());
        this.present = new PresentReader(members).read();
        this.reader = members.reader();
        this.tasks = BackupTasks.in(members, reader, choices.source(), listener);
    }

    /** @param timeout for the members to serve again */
    public RestoreResult all(Duration timeout) throws IOException, InterruptedException {
        FullRestore full = new FullRestore(members, reader, tasks, listener);
        full.requirePossible();
        LossGuard guard = guard();
        return choices.dryRun() ? full.rehearse(request(), guard) : full.run(request(), guard, timeout);
    }

    /** @param differences hears of them before the question */
    public RestoreResult.OfPath path(String znode, Consumer<PathDifferences> differences) throws IOException {

        if (!reader.ready()) {
            throw new CommandFailure(
                    ExitCode.NO_QUORUM,
                    "no member serves, and --path writes like a client; fix that first, or restore without --path");
        }
        FieldWriter request = request()
                .put("path", znode)
                .put("user", members.client().user())
                .putAll(tasks.limits());
        return new RestoreResult.OfPath(tasks.run("path", request.toMap(), differences)
                .as(PathRestored.class)
                .changes());
    }

    private FieldWriter request() {
        return new FieldWriter()
                .put("at", choices.moment().toString())
                .put("timeline", choices.timeline())
                .put("dryRun", choices.dryRun())
                .put("acceptLoss", choices.acceptLoss())
                .put("acceptDigestMismatch", choices.acceptDigestMismatch())
                .put("present", present.toMap());
    }

    private LossGuard guard() throws IOException {
        long ownZnodes = members.programContext(reader).number("ownZnodes").orElse(0L);
        return new LossGuard(members, present, ownZnodes, choices.acceptLoss() || choices.dryRun(), listener);
    }
}
