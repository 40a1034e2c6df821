package io.arkeeper.bundle.oci;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.core.Sha256;
import io.arkeeper.core.io.AtomicFile;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Writes one OCI layout as one plain tar that {@code docker load}, {@code ctr images import}, skopeo and Arkeeper can
 * read.
 *
 * <p>The small documents come first, so that a reader of the stream knows what follows. Every blob is hashed while it
 * is written, and the file gets its name only when it is complete.
 *
 * @param modified the time of every entry: the same content gives the same file
 */
public record LayoutWriter(BlobSource blobs, Instant modified) {

    /** The annotation for the tag, as defined by the OCI layout. */
    public static final String REF_NAME = "org.opencontainers.image.ref.name";
    /** The annotation for the full name, which containerd uses unchanged. */
    public static final String CONTAINERD_NAME = "io.containerd.image.name";

    private static final String OCI_LAYOUT = "{\"imageLayoutVersion\":\"1.0.0\"}";

    private static final long LARGE = 1 << 20; // bytes; documents are smaller

    /** The descriptor with the annotations that name it. */
    public static Descriptor named(Descriptor descriptor, ImageName name) {
        SortedMap<String, String> annotations = new java.util.TreeMap<>(descriptor.annotations());
        annotations.put(REF_NAME, name.tag());
        annotations.put(CONTAINERD_NAME, name.full());
        return descriptor.annotated(annotations);
    }

    /**
     * Writes the layout.
     *
     * @param forDocker the image for {@code docker load}, which does not support indexes
     */
    public void write(Path file, Index root, Optional<DockerImage> forDocker) throws IOException {
        write(file, root, plainFiles(List.of(), forDocker), descriptor -> true);
    }

    /** An entry of the tar other than a blob. */
    public record PlainFile(String name, String text) {

        public byte[] bytes() {
            return text.getBytes(UTF_8);
        }
    }

    /**
     * The entries other than blobs and the root index, in order: {@code first}, then those that identify the format.
     */
    public static List<PlainFile> plainFiles(List<PlainFile> first, Optional<DockerImage> forDocker) {
        List<PlainFile> files = new ArrayList<>(first);
        files.add(new PlainFile("oci-layout", OCI_LAYOUT));
        forDocker.ifPresent(image -> files.add(new PlainFile("manifest.json", new String(image.bytes(), UTF_8))));
        return files;
    }

    /**
     * Writes the layout, or only some of its blobs.
     *
     * @param files from {@link #plainFiles}
     * @param carried selects the blobs to write; readers must get the others from another file
     */
    public void write(Path file, Index root, List<PlainFile> files, Predicate<Descriptor> carried) throws IOException {
        AtomicFile.write(file, out -> write(out, root, files, carried));
    }

    /** Writes the layout to a program that reads it. The caller closes the stream. */
    public void write(OutputStream out, Index root, Optional<DockerImage> forDocker) throws IOException {
        write(out, root, plainFiles(List.of(), forDocker), descriptor -> true);
    }

    private void write(OutputStream out, Index root, List<PlainFile> files, Predicate<Descriptor> carried)
            throws IOException {
        List<Descriptor> blobsToWrite = Reachable.from(root, blobs).stream()
                .filter(carried)
                .sorted(Comparator.comparing(descriptor -> descriptor.size() >= LARGE)) // small ones first
                .toList();
        try (TarArchiveOutputStream tar = open(new Unclosed(out))) {
            for (PlainFile plain : files) {
                put(tar, plain.name(), plain.bytes());
            }
            put(tar, "index.json", root.bytes());
            directory(tar, "blobs/");
            directory(tar, "blobs/sha256/");
            for (Descriptor descriptor : blobsToWrite) {
                put(tar, descriptor);
            }
        }
    }

    /** The tar must be closed to be complete, but the caller closes the stream. */
    private static final class Unclosed extends FilterOutputStream {

        Unclosed(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
            out.flush();
        }
    }

    private static TarArchiveOutputStream open(OutputStream out) {
        TarArchiveOutputStream tar = new TarArchiveOutputStream(new BufferedOutputStream(out, 1 << 16), UTF_8.name());
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        return tar;
    }

    /** The format for older versions of {@code docker load}: the paths of one image's parts. */
    public record DockerImage(ImageName name, ImageManifest manifest) {

        byte[] bytes() {
            return JsonWriter.bytes(List.of(JsonWriter.object()
                    .put("Config", manifest.config().digest().blobPath())
                    .put(
                            "Layers",
                            manifest.layers().stream()
                                    .map(layer -> layer.digest().blobPath())
                                    .toList())
                    .put("RepoTags", List.of(name.familiar()))
                    .done()));
        }
    }

    private void directory(TarArchiveOutputStream tar, String name) throws IOException {
        TarArchiveEntry entry = entry(name);
        entry.setMode(0755);
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
    }

    private void put(TarArchiveOutputStream tar, String name, byte[] bytes) throws IOException {
        TarArchiveEntry entry = entry(name);
        entry.setSize(bytes.length);
        tar.putArchiveEntry(entry);
        tar.write(bytes);
        tar.closeArchiveEntry();
    }

    private void put(TarArchiveOutputStream tar, Descriptor descriptor) throws IOException {
        TarArchiveEntry entry = entry(descriptor.digest().blobPath());
        entry.setSize(descriptor.size());
        tar.putArchiveEntry(entry);
        MessageDigest sha256 = Sha256.create();
        try (InputStream in = new DigestInputStream(blobs.open(descriptor.digest()), sha256)) {
            in.transferTo(tar);
        }
        if (!Digest.finished(sha256).equals(descriptor.digest())) {
            throw BundleFailure.notVerified(
                    "blob %s changed while it was being written; build again".formatted(descriptor.digest()));
        }
        tar.closeArchiveEntry();
    }

    private TarArchiveEntry entry(String name) {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setMode(0644);
        entry.setIds(0, 0);
        entry.setNames("", "");
        entry.setLastModifiedTime(java.nio.file.attribute.FileTime.from(modified));
        return entry;
    }
}
