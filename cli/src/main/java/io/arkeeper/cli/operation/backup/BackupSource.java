package io.arkeeper.cli.operation.backup;

import io.arkeeper.core.backup.BackupTarget;
import io.arkeeper.core.json.FieldWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which backup is read. Without a target and a folder it is the one that the ensemble writes.
 *
 * @param target as the members reach it
 * @param folder on this machine
 * @param keys that decrypt the backup, besides those of the members
 */
public record BackupSource(Optional<BackupTarget> target, Optional<Path> folder, List<String> keys) {
    public boolean isOwnTarget() {
        return target.isEmpty() && folder.isEmpty();
    }

    Map<String, Object> toMap() {
        return new FieldWriter()
                .put("keys", keys)
                .put("from", target.map(BackupTarget::toString))
                .put("folder", folder.map(Path::toString))
                .toMap();
    }

    /** Without the keys. */
    @Override
    public String toString() {
        return target.map(BackupTarget::toString)
                .or(() -> folder.map(Path::toString))
                .orElse("backup.target");
    }
}
