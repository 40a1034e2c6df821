package io.arkeeper.cli.backup;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.command.OutputFormat;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetKind;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.local.release.Tree;
import io.arkeeper.cli.terminal.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "list",
        description = {
            "Show which moments can be restored.",
            "",
            "Each row is a period without a gap. Times are in UTC.",
            "",
            TargetKind.RULE
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:listed",
            "1:a bug of Arkeeper's",
            "2:there is no backup, or options or a kubeconfig cannot be used",
            "4:no voter answers",
            "5:not running, or not installed",
            "8:the program that reads backups could not run in the pod, or was killed",
            "14:the cluster cannot be reached, or fails",
            "15:the cluster denies it: credentials, or a right that is named",
            "18:the backup's target or key cannot be used"
        })
final class BackupListCommand extends ReleaseCommand {
    @Mixin
    SourceOptions source = new SourceOptions();

    @Mixin
    TargetOptions where = new TargetOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    OutputFormat format;

    BackupListCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        Map<String, Object> request = source.request("list").toMap();
        Tree list = new BackupReader(cli, name, where, out).run(request);
        out.println(
                switch (format) {
                    case json -> JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).asString(list.asMap());
                    case table -> table(list);
                });
        return ExitCode.OK;
    }

    private static String table(Tree list) {
        TextTable table = new TextTable(List.of("TIMELINE", "FROM", "TO", "FROM ZXID", "TO ZXID", "FOLLOWED BY"));
        for (Tree range : list.trees("ranges")) {
            table.row(Stream.of("timeline", "from", "to", "fromZxid", "toZxid", "followedBy")
                    .map(range::requiredText)
                    .toList());
        }
        String verified = list.child("verification")
                .map(last -> "%s its verification at %s"
                        .formatted(last.isTrue("passed") ? "passed" : "FAILED", last.requiredText("at")))
                .orElse("has not been verified yet");
        return "%s%n%s %s.".formatted(table, list.requiredText("target"), verified);
    }
}
