package io.arkeeper.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The user's request to test on a Kubernetes cluster: {@code ARKEEPER_TEST_KUBECONFIG} names its kubeconfig.
 *
 * <p>{@code KUBECONFIG} alone is no request, because it often names a production cluster. It must name the same file,
 * because kubectl, Helm and the command read only that variable.
 */
public final class ClusterRequest {

    private ClusterRequest() {}

    /** Empty if a test with this environment may use the cluster of {@code KUBECONFIG}. */
    public static Optional<String> whyMissing(Map<String, String> environment) {
        String requested = environment.getOrDefault("ARKEEPER_TEST_KUBECONFIG", "");
        if (requested.isBlank()) {
            return Optional.of(
                    "ARKEEPER_TEST_KUBECONFIG is not set; 'make test-cluster' starts a cluster for the tests");
        }
        // A relative path names another file for a program that starts in another folder.
        Path file = Path.of(requested);
        if (!file.isAbsolute() || !Files.isRegularFile(file)) {
            return Optional.of("ARKEEPER_TEST_KUBECONFIG is not the absolute path of a file: " + requested);
        }
        if (!isSameFile(file, Path.of(environment.getOrDefault("KUBECONFIG", "")))) {
            return Optional.of("KUBECONFIG does not name the file of ARKEEPER_TEST_KUBECONFIG; set it to " + requested);
        }
        return Optional.empty();
    }

    private static boolean isSameFile(Path file, Path other) {
        try {
            return other.isAbsolute() && Files.isSameFile(file, other);
        } catch (IOException e) {
            return false;
        }
    }
}
