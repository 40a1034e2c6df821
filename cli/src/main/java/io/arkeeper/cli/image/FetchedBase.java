package io.arkeeper.cli.image;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.image.ImageRequest;
import io.arkeeper.bundle.oci.BlobDirectory;
import io.arkeeper.bundle.oci.ImageReference;
import io.arkeeper.bundle.oci.Index;
import io.arkeeper.bundle.oci.LayoutWriter;
import io.arkeeper.bundle.oci.Platform;
import io.arkeeper.bundle.registry.DockerConfig;
import io.arkeeper.bundle.registry.Pause;
import io.arkeeper.bundle.registry.Pull;
import io.arkeeper.bundle.registry.Registry;
import io.arkeeper.bundle.registry.RegistryAddress;
import io.arkeeper.bundle.registry.RetryPolicy;
import io.arkeeper.bundle.registry.SystemCertificates;
import io.arkeeper.bundle.registry.TrustedCertificates;
import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The inputs of an image build, after fetching the base image if {@code --base} names one in a registry.
 *
 * <p>Credentials are those of docker or podman; CAs are the system's, or those in the file SSL_CERT_FILE.
 */
public final class FetchedBase implements AutoCloseable {

    private static final Pattern IMAGE =
            Pattern.compile("([A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+(:[0-9]+)?|[A-Za-z0-9-]+:[0-9]+|localhost)"
                    + "/[a-z0-9][a-z0-9._/-]*(?=[:@])(:[A-Za-z0-9_][A-Za-z0-9._-]*)?(@sha256:[0-9a-f]{64})?");

    private final ImageRequest request;
    private final Optional<Path> folder;

    private FetchedBase(ImageRequest request, Optional<Path> folder) {
        this.request = request;
        this.folder = folder;
    }

    /** @param request from the options; a base that is not a file is taken for the name of an image */
    public static FetchedBase of(ImageRequest request, Map<String, String> environment) throws IOException {
        if (request.base().isEmpty() || Files.exists(request.base().get())) {
            return new FetchedBase(request, Optional.empty());
        }
        String text = request.base().get().toString();
        if (!IMAGE.matcher(text).matches()) {
            throw BundleFailure.badInput(
                    "--base is '%s', expected a file or an image with its registry; use base.tar or registry.example.com/debian:12"
                            .formatted(text));
        }
        Path folder = Files.createTempDirectory("arkeeper-base-");
        FetchedBase fetched = new FetchedBase(request.on(folder.resolve("base.tar")), Optional.of(folder));
        try {
            fetched.fetch(ImageReference.parse(text), environment, folder);
            return fetched;
        } catch (IOException | RuntimeException e) {
            fetched.close();
            throw e;
        }
    }

    private void fetch(ImageReference image, Map<String, String> environment, Path folder) throws IOException {
        BlobDirectory blobs = new BlobDirectory(folder.resolve("blobs"));
        RegistryAddress address = RegistryAddress.parse(image.registry(), false);
        String repository = image.repository();
        Path home = Path.of(System.getProperty("user.home"));
        try (Registry registry = new Registry(
                address,
                DockerConfig.usual(environment, home)
                        .find(RegistryAddress.parse(address.host() + "/" + repository, false)),
                TrustedCertificates.of(Optional.empty(), SystemCertificates.ofThisMachine(environment)),
                RetryPolicy.DEFAULT,
                Pause.REAL,
                InstantSource.system())) {
            Index root = new Pull(registry, repository, blobs).image(image.reference(), request.platforms());
            if (root.manifests().isEmpty()) {
                throw BundleFailure.badInput("%s has no image for %s; give a base for that platform"
                        .formatted(
                                image.full(),
                                request.platforms().stream()
                                        .map(Platform::toString)
                                        .collect(Collectors.joining(" or "))));
            }
            new LayoutWriter(blobs, Instant.EPOCH).write(folder.resolve("base.tar"), root, Optional.empty());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("stopped", e);
        }
    }

    /** The build request, with a base on this machine. */
    public ImageRequest request() {
        return request;
    }

    @Override
    public void close() throws IOException {
        if (folder.isPresent()) {
            Directories.delete(folder.get());
        }
    }
}
