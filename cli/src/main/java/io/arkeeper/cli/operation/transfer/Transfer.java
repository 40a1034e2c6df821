package io.arkeeper.cli.operation.transfer;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.backup.BackupSource;
import io.arkeeper.cli.operation.backup.BackupTasks;
import io.arkeeper.cli.operation.backup.ZnodePath;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.transfer.Exported;
import io.arkeeper.core.transfer.ImportPlan;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * Exports a subtree into one file, and imports such a file. A program in a voter's pod does both as the superuser, and
 * needs no backup. Each refusal is a {@link CommandFailure}, except that of a typed path, see {@link ZnodePath}.
 *
 * @param listener is never asked
 * @param member the pod that runs the program, or its ordinal; otherwise a voter that serves
 */
public record Transfer(Ensemble ensemble, Listener listener, Optional<String> member) {

    public Transfer(Ensemble ensemble, Listener listener) {
        this(ensemble, listener, Optional.empty());
    }

    /** Writes a new file that only its owner can read. The file appears when it is complete. */
    public Exported export(String path, Path file) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "%s exists, and an export overwrites nothing; choose another --file".formatted(file));
        }
        try {
            Path partial = Files.createTempFile(file.toAbsolutePath().getParent(), ".export", ".partial");
            partial.toFile().deleteOnExit(); // also after Ctrl-C
            try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                Exported exported = export(path, Channels.newOutputStream(channel));
                channel.force(true);
                Files.move(partial, file);
                return exported;
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.CANNOT_RUN_HERE, "%s cannot be written (%s); choose another --file".formatted(file, e));
        }
    }

    /** The stream stays open. After a failure it may have got a part of the file, which no import accepts. */
    public Exported export(String path, OutputStream out) throws IOException {
        FieldWriter request = request(Optional.of(ZnodePath.of("PATH", path)));
        ReceivedFile file = new ReceivedFile(out);
        BackupTasks tasks = tasks();
        Exported exported = tasks.runWith(
                        file, "export", request.putAll(tasks.limits()).toMap())
                .as(Exported.class);
        file.requireAll(exported);
        return exported;
    }

    /**
     * Checks the whole file, compares it with the ensemble, and changes nothing.
     *
     * @param target empty for the path that was exported
     * @param listed how many changes and kept paths the result names at most
     */
    public ImportPlan preview(Path file, Optional<String> target, int listed) throws IOException {
        return compare(file, target, new FieldWriter().put("listed", listed));
    }

    /**
     * Makes the changes of a preview, and proves the result. It refuses if there are obstacles, or other changes by now.
     *
     * @return the counts of what was done, without lists of paths
     */
    public ImportPlan apply(Path file, Optional<String> target, String fingerprint) throws IOException {
        return compare(file, target, new FieldWriter().put("fingerprint", fingerprint));
    }

    private ImportPlan compare(Path file, Optional<String> target, FieldWriter more) throws IOException {
        FieldWriter request =
                request(target.map(typed -> ZnodePath.of("--to", typed))).putAll(more);
        SentFile sent = SentFile.of(file);
        BackupTasks tasks = tasks();
        request.putAll(tasks.limits());
        return tasks.runWith(sent, "import", request.toMap()).as(ImportPlan.class);
    }

    private FieldWriter request(Optional<String> path) {
        return new FieldWriter().put("path", path).put("user", ensemble.user());
    }

    private BackupTasks tasks() {
        BackupSource none = new BackupSource(Optional.empty(), Optional.empty(), List.of());
        EnsembleState now = ensemble.state();
        OldMembers.refuse(now.members().values());
        BackupTasks tasks = member.map(_ -> now.ready(member, ensemble.name()).name())
                .map(pod -> BackupTasks.in(ensemble, pod, none, listener))
                .orElseGet(() -> BackupTasks.in(ensemble, none, listener));
        if (!tasks.reader().orElseThrow().participates()) {
            throw new CommandFailure(ExitCode.NO_QUORUM, "no voter serves; `status` says why");
        }
        return tasks;
    }
}
