package io.arkeeper.cli.command.repair;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.command.YesOption;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.repair.Recovery;
import io.arkeeper.cli.text.TextTable;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.recovery.DiskReport;
import io.arkeeper.core.recovery.DiskReport.Empty;
import io.arkeeper.core.recovery.DiskReport.Holds;
import io.arkeeper.core.recovery.DiskReport.Silent;
import io.arkeeper.core.recovery.DiskSummary;
import io.arkeeper.core.recovery.OperatorChoices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "recover",
        description = {
            "Form an ensemble again whose majority of volumes is lost or damaged, from the best volume that is left.",
            "",
            "Shows what each volume holds, and asks. The chosen volume is copied first; the data of the others is moved"
                    + " aside. Where room is short, old snapshots and logs that no start needs are deleted."
                    + " Refused while a member serves or a quorum is still possible, and if another"
                    + " volume holds newer data. After an interruption, run the same command again to continue.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:all members serve again",
            "2:it is refused, was not confirmed, or options or a kubeconfig cannot be used",
            "4:no volume that is left can be used",
            "5:not running, or not installed",
            "10:not all members served in time"
        })
public final class RecoverCommand extends ReleaseCommand {

    @Option(
            names = "--from",
            paramLabel = "POD",
            description = "Use this pod's volume (default: the one an election would prefer).")
    Optional<String> from = Optional.empty();

    @Option(
            names = "--accept-loss",
            description =
                    "Accept the loss of transactions that only another volume or a silent member has, or that follow damage on this"
                            + " one.")
    boolean acceptLoss;

    @Option(
            names = "--lost",
            paramLabel = "POD",
            description = "This pod does not answer because its volume is permanently lost; it must never return with"
                    + " its old data. Can be repeated.")
    List<String> lost = new ArrayList<>();

    @Option(
            names = "--skip-transaction",
            paramLabel = "ZXID",
            description = "Give up this transaction, which keeps the members from starting; their message names it.")
    Optional<String> skip = Optional.empty();

    @Mixin
    YesOption yes = new YesOption();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "How long to wait for each step (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds;

    @Mixin
    TargetOptions where = new TargetOptions();

    public RecoverCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws InterruptedException {
        Optional<Long> skipped = skip.map(RecoverCommand::zxid);
        try (Ensemble ensemble = where.running(name, cli)) {
            Listener listener = listener(yes.isGiven);
            Recovery recovery = new Recovery(ensemble, Duration.ofSeconds(timeoutSeconds), listener);
            SortedMap<String, DiskReport> found = recovery.readVolumes();
            out().print(table(found));
            out().flush();
            recovery.run(found, new OperatorChoices(from, acceptLoss, Set.copyOf(lost)), skipped);
            return ExitCode.OK;
        }
    }

    private static long zxid(String typed) {
        try {
            return Long.parseLong(typed.strip().replaceFirst("^0[xX]", ""), 16);
        } catch (NumberFormatException e) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "--skip-transaction is '%s', expected a zxid such as 0x100000003; 'arkeeper status' names it"
                            .formatted(typed));
        }
    }

    private static String table(SortedMap<String, DiskReport> found) {
        TextTable table = new TextTable(List.of("MEMBER", "DISK", "EPOCH", "GOOD UP TO", "OF"));
        found.forEach((pod, report) -> table.row(row(pod, report)));
        return table.toString();
    }

    private static List<String> row(String pod, DiskReport report) {
        return switch (report) {
            case Silent silent -> List.of(pod, "unknown: " + silent.reason(), "", "", "");
            case Empty empty -> List.of(pod, "empty", "", "", "");
            case Holds holds -> holds.serving() ? List.of(pod, "serves", "", "", "") : row(pod, holds.disk());
        };
    }

    private static List<String> row(String pod, DiskSummary disk) {
        return List.of(
                pod,
                disk.damage().map(damage -> "damaged, " + damage).orElse("data"),
                Long.toString(disk.currentEpoch()),
                Zxid.text(disk.restorable()),
                disk.lastAt().map(Object::toString).orElse("?"));
    }
}
