package io.arkeeper.cli.command.backup;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.backup.BackupSource;
import io.arkeeper.cli.operation.backup.BackupTasks;
import java.io.IOException;

/** Reads a backup in a member's pod, or a folder on this machine if the ensemble does not run. */
record BackupReader(CliContext cli, ReleaseName name, TargetOptions where, BackupSource source) {
    interface Reading<T> {
        T with(BackupTasks tasks) throws IOException, InterruptedException;
    }

    <T> T read(Listener listener, Reading<T> reading) throws IOException, InterruptedException {
        try (Ensemble ensemble = where.running(name, cli)) {
            return reading.with(BackupTasks.in(ensemble, source, listener));
        } catch (CommandFailure e) {
            if (e.exitCode() != ExitCode.NOT_RUNNING || cli.installation().fromBundle()) {
                throw e;
            }
            if (source.folder().isEmpty()) {
                throw new CommandFailure(
                        e.exitCode(),
                        e.getMessage(),
                        "to read a backup without an ensemble, give its folder: --from PATH");
            }
            return reading.with(BackupTasks.onThisMachine(
                    new MemberDistribution(cli.installation().member()), source, listener));
        }
    }
}
