package io.arkeeper.cli.operation.backup;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.backup.ProgramResults.Verified;
import io.arkeeper.core.report.PresentData;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * A backup that was replayed, and matches the digests that ZooKeeper logged.
 *
 * @param behind what it lacks of an ensemble that has no leader, and so cannot archive
 */
public record VerifiedBackup(String target, Optional<String> behind) {
    /**
     * Replays the backup.
     *
     * @param all whether every snapshot is replayed, and not only the newest
     * @throws CommandFailure if the backup is damaged, or lacks transactions that the leader has committed
     */
    public static VerifiedBackup verify(BackupTasks tasks, boolean all) throws IOException, InterruptedException {
        Optional<BackupMembers> members = tasks.members();
        if (members.isEmpty()) {
            return new VerifiedBackup(
                    tasks.run("verify", Map.of("all", all)).as(Verified.class).target(), Optional.empty());
        }
        PresentData present = new PresentReader(members.get()).read();
        try {
            Verified result = tasks.run("verify", Map.of("all", all, "present", present.toMap()))
                    .as(Verified.class);
            String target = result.target();
            Optional<String> behind =
                    tasks.source().isOwnTarget() ? result.unsaved().loss() : Optional.empty();
            if (behind.isPresent() && present.leaderTime().isPresent()) {
                throw new CommandFailure(
                        ExitCode.NOT_VERIFIED,
                        "%s can be replayed, but the backup is behind: %s; 'arkeeper status' says why"
                                .formatted(target, behind.get()));
            }
            return new VerifiedBackup(target, behind);
        } finally {
            members.get().refresh(); // the leader reports the outcome
        }
    }
}
