package io.arkeeper.cli.command.transfer;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.OutputOption;
import io.arkeeper.cli.command.PathAndName;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.transfer.Transfer;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.core.DataSize;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.transfer.Exported;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "export",
        description = {
            "Save a znode and those below it in one file, for `import`.",
            "",
            "The file has their data, ACLs, kinds and sequence counters at one zxid, and is created with mode 0600. Ephemeral nodes, quotas and /zookeeper are left out. Runs in a member's pod as the superuser, and needs no backup.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:exported",
            "2:the path does not exist or holds too much, the file exists, the members are older than 0.6.0, or options or a kubeconfig cannot be used",
            "4:no voter serves",
            "5:not running, or not installed",
            "7:the file cannot be written",
            "8:the program could not run in the pod, or was killed",
            "18:the subtree could not be read"
        })
public final class ExportCommand implements Callable<Integer> {
    @Mixin
    PathAndName given = new PathAndName();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "A new file, or - for standard output (default: NAME-PATH.jsonl.gz).")
    Optional<Path> file = Optional.empty();

    @Option(
            names = "--allow-changes",
            description = "Has no effect: an export has the state of one zxid, also while clients change the subtree.")
    boolean allowChanges;

    @Option(
            names = "--member",
            paramLabel = "POD",
            description =
                    "The pod whose data are exported, or its ordinal (default: a voter that serves). Use it to compare members whose data differ.")
    Optional<String> member = Optional.empty();

    @Mixin
    TargetOptions where = new TargetOptions();

    @Mixin
    OutputOption output = new OutputOption();

    @Spec
    CommandSpec spec;

    private final CliContext cli;

    public ExportCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() throws IOException {
        String path = given.path("export");
        ReleaseName name = given.name();
        Path to = file.orElseGet(() -> Path.of("%.100s.jsonl.gz"
                .formatted((name.text() + path).replaceAll("[^\\w.]+", "-").replaceFirst("-$", ""))));
        boolean isPiped = to.toString().equals("-");
        if (isPiped && cli.isTerminal()) {
            throw new InvalidSetting(
                    "an export file is compressed; redirect standard output, or name a file with --file");
        }
        PrintWriter err = spec.commandLine().getErr();
        // The JSON of a piped export is alone on standard error, and has the warnings.
        PrintWriter notes = isPiped && output.isJson() ? new PrintWriter(Writer.nullWriter()) : err;
        try (Ensemble ensemble = where.running(name, cli)) {
            Transfer transfer = new Transfer(ensemble, cli.listener(notes, false), member);
            Exported result = isPiped
                    ? transfer.export(path, new FileOutputStream(FileDescriptor.out)) // System.out hides failures
                    : transfer.export(path, to);
            result.warnings().forEach(warning -> notes.println("warning: " + warning));
            output.print(
                    isPiped ? err : spec.commandLine().getOut(),
                    () -> new FieldWriter()
                            .put("file", to.toString())
                            .putAll(result)
                            .toMap(),
                    () -> "Exported %s of %s to %s (%s)%s, and left out %s.%n"
                            .formatted(
                                    Plural.of(result.znodes(), "znode"),
                                    result.path(),
                                    isPiped ? "standard output" : to,
                                    new DataSize(result.bytes()),
                                    result.zxid()
                                            .map(zxid -> " as of zxid " + zxid)
                                            .orElse(""),
                                    Plural.of(result.ephemerals(), "ephemeral node")));
            return ExitCode.OK;
        }
    }
}
