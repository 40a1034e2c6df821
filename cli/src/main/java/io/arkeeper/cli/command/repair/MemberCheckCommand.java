package io.arkeeper.cli.command.repair;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.OutputOption;
import io.arkeeper.cli.ensemble.Streams;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.operation.repair.DatabaseCheck;
import io.arkeeper.cli.terminal.TextOutput;
import java.nio.file.Path;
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
        name = "check",
        description = {
            "Read all snapshots and transaction logs, and report which file is damaged at which byte.",
            "",
            "Reports up to which transaction the data is good, and what would be lost. Changes nothing, and needs"
                    + " little memory even for large data. Needs a checkout; with a bundle, run it in a pod:",
            "  kubectl exec POD -- zkJava.sh io.arkeeper.member.Main check [DIR]",
        },
        exitCodeList = {
            "0:no damage; files that an interruption left incomplete are not damaged",
            "2:a directory or options that cannot be used, or no transaction log was found",
            "7:a file cannot be read, or the member's program is missing",
            "11:damaged"
        })
final class MemberCheckCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "DIR",
            arity = "1..*",
            description = "A member's volume, a dataDir of plain ZooKeeper, or a version-2 directory.")
    List<Path> directories;

    @Option(
            names = "--txn-log",
            paramLabel = "DIR",
            description = "The directory of the transaction log, if it has its own volume.")
    Optional<Path> txnLog = Optional.empty();

    @Mixin
    OutputOption output = new OutputOption();

    @Spec
    CommandSpec spec;

    private final CliContext cli;

    MemberCheckCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (cli.installation().fromBundle()) {
            throw new CommandFailure(
                    ExitCode.CANNOT_RUN_HERE,
                    "this command is from a bundle, which has the member program only in its image; check the files in a pod with"
                            + " 'kubectl exec POD -- zkJava.sh io.arkeeper.member.Main check [DIR]', or use ./arkeeper of a checkout");
        }
        Streams report = new Streams(
                Optional.empty(),
                new TextOutput(spec.commandLine().getOut()),
                new TextOutput(spec.commandLine().getErr()));
        return switch (new DatabaseCheck(directories, txnLog, output.isJson())
                .run(new MemberDistribution(cli.installation().member()), report)) {
            case SOUND -> ExitCode.OK;
            case DAMAGED -> ExitCode.NOT_VERIFIED;
            case NO_DATABASE -> ExitCode.BAD_INPUT;
            case UNREADABLE -> ExitCode.CANNOT_RUN_HERE;
            case UNKNOWN -> ExitCode.UNEXPECTED;
        };
    }
}
