package io.arkeeper.systemtest.kube;

import java.util.List;
import java.util.Optional;

/** The name of an image in the parts that the chart takes. */
public record ImageName(String registry, String repository, String tag) {

    /** Empty if the tests use the chart's own. */
    public static Optional<ImageName> ofTests() {
        return Cluster.variable("ARKEEPER_TEST_IMAGE").map(ImageName::of);
    }

    static ImageName of(String name) {
        int colon = name.lastIndexOf(':');
        String path = name.substring(0, colon);
        int slash = path.contains(":") ? path.indexOf('/') : -1; // a host with a port can only be the registry
        return new ImageName(
                path.substring(0, Math.max(slash, 0)), path.substring(slash + 1), name.substring(colon + 1));
    }

    public String asValues() {
        return "image: {registry: '%s', repository: '%s', tag: '%s'}\n".formatted(registry, repository, tag);
    }

    public List<String> asOptions() {
        String given = registry.isEmpty() ? "" : "image.registry=" + registry + ",";
        return List.of("--set-string", "%simage.repository=%s,image.tag=%s".formatted(given, repository, tag));
    }
}
