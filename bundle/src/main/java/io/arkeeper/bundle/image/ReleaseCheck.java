package io.arkeeper.bundle.image;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.deb.DebianRelease;
import io.arkeeper.bundle.image.ImageResult.PlatformImage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the image of a release must have: Debian's current security updates, and no more than its usual size. */
public final class ReleaseCheck {

    /**
     * Compressed, for each platform, without the layers of a given base image. The image for amd64 has 50 MiB. The rest is room for
     * Debian's updates, which a later build of the same commit contains.
     */
    static final long MAX_BYTES = 55L << 20;

    private ReleaseCheck() {}

    /**
     * Checks the image of each platform.
     *
     * @throws BundleFailure with all problems
     */
    public static void require(List<PlatformImage> images, Instant now) {
        List<String> problems = images.stream()
                .flatMap(image -> Stream.concat(securityProblem(image, now).stream(), sizeProblem(image).stream()))
                .toList();
        if (!problems.isEmpty()) {
            throw BundleFailure.badInput("the image cannot be released:\n  " + String.join("\n  ", problems));
        }
    }

    private static Optional<String> securityProblem(PlatformImage image, Instant now) {
        if (image.packages().isEmpty()) {
            return Optional.empty(); // a given base image, with the Java of the build machine
        }
        String remedy = "build with --refresh --debian-mirror URL, for a mirror that has a current URL-security,"
                + " or with --debs and a copy of the cache of such a build";
        if (image.securityIndex().isEmpty()) {
            return Optional.of("%s lacks Debian's security updates, because the build has no index of %s-security; %s"
                    .formatted(image.platform(), DebianBase.SUITE, remedy));
        }
        return image.securityIndex()
                .flatMap(DebianRelease::validUntil)
                .filter(now::isAfter)
                .map(end -> "%s may lack security updates, because the index of %s-security expired at %s; %s"
                        .formatted(image.platform(), DebianBase.SUITE, end, remedy));
    }

    private static Optional<String> sizeProblem(PlatformImage image) {
        List<Layer> built = image.layers().stream()
                .filter(layer -> !layer.name().startsWith(BaseImage.LAYER_PREFIX))
                .toList();
        long bytes =
                built.stream().mapToLong(layer -> layer.descriptor().size()).sum();
        if (bytes <= MAX_BYTES) {
            return Optional.empty();
        }
        String sizes = built.stream()
                .map(layer -> layer.name() + " " + layer.descriptor().size())
                .collect(Collectors.joining(", "));
        return Optional.of(
                "%s has %s compressed bytes (%s), expected at most %s; shrink the layer that has grown, or raise ReleaseCheck.MAX_BYTES"
                        .formatted(image.platform(), bytes, sizes, MAX_BYTES));
    }
}
