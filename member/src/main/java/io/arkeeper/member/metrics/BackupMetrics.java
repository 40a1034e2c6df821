package io.arkeeper.member.metrics;

import io.arkeeper.core.history.Position;
import io.arkeeper.core.report.BackupReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The state of the backup. Only the leader has samples. */
public final class BackupMetrics {

    private final Metrics metrics;
    private final Supplier<Optional<BackupReport>> state;

    public BackupMetrics(Metrics metrics, Supplier<Optional<BackupReport>> state) {
        this.metrics = metrics;
        this.state = state;
    }

    public void register() {
        gauge(
                "arkeeper_backup_lag_seconds",
                "How long a committed transaction has waited to be archived",
                now -> now.lag().toMillis() / 1000.0);
        gauge(
                "arkeeper_backup_failing",
                "1 where the backup or its verification fails, otherwise 0",
                now -> now.problem().or(now::verificationProblem).isPresent() ? 1 : 0);
        gauge(
                "arkeeper_backup_incidents",
                "Jumps of the clock, times from the future and deleted files that were noticed during the last day",
                now -> now.incidents().size());
        time(
                "arkeeper_backup_transaction_timestamp_seconds",
                "Time of the newest archived transaction",
                now -> now.archived().map(Position::time));
        time(
                "arkeeper_backup_snapshot_timestamp_seconds",
                "Time of the newest archived snapshot",
                BackupReport::snapshotAt);
        time(
                "arkeeper_backup_verification_timestamp_seconds",
                "Time of the last verification that passed",
                BackupReport::verifiedAt);
    }

    private void time(String name, String help, Function<BackupReport, Optional<Instant>> time) {
        gauge(
                name,
                help + ", or 0",
                now -> time.apply(now).map(Instant::getEpochSecond).orElse(0L));
    }

    private void gauge(String name, String help, Function<BackupReport, Number> value) {
        metrics.gauge(
                name,
                help,
                List.of(),
                () -> state.get()
                        .map(now -> Map.of(List.<String>of(), value.apply(now)))
                        .orElse(Map.of()));
    }
}
