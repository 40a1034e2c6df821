package io.arkeeper.bundle.oci;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.core.Sha256;
import io.arkeeper.core.io.AtomicFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/**
 * Blobs in a directory, each a file named by its digest.
 *
 * <p>A blob gets its name only when it is complete, so several processes can share a directory, and it survives a
 * crash.
 */
public final class BlobDirectory implements BlobSource {

    private final Path directory;

    /** @param directory where the files are; created with the first blob */
    public BlobDirectory(Path directory) {
        this.directory = directory;
    }

    public Descriptor put(MediaType mediaType, byte[] bytes) throws IOException {
        return put(mediaType, out -> out.write(bytes));
    }

    public Descriptor put(MediaType mediaType, AtomicFile.Content writer) throws IOException {
        Files.createDirectories(directory);
        Path partial = Files.createTempFile(directory, "partial-", ".tmp");
        try {
            MessageDigest sha256 = Sha256.create();
            try (OutputStream out =
                    new DigestOutputStream(new BufferedOutputStream(Files.newOutputStream(partial), 1 << 16), sha256)) {
                writer.writeTo(out);
            }
            Digest digest = Digest.finished(sha256);
            long size = Files.size(partial);
            Files.move(partial, path(digest), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            return new Descriptor(mediaType, digest, size);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    @Override
    public boolean has(Digest digest) {
        return Files.isRegularFile(path(digest));
    }

    @Override
    public InputStream open(Digest digest) throws IOException {
        return Files.newInputStream(path(digest));
    }

    @Override
    public long size(Digest digest) throws IOException {
        return Files.size(path(digest));
    }

    /** Reads a blob and verifies its digest. */
    public void verify(Descriptor descriptor) throws IOException {
        if (!has(descriptor.digest())
                || Files.size(path(descriptor.digest())) != descriptor.size()
                || !Digest.of(path(descriptor.digest())).equals(descriptor.digest())) {
            throw BundleFailure.notVerified(
                    "blob %s in %s is missing or damaged".formatted(descriptor.digest(), directory));
        }
    }

    public Path path(Digest digest) {
        return directory.resolve(digest.hex());
    }
}
