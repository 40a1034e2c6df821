package io.arkeeper.cli.local;

import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/**
 * A ConfigMap as files, the way the kubelet writes it: each entry is a link into {@code ..data}, itself a link to a
 * directory, so that all entries change in one step.
 */
public final class ConfigVolume {

    private static final String CURRENT = "..data";

    private final Path directory;

    public ConfigVolume(Path directory) {
        this.directory = directory;
    }

    public void write(Map<String, String> entries) throws IOException {
        Files.createDirectories(directory);
        Path current = directory.resolve(CURRENT);
        Path before = Files.isSymbolicLink(current) ? directory.resolve(Files.readSymbolicLink(current)) : null;

        Path next = Files.createTempDirectory(directory, "..");
        for (Map.Entry<String, String> entry : entries.entrySet()) {
            Files.writeString(next.resolve(entry.getKey()), entry.getValue());
        }
        Path link = directory.resolve("..data_next");
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, next.getFileName());
        Files.move(link, current, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);

        for (String name : entries.keySet()) {
            Path visible = directory.resolve(name);
            if (!Files.isSymbolicLink(visible)) {
                Files.createSymbolicLink(visible, Path.of(CURRENT, name));
            }
        }
        removeOthersThan(entries);
        if (before != null) {
            Directories.delete(before);
        }
    }

    private void removeOthersThan(Map<String, String> entries) throws IOException {
        for (Path visible : Directories.list(directory)) {
            String name = visible.getFileName().toString();
            if (!name.startsWith("..") && !entries.containsKey(name)) {
                Files.delete(visible);
            }
        }
    }
}
