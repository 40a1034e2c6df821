package io.arkeeper.bundle.archive;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.Descriptor;
import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.bundle.oci.JsonReader;
import io.arkeeper.bundle.oci.JsonWriter;
import io.arkeeper.bundle.oci.Platform;
import io.arkeeper.core.json.Tree;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.SortedMap;

/**
 * The expected content of a bundle. A signature over this document covers the whole bundle.
 *
 * @param reference the full name of the image, as nodes use it
 * @param index the image's identity: pin this digest
 * @param platforms the image for each platform
 * @param parts the root's entries except the lock itself and the signatures
 * @param blobs all blobs that the parts refer to, by digest
 * @param files entries of the tar other than the root index and blobs
 */
public record Lock(
        String arkeeperVersion,
        String zooKeeperVersion,
        Instant created,
        String reference,
        Digest index,
        List<LockedPlatform> platforms,
        List<Descriptor> parts,
        List<LockedBlob> blobs,
        List<LockedFile> files) {

    private static final int VERSION = 1;

    public Lock {
        platforms = List.copyOf(platforms);
        parts = List.copyOf(parts);
        blobs = List.copyOf(blobs);
        files = List.copyOf(files);
    }

    /** The manifest for one platform. */
    public record LockedPlatform(Platform platform, Digest digest, long size) {}

    /** A blob. */
    public record LockedBlob(Digest digest, long size) {}

    /** A plain entry of the tar. */
    public record LockedFile(String name, Digest digest, long size) {}

    static Lock read(String place, byte[] bytes) {
        Tree json = JsonReader.read(place, bytes);
        if (json.requiredNumber("schemaVersion") != VERSION) {
            throw BundleFile.newer(place);
        }
        Tree image = json.requiredTree("image");
        return new Lock(
                json.requiredText("arkeeperVersion"),
                json.requiredText("zooKeeperVersion"),
                instant(place, json.requiredText("created")),
                image.requiredText("reference"),
                Digest.parse(image.requiredText("digest")),
                image.trees("platforms").stream()
                        .map(one -> new LockedPlatform(
                                Platform.parse(one.requiredText("platform")),
                                Digest.parse(one.requiredText("digest")),
                                one.requiredNumber("size")))
                        .toList(),
                json.trees("parts").stream().map(Descriptor::from).toList(),
                json.trees("blobs").stream()
                        .map(one ->
                                new LockedBlob(Digest.parse(one.requiredText("digest")), one.requiredNumber("size")))
                        .toList(),
                json.trees("files").stream()
                        .map(one -> new LockedFile(
                                one.requiredText("name"),
                                Digest.parse(one.requiredText("digest")),
                                one.requiredNumber("size")))
                        .toList());
    }

    private static Instant instant(String place, String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw BundleFailure.badInput(
                    "%s: created is '%s', expected a time such as 2026-11-23T00:00:00Z; the file is damaged"
                            .formatted(place, text),
                    e);
        }
    }

    byte[] bytes() {
        return JsonWriter.bytes(JsonWriter.object()
                .put("schemaVersion", VERSION)
                .put("arkeeperVersion", arkeeperVersion)
                .put("zooKeeperVersion", zooKeeperVersion)
                .put("created", created.toString())
                .put(
                        "image",
                        JsonWriter.object()
                                .put("reference", reference)
                                .put("digest", index.toString())
                                .put(
                                        "platforms",
                                        platforms.stream()
                                                .map(one -> sized(
                                                        one.digest(),
                                                        one.size(),
                                                        "platform",
                                                        one.platform().toString()))
                                                .toList())
                                .done())
                .put("parts", parts.stream().map(Descriptor::toJson).toList())
                .put(
                        "blobs",
                        blobs.stream()
                                .map(one -> JsonWriter.object()
                                        .put("digest", one.digest().toString())
                                        .put("size", one.size())
                                        .done())
                                .toList())
                .put(
                        "files",
                        files.stream()
                                .map(one -> sized(one.digest(), one.size(), "name", one.name()))
                                .toList())
                .done());
    }

    private static SortedMap<String, Object> sized(Digest digest, long size, String key, String value) {
        return JsonWriter.object()
                .put(key, value)
                .put("digest", digest.toString())
                .put("size", size)
                .done();
    }
}
