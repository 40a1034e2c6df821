package io.arkeeper.bundle.image;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.deb.DebianRelease;
import io.arkeeper.bundle.deb.DebianVersion;
import io.arkeeper.bundle.deb.PackageRecord;
import io.arkeeper.bundle.image.ImageResult.PlatformImage;
import io.arkeeper.bundle.oci.Descriptor;
import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.bundle.oci.MediaType;
import io.arkeeper.bundle.oci.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReleaseCheckTest {

    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
    private static final Digest DIGEST = Digest.of(new byte[0]);
    private static final List<PackageRecord> PACKAGES =
            List.of(new PackageRecord("libc6", new DebianVersion("1"), "amd64", "libc6.deb", DIGEST, 1, "trixie", ""));
    private static final Optional<DebianRelease> INDEX =
            Optional.of(new DebianRelease("trixie-security", "", Optional.of(NOW), Map.of()));

    @Test
    void anImageAtTheLimitWithAnIndexThatIsStillValidPasses() {
        PlatformImage image = image(Platform.LINUX_AMD64, PACKAGES, INDEX, layer("java", ReleaseCheck.MAX_BYTES));

        assertThatCode(() -> ReleaseCheck.require(List.of(image), NOW)).doesNotThrowAnyException();
    }

    @Test
    void theProblemsOfAllPlatformsAreRefusedAtOnce() {
        List<PlatformImage> images = List.of(
                image(Platform.LINUX_AMD64, PACKAGES, INDEX, layer("base", 1), layer("java", ReleaseCheck.MAX_BYTES)),
                image(Platform.LINUX_ARM64, PACKAGES, Optional.empty(), layer("java", 1)));

        assertThatThrownBy(() -> ReleaseCheck.require(images, NOW))
                .isInstanceOf(BundleFailure.class)
                .hasMessageContainingAll(
                        "linux/amd64 has 57671681 compressed bytes (base 1, java 57671680), expected at most 57671680",
                        "linux/arm64 lacks Debian's security updates");
    }

    @Test
    void anExpiredIndexIsRefused() {
        PlatformImage image = image(Platform.LINUX_AMD64, PACKAGES, INDEX, layer("java", 1));

        assertThatThrownBy(() -> ReleaseCheck.require(List.of(image), NOW.plusSeconds(1)))
                .hasMessageContaining("the index of trixie-security expired at 2026-12-01T00:00:00Z");
    }

    @Test
    void aGivenBaseImageNeedsNoIndex_andItsSizeDoesNotCount() {
        Layer base = layer(BaseImage.LAYER_PREFIX + 1, ReleaseCheck.MAX_BYTES);
        PlatformImage image = image(Platform.LINUX_AMD64, List.of(), Optional.empty(), base, layer("java", 1));

        assertThatCode(() -> ReleaseCheck.require(List.of(image), NOW)).doesNotThrowAnyException();
    }

    private static PlatformImage image(
            Platform platform, List<PackageRecord> packages, Optional<DebianRelease> index, Layer... layers) {
        return new PlatformImage(
                platform, new Descriptor(MediaType.IMAGE_MANIFEST, DIGEST, 1), List.of(layers), packages, index, "25");
    }

    private static Layer layer(String name, long bytes) {
        return new Layer(name, new Descriptor(MediaType.LAYER_GZIP, DIGEST, bytes), DIGEST, true);
    }
}
