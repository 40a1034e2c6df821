package io.arkeeper.cli.command.backup;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.OutputOption;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.backup.BackupSource;
import io.arkeeper.cli.text.TextTable;
import io.arkeeper.core.backup.BackupList;
import io.arkeeper.core.database.Zxid;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "list",
        description = {
            "Show which points in time can be restored.",
            "",
            "Each row is a period without a gap. Times are in UTC.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:listed",
            "2:there is no backup, or options or a kubeconfig cannot be used",
            "4:no voter answers",
            "5:not running, or not installed",
            "8:the program that reads backups could not run in the pod, or was killed",
            "18:the backup's target or key cannot be used"
        })
final class BackupListCommand extends ReleaseCommand {
    @Mixin
    SourceOptions source = new SourceOptions();

    @Mixin
    TargetOptions where = new TargetOptions();

    @Mixin
    OutputOption output = new OutputOption();

    @Option(
            names = "--all",
            description = "Look for missing files in the whole backup, not only in about its newest week.")
    boolean all;

    BackupListCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter err = spec.commandLine().getErr();
        BackupSource chosen = source.source();
        BackupList list = new BackupReader(cli, name, where, chosen)
                .read(cli.listener(output.isJson() ? err : out(), false), tasks -> {
                    BackupList read = tasks.list(all);
                    tasks.warnings().forEach(err::println);
                    return read;
                });
        output.print(out(), list::toMap, () -> "%s%n%s%n".formatted(table(list), remarks(list, chosen.isOwnTarget())));
        return ExitCode.OK;
    }

    private static String table(BackupList list) {
        TextTable table = new TextTable(List.of("TIMELINE", "FROM", "TO", "FROM ZXID", "TO ZXID", "FOLLOWED BY"));
        for (BackupList.Period period : list.periods()) {
            table.row(Stream.of(
                            period.timeline(),
                            period.from(),
                            period.to(),
                            Zxid.text(period.fromZxid()),
                            Zxid.text(period.toZxid()),
                            period.followedBy())
                    .map(Object::toString)
                    .toList());
        }
        return table.toString();
    }

    /** A copy holds the verifications of its original. */
    private static String remarks(BackupList list, boolean isOwnTarget) {
        List<String> lines = new ArrayList<>();
        list.fileCheck()
                .ifPresent(check -> check.missing()
                        .forEach(what -> lines.add("%s lacks files: %s.".formatted(list.target(), what))));
        if (lines.isEmpty()) {
            lines.add(list.verification()
                    .map(last -> (isOwnTarget
                                    ? "%s %s its verification at %s."
                                    : "%s is a backup whose original %s a verification at %s; `backup verify --from` checks these files.")
                            .formatted(list.target(), last.passed() ? "passed" : "FAILED", last.at()))
                    .orElse(list.target() + " has not been verified yet."));
        }
        if (list.fileCheck().filter(check -> !check.checkedAll()).isPresent()) {
            lines.add("Only the newest files were looked for; --all looks for all.");
        }
        return String.join(System.lineSeparator(), lines);
    }
}
