package io.arkeeper.bundle.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.oci.BlobSource;
import io.arkeeper.bundle.oci.Descriptor;
import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.bundle.oci.ImageManifest;
import io.arkeeper.bundle.oci.MediaType;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A copy of a bundle's chart with one more file, which names the image in a registry. The same input gives the same digest.
 *
 * @param root the copy's manifest
 */
public record RelocatedChart(String repository, Descriptor root, BlobSource blobs) {

    private static final String FILE = "files/registry.yaml";

    /** Gets a blob that a differential lacks. */
    @FunctionalInterface
    public interface Download {
        byte[] blob(Digest digest) throws InterruptedException;
    }

    /**
     * @param original the chart's manifest
     * @param values the content of the added file
     * @return empty for a chart whose templates do not read that file
     */
    public static Optional<RelocatedChart> of(Descriptor original, BlobSource bundle, Download download, String values)
            throws IOException, InterruptedException {
        ImageManifest manifest = ImageManifest.read(original.digest().toString(), bundle.read(original));
        Descriptor layer = manifest.layers().getFirst();
        BlobSource source = bundle.has(layer.digest())
                ? bundle
                : BlobOverlay.of(Map.of(layer.digest(), download.blob(layer.digest())), bundle);
        ChartPackage chart = ChartPackage.unpack(source.read(layer));
        if (chart.files().values().stream().noneMatch(file -> new String(file, UTF_8).contains(FILE))) {
            return Optional.empty();
        }
        byte[] packed = chart.with(FILE, values).packed(Instant.EPOCH);
        Descriptor newLayer = Descriptor.of(layer.mediaType(), packed);
        byte[] newManifest = ImageManifest.image(manifest.config(), List.of(newLayer), manifest.annotations())
                .bytes();
        Descriptor root = Descriptor.of(MediaType.IMAGE_MANIFEST, newManifest);
        return Optional.of(new RelocatedChart(
                "arkeeper/relocated/" + chart.name(),
                root,
                BlobOverlay.of(Map.of(newLayer.digest(), packed, root.digest(), newManifest), bundle)));
    }
}
