package io.arkeeper.bundle.archive;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.MediaType;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The kinds of parts in a bundle, in the order of the file. */
public enum PartKind {
    /** The index of the image for all platforms. */
    IMAGE("application/vnd.oci.image.index.v1+json"),
    /** The chart, as Helm pushes and pulls it. */
    CHART("application/vnd.cncf.helm.config.v1+json"),
    /** The command with its Java runtime, one layer for each processor. */
    CLI("application/vnd.arkeeper.cli.v1"),
    /** The SBOM of image and command in CycloneDX, with licences. */
    SBOM("application/vnd.cyclonedx+json"),
    /** The release notes in Markdown. */
    NOTES("application/vnd.arkeeper.notes.v1"),
    /** The lock: the digests of everything in the bundle. */
    LOCK("application/vnd.arkeeper.lock.v1+json"),
    /** A cosign signature of another part. */
    SIGNATURE("application/vnd.dev.cosign.simplesigning.v1+json");

    private final String type;

    PartKind(String type) {
        this.type = type;
    }

    /** The artifact type, if the part has one. */
    public MediaType type() {
        return new MediaType(type);
    }

    /** Its name in the root index. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    static PartKind parse(String place, String text) {
        return Arrays.stream(values())
                .filter(kind -> kind.toString().equals(text))
                .findFirst()
                .orElseThrow(() -> BundleFailure.badInput("%s has a part '%s', expected one of %s; the file is damaged"
                        .formatted(
                                place,
                                text,
                                Arrays.stream(values()).map(PartKind::toString).collect(Collectors.joining(", ")))));
    }
}
