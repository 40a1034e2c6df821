package io.arkeeper.cli.ensemble.status;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.core.report.MemberReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the leader says about the backup. */
public final class BackupRemarks {
    private BackupRemarks() {}

    /** How old the backup is; empty if there is none. */
    public static Optional<String> age(EnsembleHealth health) {
        return health.leader()
                .flatMap(leader ->
                        leader.backup().flatMap(backup -> leader.time().map(backup::sentence)));
    }

    public static List<String> of(EnsembleHealth health) {
        return Stream.concat(
                        age(health).stream(),
                        health.leader().flatMap(MemberReport::backup).stream()
                                .flatMap(backup -> Stream.concat(
                                        backup.warnings().stream(),
                                        backup.deletionProblem().map(BackupRemarks::kept).stream())))
                .toList();
    }

    /** It is no warning, because a bucket may forbid deletions on purpose. */
    private static String kept(String why) {
        return "Old files of the backup stay, unless the target expires them itself: %s.".formatted(why);
    }
}
