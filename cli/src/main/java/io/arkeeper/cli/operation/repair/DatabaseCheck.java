package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.ensemble.Streams;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.LocalProcess;
import io.arkeeper.cli.local.MemberDistribution;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Has the member's program read snapshots and transaction logs on this machine.
 *
 * @param txnLog the directory of the transaction log, if it has its own volume
 * @param asJson whether the report is for programs
 */
public record DatabaseCheck(List<Path> directories, Optional<Path> txnLog, boolean asJson) {
    private static final String PROGRAM = "io.arkeeper.member.Main";

    public enum Verdict {
        SOUND,
        DAMAGED,
        NO_DATABASE,
        UNREADABLE,
        UNKNOWN;

        static Verdict of(int exitCode) {
            return switch (exitCode) {
                case 0 -> SOUND;
                case 2 -> NO_DATABASE;
                case 5 -> UNREADABLE;
                case 6 -> DAMAGED;
                default -> UNKNOWN;
            };
        }
    }

    /** @param report gets what the program prints, in UTF-8 */
    public Verdict run(MemberDistribution member, Streams report) throws InterruptedException {
        if (!member.isBuilt()) {
            throw new CommandFailure(
                    ExitCode.CANNOT_RUN_HERE,
                    "the member is not in %s; build it with 'make build', or start this program with ./arkeeper"
                            .formatted(member.home()));
        }
        List<String> arguments = new ArrayList<>(List.of(
                "-Dstdout.encoding=UTF-8",
                "-Dstderr.encoding=UTF-8",
                PROGRAM,
                "check",
                "-o",
                asJson ? "json" : "table"));
        txnLog.ifPresent(directory -> arguments.addAll(List.of("--txn-log", directory.toString())));
        directories.forEach(directory -> arguments.add(directory.toString()));
        return Verdict.of(LocalProcess.run(member, arguments, Map.of(), report));
    }
}
