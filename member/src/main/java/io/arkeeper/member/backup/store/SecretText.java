package io.arkeeper.member.backup.store;

import io.arkeeper.core.io.Directories;
import io.arkeeper.member.config.MountedVolume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Entries of a mounted Secret, without the byte order mark and the line end that editors and shells add. */
public final class SecretText {

    private record Version(Path directory, Map<String, String> entries) {}

    private final Path secret;
    private Optional<Version> last = Optional.empty();

    public SecretText(Path secret) {
        this.secret = secret;
    }

    /** All entries by their keys, as they are now. */
    public Map<String, String> entries() throws IOException {
        try {
            return new MountedVolume(secret).read(this::entriesOfVersion);
        } catch (IOException e) {
            throw new IOException(
                    "the Secret in %s cannot be read (%s); check the pod's volumes".formatted(secret, e), e);
        }
    }

    /** Kubernetes writes each version into a new directory. Files that it has not mounted can change at any time. */
    private synchronized Map<String, String> entriesOfVersion(Path directory) throws IOException {
        if (directory.equals(secret) || !last.map(Version::directory).equals(Optional.of(directory))) {
            last = Optional.of(new Version(directory, entriesIn(directory)));
        }
        return last.orElseThrow().entries();
    }

    private static Map<String, String> entriesIn(Path directory) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        for (Path file : Directories.list(directory, Files::isRegularFile)) {
            entries.put(file.getFileName().toString(), ascii(Files.readAllBytes(file)));
        }
        return Map.copyOf(entries);
    }

    /** ASCII in UTF-16, as PowerShell writes it, has a zero byte beside each character. */
    private static String ascii(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1)
                .replaceAll("^(\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF)|\\x00", "")
                .strip();
    }
}
