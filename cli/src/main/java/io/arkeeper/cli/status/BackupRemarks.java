package io.arkeeper.cli.status;

import io.arkeeper.cli.local.EnsembleHealth;
import io.arkeeper.core.report.MemberReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the leader says about the backup. */
final class BackupRemarks {
    private BackupRemarks() {}

    /** How old the backup is; empty if there is none. */
    static Optional<String> age(EnsembleHealth health) {
        return health.leader().flatMap(leader -> leader.backup()
                .flatMap(backup -> leader.time().map(backup::sentence)));
    }

    static List<String> of(EnsembleHealth health) {
        return Stream.concat(
                        age(health).stream(),
                        health.leader().flatMap(MemberReport::backup).stream()
                                .flatMap(backup -> backup.warnings().stream()))
                .toList();
    }
}
