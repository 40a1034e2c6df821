package io.arkeeper.bundle.archive;

import io.arkeeper.bundle.image.CommandDistribution;
import io.arkeeper.bundle.image.CommandJava;
import io.arkeeper.bundle.image.ImageBuilder;
import io.arkeeper.bundle.image.ImageProgress;
import io.arkeeper.bundle.image.ImageRequest;
import io.arkeeper.bundle.image.ImageResult;
import io.arkeeper.bundle.image.Layer;
import io.arkeeper.bundle.oci.BlobDirectory;
import io.arkeeper.bundle.oci.Descriptor;
import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.bundle.oci.Index;
import io.arkeeper.bundle.oci.Platform;
import io.arkeeper.bundle.sbom.Sbom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the parts of a bundle: the image, the command, the SBOM of both, and the release notes. */
public final class BundleBuilder {

    private static final long LEAST_CACHE = 256L << 20;
    private static final long LEAST_TEMPORARY = 256L << 20; // a linked runtime and an unpacked image to train with

    private static final long LEAST_IMAGE = 32L << 20; // less than any working image

    private BundleBuilder() {}

    /**
     * Builds the parts, except those in the cache.
     *
     * @param space checked first, because a build that runs out of disk space wastes a minute
     * @param check can refuse the image before the other parts are built
     */
    public static BundleContent build(
            BundleRequest request, BundleWriter.Space space, ImageProgress progress, Consumer<ImageResult> check)
            throws IOException {
        requireRoom(request.image(), space);
        ImageResult image = ImageBuilder.assemble(request.image(), progress);
        check.accept(image);
        BlobDirectory blobs = request.image().blobs();
        SortedMap<String, String> labels =
                Index.read("the image", blobs.read(image.index())).annotations();
        String version = labels.get("io.arkeeper.version");
        String notes = ReleaseNotes.read(request.documents().resolve("CHANGELOG.md"), version);
        List<CommandJava> runtimes =
                new ArrayList<>(List.of(CommandJava.own(request.image().linker())));
        for (Platform platform : request.image().platforms()) {
            if (!platform.equals(Platform.LINUX_AMD64)) {
                runtimes.add(CommandJava.debians(request.image(), platform));
            }
        }
        List<BundleContent.Command> commands = new ArrayList<>();
        Map<Descriptor, String> javaOfCommands = new LinkedHashMap<>();
        for (CommandJava java : runtimes) {
            progress.started(java.platform(), "package the command with its own Java");
            Layer layer = CommandDistribution.build(
                    new CommandDistribution.Request(
                            request.commandLib(),
                            request.helmLibrary(),
                            ChartPackage.read(request.chart()).files(),
                            ManualFiles.read(request.documents()),
                            java,
                            version,
                            image.created(),
                            request.image().aot(),
                            request.image().cache()),
                    blobs);
            progress.finished(java.platform(), layer);
            commands.add(new BundleContent.Command(java.platform(), layer.descriptor(), java.glibc()));
            javaOfCommands.put(layer.descriptor(), java.version());
        }

        progress.started(runtimes.getLast().platform(), "write the SBOM of image and command");
        Sbom sbom = Sbom.scan(blobs, image.index(), javaOfCommands, debs(image, runtimes), javaVersions(image));
        return new BundleContent(
                blobs,
                image.name(),
                image.index(),
                version,
                labels.get("org.apache.zookeeper.version"),
                image.created(),
                request.chart(),
                commands,
                CommandDistribution.folder(version),
                sbom.json(version, image.created()),
                notes);
    }

    /** Checks the free space in cache, temporary directory and target before an image is built alone. */
    public static void requireRoomForImage(ImageRequest request, BundleWriter.Space space) throws IOException {
        requireRoom(request, space);
        Path output = request.output();
        BundleWriter.requireRoom(space, output.toString(), BundleWriter.folder(output), LEAST_IMAGE);
    }

    private static void requireRoom(ImageRequest request, BundleWriter.Space space) throws IOException {
        Path cache = Files.createDirectories(request.cache().toAbsolutePath());
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        BundleWriter.requireRoom(space, "the build's cache", cache, LEAST_CACHE);
        BundleWriter.requireRoom(space, "the build", temporary, LEAST_TEMPORARY);
    }

    private static Map<Platform, String> javaVersions(ImageResult image) {
        return image.images().stream()
                .collect(Collectors.toMap(ImageResult.PlatformImage::platform, ImageResult.PlatformImage::javaVersion));
    }

    private static Map<String, Digest> debs(ImageResult image, List<CommandJava> runtimes) {
        Map<String, Digest> debs = new HashMap<>();
        Stream.concat(
                        image.images().stream().map(ImageResult.PlatformImage::packages),
                        runtimes.stream().map(CommandJava::packages))
                .flatMap(List::stream)
                .forEach(record -> debs.put(
                        "%s %s %s".formatted(record.name(), record.version(), record.architecture()), record.digest()));
        return debs;
    }
}
