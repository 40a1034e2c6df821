package io.arkeeper.bundle.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.core.io.AtomicFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * Records each unfinished upload in a small file.
 *
 * <p>The files are optional: if they cannot be read or written, blobs are sent from the start.
 */
public final class JournalDirectory implements UploadJournal {

    private final Path directory;

    public JournalDirectory(Path directory) {
        this.directory = directory;
    }

    @Override
    public Optional<Entry> find(String host, String repository, Digest digest) {
        try {
            List<String> lines = Files.readAllLines(file(host, repository, digest));
            return Optional.of(
                    new Entry(URI.create(lines.getFirst()), lines.size() > 1 ? Long.parseLong(lines.get(1)) : 0));
        } catch (IOException | IllegalArgumentException | NoSuchElementException e) {
            return Optional.empty();
        }
    }

    @Override
    public void remember(String host, String repository, Digest digest, Entry entry) {
        try {
            // The URL of an upload may contain a secret, so only the owner may read it.
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            AtomicFile.writePrivate(
                    file(host, repository, digest), entry.location() + "\n" + entry.smallestPiece() + "\n");
        } catch (IOException | UnsupportedOperationException e) {
            // The next push sends this blob from the start.
        }
    }

    @Override
    public void forget(String host, String repository, Digest digest) {
        try {
            Files.deleteIfExists(file(host, repository, digest));
        } catch (IOException e) {
            // The registry will report that it does not know this upload.
        }
    }

    private Path file(String host, String repository, Digest digest) {
        return directory.resolve("upload-"
                + Digest.of("%s/%s@%s".formatted(host, repository, digest).getBytes(UTF_8))
                        .hex());
    }
}
