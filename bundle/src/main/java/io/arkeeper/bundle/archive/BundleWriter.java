package io.arkeeper.bundle.archive;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.bundle.oci.LayoutWriter;
import io.arkeeper.bundle.trust.Signer;
import io.arkeeper.bundle.trust.Verifier;
import io.arkeeper.core.DataSize;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Makes bundles, differentials between them, and bundles out of differentials; each is written completely or not at
 * all.
 */
public final class BundleWriter {

    private static final int SMALL = 64 << 10; // bytes; differentials always contain blobs up to this size
    private static final long LEAST = 64L << 20; // less than any complete bundle
    private static final int TAR_BLOCK = 512;
    private static final long TAR_REST = 64 << 10; // headers of the few plain entries and the end

    private final Space space;

    /** Returns the free space of a directory. */
    @FunctionalInterface
    public interface Space {

        Space OF_THE_FILE_SYSTEM = folder -> Files.getFileStore(folder).getUsableSpace();

        long usable(Path folder) throws IOException;
    }

    public BundleWriter(Space space) {
        this.space = space;
    }

    /** Rejects an output path that cannot be written, before the long build. */
    public static void requireWritable(Path output) {
        Path folder = folder(output);
        if (Files.isDirectory(output) || !Files.isDirectory(folder) || !Files.isWritable(folder)) {
            throw BundleFailure.storage("%s cannot be written: %s; name another file with -o"
                    .formatted(
                            output,
                            Files.isDirectory(output) ? "it is a folder" : "its folder is missing or read-only"));
        }
    }

    /** Rejects a target without space for any bundle, before the build. The exact size is known only after it. */
    public void requireRoomForWhole(Path output) throws IOException {
        requireRoom(space, output.toString(), folder(output), LEAST);
    }

    static Path folder(Path output) {
        Path parent = output.toAbsolutePath().getParent();
        return parent == null ? output.toAbsolutePath() : parent;
    }

    /**
     * Writes a new bundle.
     *
     * @param base its blobs are left out
     */
    public void create(BundleContent content, Optional<Signer> signer, Optional<BundleFile> base, Path output)
            throws IOException {
        requireWritable(output);
        Draft draft = BundleAssembler.assemble(content);
        write(signer.map(draft::signed).orElse(draft), base, output);
    }

    /** Writes a differential: the blobs of a bundle that its base lacks. */
    public void differential(BundleFile bundle, BundleFile base, Path output) throws IOException {
        requireWritable(output);
        new BundleVerifier(bundle, Optional.empty(), Optional.empty()).verify();
        write(Draft.of(bundle, Optional.empty()), Optional.of(base), output);
    }

    /**
     * Combines a differential with its base. The result is byte for byte the complete bundle.
     *
     * @param key requires a signature by this key
     */
    public void apply(BundleFile base, BundleFile differential, Optional<Verifier> key, Path output)
            throws IOException {
        requireWritable(output);
        if (differential.since().isEmpty()) {
            throw BundleFailure.badInput(
                    "%s is a complete bundle, expected a differential; use it as it is".formatted(differential.file()));
        }
        new BundleVerifier(differential, Optional.of(base), key).verify();
        write(Draft.of(differential, Optional.of(base)), Optional.empty(), output);
    }

    /** Writes the same bundle with signatures of this key; signatures by other keys are left out. */
    public void sign(BundleFile bundle, Signer signer, Path output) throws IOException {
        requireWritable(output);
        Draft signed = Draft.of(bundle, Optional.empty()).signed(signer);
        if (bundle.since().isEmpty()) {
            new BundleVerifier(bundle, Optional.empty(), Optional.empty()).verify();
        }
        Set<Digest> absent = bundle.since().isEmpty() ? Set.of() : absent(signed);
        write(signed, bundle.since(), absent, output);
    }

    private static Set<Digest> absent(Draft draft) throws IOException {
        Set<Digest> absent = new HashSet<>();
        for (Inventory.Item item : draft.inventory("the bundle").items()) {
            if (!draft.blobs().has(item.descriptor().digest())) {
                absent.add(item.descriptor().digest());
            }
        }
        return absent;
    }

    private void write(Draft draft, Optional<BundleFile> base, Path output) throws IOException {
        Set<Digest> leftOut = new HashSet<>();
        if (base.isPresent()) {
            for (Inventory.Item item : draft.inventory("the bundle").items()) {
                Digest digest = item.descriptor().digest();
                if (isLeftOut(item) && base.get().layout().has(digest)) {
                    leftOut.add(digest);
                }
            }
        }
        write(draft, base.map(bundle -> bundle.part(PartKind.LOCK).digest()), leftOut, output);
    }

    /** Differentials keep documents, the SBOM and small blobs, so that 'inspect' works without the base. */
    private static boolean isLeftOut(Inventory.Item item) {
        return !item.document()
                && item.descriptor().size() > SMALL
                && switch (item.kind()) {
                    case IMAGE, CHART, CLI -> true;
                    case SBOM, NOTES, LOCK, SIGNATURE -> false;
                };
    }

    private void write(Draft draft, Optional<Digest> since, Set<Digest> leftOut, Path output) throws IOException {
        requireSpace(draft, leftOut, output);
        try {
            new LayoutWriter(draft.blobs(), draft.lock().created())
                    .write(
                            output,
                            draft.root(since),
                            draft.files(),
                            descriptor -> !leftOut.contains(descriptor.digest()));
        } catch (IOException e) {
            String why = e instanceof FileSystemException file && file.getReason() != null
                    ? file.getReason()
                    : e.getMessage();
            throw BundleFailure.storage(
                    "%s could not be written: %s; the partial file was deleted".formatted(output, why), e);
        }
    }

    private void requireSpace(Draft draft, Set<Digest> leftOut, Path output) throws IOException {
        long needed = TAR_REST;
        for (Inventory.Item item : draft.inventory("the bundle").items()) {
            if (!leftOut.contains(item.descriptor().digest())) {
                long blocks = (item.descriptor().size() + TAR_BLOCK - 1) / TAR_BLOCK;
                needed += TAR_BLOCK * (1 + blocks);
            }
        }
        requireRoom(space, output.toString(), folder(output), needed);
    }

    /**
     * Rejects a directory without enough free space.
     *
     * @param what needs the space, for the message
     */
    public static void requireRoom(Space space, String what, Path folder, long needed) throws IOException {
        long usable = space.usable(folder);
        if (usable < needed) {
            throw BundleFailure.storage("%s needs %s, %s has room for %s; free some space or choose another directory"
                    .formatted(what, DataSize.mebibytes(needed), folder, DataSize.mebibytes(usable)));
        }
    }
}
