package io.arkeeper.cli.command;

import io.arkeeper.bundle.TextFile;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.BackupKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A small text file that an option names. */
public record OptionFile(String option, Path path) {
    private static final int LONGEST = 1 << 20; // bytes: the limit of a Secret

    public String text() {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(LONGEST + 1);
            if (bytes.length > LONGEST) {
                throw new InvalidSetting(
                        "%s is larger than 1 MiB; check the path given with %s".formatted(path, option));
            }
            return TextFile.decode(path.toString(), bytes).strip();
        } catch (IOException e) {
            throw new InvalidSetting(
                    "%s is no file that you can read; check the path given with %s".formatted(path, option));
        }
    }

    public String backupKey() {
        return Optional.of(text())
                .filter(BackupKey::isUsable)
                .orElseThrow(() -> new InvalidSetting(BackupKey.refusal(path.toString())));
    }
}
