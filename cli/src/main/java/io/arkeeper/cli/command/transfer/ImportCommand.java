package io.arkeeper.cli.command.transfer;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.OutputOption;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.command.YesOption;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.transfer.Transfer;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.transfer.Exported;
import io.arkeeper.core.transfer.ImportPlan;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "import",
        description = {
            "Write the znodes of a file of `export` into the ensemble.",
            "",
            "Checks the whole file, shows what it would create and change, and asks. Znodes that the file lacks stay. Runs in a member's pod as the superuser, and needs no backup.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:the ensemble holds the file's znodes, or a dry run found no obstacle",
            "2:nothing was changed: the file is no export file or too large, a limit or a znode is in the way, it was not confirmed, the target changed after the question, the members are older than 0.6.0, or options or a kubeconfig cannot be used",
            "4:no voter serves",
            "5:not running, or not installed",
            "8:the program could not run in the pod, or was killed",
            "11:the file is damaged; nothing was changed",
            "18:the import is incomplete; run it again to continue"
        })
public final class ImportCommand implements Callable<Integer> {
    private static final int LISTED = 50;
    private static final int LISTED_BY_DRY_RUN = 100_000;

    @Parameters(index = "0", paramLabel = "FILE", description = "The export file, or - for standard input.")
    Path file;

    @Parameters(
            index = "1",
            paramLabel = "NAME",
            arity = "0..1",
            defaultValue = ReleaseName.DEFAULT,
            description = "Name of the release (default: ${DEFAULT-VALUE}).")
    ReleaseName name;

    @Option(
            names = "--to",
            paramLabel = "PATH",
            description = "The path that the exported znode gets (default: the one that it had).")
    Optional<String> target = Optional.empty();

    @Option(names = "--dry-run", description = "Show the changes, but make none.")
    boolean dryRun;

    @Mixin
    YesOption yes = new YesOption();

    @Mixin
    TargetOptions where = new TargetOptions();

    @Mixin
    OutputOption output = new OutputOption();

    @Spec
    CommandSpec spec;

    private final CliContext cli;

    public ImportCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() throws IOException {
        if (!file.toString().equals("-")) {
            return importFrom(file);
        }
        if (!yes.isGiven && !dryRun) {
            throw new InvalidSetting(
                    "standard input has the file, so it cannot answer the question; add --yes or --dry-run");
        }
        Path copy = Files.createTempFile("arkeeper-import", null); // only its owner can read it
        copy.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(copy)) {
            byte[] part;
            do {
                part = cli.input().readNBytes(1 << 20);
                out.write(part);
            } while (part.length > 0 && Files.size(copy) <= Exported.MAX_FILE_BYTES);
        }
        return importFrom(copy);
    }

    private int importFrom(Path source) throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        Listener listener = cli.listener(output.isJson() ? spec.commandLine().getErr() : out, yes.isGiven);
        try (Ensemble ensemble = where.running(name, cli)) {
            Transfer transfer = new Transfer(ensemble, listener);
            ImportPlan plan = transfer.preview(source, target, dryRun ? LISTED_BY_DRY_RUN : LISTED);
            if (!(output.isJson() && (dryRun || yes.isGiven))) {
                show(plan, listener);
            }
            if (!plan.obstacles().isEmpty()) {
                output.print(out, plan::toMap, () -> "");
                List<String> sentences = new ArrayList<>(plan.obstacles());
                sentences.add("Nothing was changed.");
                throw new CommandFailure(ExitCode.BAD_INPUT, sentences);
            }
            if (dryRun) {
                output.print(out, plan::toMap, () -> "This was a dry run; nothing was changed.%n".formatted());
                return ExitCode.OK;
            }
            if (!plan.changesNothing()) {
                listener.require("This writes %s of %s%s."
                        .formatted(
                                Plural.of(plan.created() + plan.changed(), "znode"),
                                ensemble.name(),
                                ensemble.place().map(" in "::concat).orElse(" on this machine")));
                transfer.apply(source, target, plan.fingerprint());
            }
            output.print(
                    out,
                    () -> new FieldWriter().putAll(plan).put("applied", true).toMap(),
                    () -> (plan.changesNothing()
                                    ? "There is no difference.%n"
                                    : "Imported, and compared with the file.%n")
                            .formatted());
            return ExitCode.OK;
        }
    }

    private static void show(ImportPlan plan, Listener listener) {
        listener.note("The file has %s of %s, exported at %s."
                .formatted(Plural.of(plan.znodes(), "znode"), plan.source(), plan.exportedAt()));
        plan.changes().forEach(change -> listener.note("  " + change.sentence()));
        if (plan.omitted() > 0) {
            listener.note("  and %s more; --dry-run lists up to %s".formatted(plan.omitted(), LISTED_BY_DRY_RUN));
        }
        plan.keptPaths()
                .forEach(path -> listener.note("  leave the subtree %s alone, which the file lacks".formatted(path)));
        listener.note("%s: %s to create, %s to change, %s unchanged, %s left alone."
                .formatted(
                        plan.target(),
                        plan.created(),
                        plan.changed(),
                        plan.unchanged(),
                        Plural.of(plan.kept(), "subtree")));
        plan.warnings().forEach(warning -> listener.note("warning: " + warning));
    }
}
