package io.arkeeper.bundle.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.BlobDirectory;
import io.arkeeper.bundle.oci.Descriptor;
import io.arkeeper.bundle.oci.ImageManifest;
import io.arkeeper.bundle.oci.Index;
import io.arkeeper.bundle.oci.MediaType;
import io.arkeeper.bundle.oci.Platform;
import io.arkeeper.bundle.testing.FakeRegistry;
import io.arkeeper.bundle.testing.NoJournal;
import io.arkeeper.bundle.testing.SampleImage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PullTest {

    private static final String REPOSITORY = "base/debian";
    private static final List<Platform> AMD64 = List.of(Platform.LINUX_AMD64);

    @TempDir
    private Path directory;

    private FakeRegistry registry;
    private SampleImage image;
    private BlobDirectory pulled;

    @BeforeEach
    void anImageInARegistry() throws Exception {
        registry = new FakeRegistry();
        image = SampleImage.in(directory.resolve("blobs"), 50_000);
        pulled = new BlobDirectory(directory.resolve("pulled"));
        try (Registry client = client()) {
            new Push(client, image.blobs(), new NoJournal(), PushListener.NONE, 2, List.of())
                    .run(List.of(new PushItem(REPOSITORY, "12", image.index())));
        }
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    @Test
    void theImageForThePlatformIsFetchedAndNoOther() throws Exception {
        Index found = pull("12");

        assertThat(found.manifests()).containsExactly(image.manifests().getFirst());
        Descriptor only = found.manifests().getFirst();
        pulled.verify(only);
        ImageManifest manifest = ImageManifest.read("manifest", pulled.read(only));
        pulled.verify(manifest.config());
        for (Descriptor layer : manifest.layers()) {
            pulled.verify(layer);
        }
        assertThat(pulled.path(only.digest()).getParent().toFile().list())
                .hasSize(2 + manifest.layers().size());
    }

    @Test
    void anArm64ImageIsFoundWithItsVariantAndInDockersFormat() throws Exception {
        String index = new String(image.blobs().read(image.index()), UTF_8)
                .replace("\"architecture\":\"arm64\"", "\"architecture\":\"arm64\",\"variant\":\"v8\"");
        assertThat(index).contains("v8");
        put("as-docker-does", "application/vnd.docker.distribution.manifest.list.v2+json", index);

        assertThat(pull("as-docker-does", List.of(Platform.LINUX_ARM64)).manifests())
                .containsExactly(image.manifests().getLast());
    }

    @Test
    void anIndexMayHoldIndexesAndLeaveOutPlatforms() throws Exception {
        String inner = new String(image.blobs().read(image.index()), UTF_8).replaceAll(",?\"platform\":\\{[^}]*}", "");
        assertThat(inner).doesNotContain("arm64");
        Descriptor nested = put("inner", MediaType.IMAGE_INDEX.name(), inner);
        put("outer", MediaType.IMAGE_INDEX.name(), new String(new Index(List.of(nested)).bytes(), UTF_8));

        assertThat(pull("outer", List.of(Platform.LINUX_ARM64)).manifests())
                .containsExactly(image.manifests().getLast());
    }

    private Descriptor put(String tag, String mediaType, String index) throws InterruptedException {
        byte[] bytes = index.getBytes(UTF_8);
        Descriptor descriptor = Descriptor.of(new MediaType(mediaType), bytes);
        try (Registry client = client()) {
            client.putManifest(REPOSITORY, tag, descriptor, bytes);
        }
        return descriptor;
    }

    @Test
    void aDigestNamesAnImageToo() throws Exception {
        assertThat(pull(image.index().digest().toString()).manifests()).hasSize(1);
        assertThat(pull(image.manifests().getFirst().digest().toString()).manifests())
                .hasSize(1);
    }

    @Test
    void aLayerThatWasChangedIsRefused() {
        Descriptor layer = image.layers().get(1);
        registry.play(exchange -> exchange.getRequestMethod().equals("GET")
                && exchange.getRequestURI().getPath().endsWith(layer.digest().toString())
                && FakeRegistry.answer(exchange, 200, "another layer"));

        assertThatThrownBy(() -> pull("12"))
                .isInstanceOfSatisfying(
                        BundleFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(BundleFailure.Kind.NOT_VERIFIED))
                .hasMessageMatching("registry %s sent sha256:[0-9a-f]{64} for %s@%s; .*"
                        .formatted(registry.host(), REPOSITORY, layer.digest()));
        assertThat(pulled.has(layer.digest())).isFalse();
    }

    @Test
    void aRedirectedLayerIsFetched() throws Exception {
        Descriptor layer = image.layers().get(1);
        registry.play(exchange -> {
            String path = exchange.getRequestURI().getPath();
            if (path.startsWith("/storage/")) {
                // such a URL is signed for one method and must get no password
                boolean welcome = path.equals("/storage/" + exchange.getRequestMethod())
                        && !exchange.getRequestHeaders().containsKey("Authorization");
                if (!welcome) {
                    return FakeRegistry.answer(exchange, 403, "");
                }
                byte[] bytes = image.blobs().open(layer.digest()).readAllBytes();
                boolean head = exchange.getRequestMethod().equals("HEAD");
                exchange.sendResponseHeaders(200, head ? -1 : bytes.length);
                if (!head) {
                    exchange.getResponseBody().write(bytes);
                }
                return true;
            }
            if (!path.endsWith(layer.digest().toString())) {
                return false;
            }
            exchange.getResponseHeaders().add("Location", "/storage/" + exchange.getRequestMethod());
            return FakeRegistry.answer(exchange, 307, "");
        });

        pull("12");

        pulled.verify(layer);
    }

    @Test
    void aMissingImageIsReported() {
        assertThatThrownBy(() -> pull("13"))
                .isInstanceOfSatisfying(
                        BundleFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(BundleFailure.Kind.REGISTRY))
                .hasMessage(
                        "registry %s has no image base/debian under 13; check its name, or log in with docker or podman"
                                .formatted(registry.host()));
    }

    private Index pull(String reference) throws IOException, InterruptedException {
        return pull(reference, AMD64);
    }

    private Index pull(String reference, List<Platform> platforms) throws IOException, InterruptedException {
        try (Registry client = client()) {
            return new Pull(client, REPOSITORY, pulled).image(reference, platforms);
        }
    }

    private Registry client() {
        return new Registry(
                RegistryAddress.parse(registry.host(), false),
                Optional.empty(),
                TrustedCertificates.of(Optional.empty(), new SystemCertificates(Map.of(), List.of())),
                RetryPolicy.DEFAULT,
                pause -> {},
                InstantSource.system());
    }
}
