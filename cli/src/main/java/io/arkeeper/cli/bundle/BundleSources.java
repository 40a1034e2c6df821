package io.arkeeper.cli.bundle;

import io.arkeeper.bundle.BundleFailure;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * The inputs of a bundle, which the launcher of a checkout passes as system properties. An unpacked distribution has no
 * member and cannot make bundles.
 */
public record BundleSources(
        Optional<Path> member,
        Optional<Path> chart,
        Optional<Path> lib,
        Optional<Path> helm,
        Optional<Path> documents) {

    public static BundleSources of(Properties properties) {
        return new BundleSources(
                path(properties, "arkeeper.member"),
                path(properties, "arkeeper.chart"),
                path(properties, "arkeeper.lib"),
                path(properties, "arkeeper.helm"),
                path(properties, "arkeeper.documents"));
    }

    private static Optional<Path> path(Properties properties, String name) {
        return Optional.ofNullable(properties.getProperty(name)).map(Path::of).map(Path::toAbsolutePath);
    }

    static Path require(Optional<Path> source) {
        return source.orElseThrow(() -> BundleFailure.environment(
                "this command was unpacked from a bundle and cannot make one; use ./arkeeper of a source checkout"));
    }
}
