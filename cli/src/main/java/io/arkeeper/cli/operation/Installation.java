package io.arkeeper.cli.operation;

import io.arkeeper.cli.helm.ChartRenderer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * Where the parts of this installation are, as the launcher sets them in system properties.
 *
 * @param command how the user calls this program, for messages
 * @param chart the directory of the chart
 * @param member the directory of the built member
 * @param helmLibrary Helm's unpacked library, if the build has unpacked it
 * @param fromBundle whether it is from a bundle, which has the member program only in its image
 */
public record Installation(String command, Path chart, Path member, Optional<Path> helmLibrary, boolean fromBundle) {

    public static Installation of(Properties properties) {
        return new Installation(
                properties.getProperty("arkeeper.command", "arkeeper"),
                path(properties, "arkeeper.chart").orElse(Path.of("charts", "zookeeper")),
                path(properties, "arkeeper.member").orElse(Path.of("member", "target", "dist")),
                path(properties, "arkeeper.helm"),
                Boolean.parseBoolean(properties.getProperty("arkeeper.from-bundle")));
    }

    private static Optional<Path> path(Properties properties, String name) {
        return Optional.ofNullable(properties.getProperty(name)).map(Path::of).map(Path::toAbsolutePath);
    }

    /** Loads Helm, which takes a moment. */
    public ChartRenderer chartRenderer() {
        return new ChartRenderer(chart, helmLibrary);
    }

    /** A full command line for the user. */
    public String line(String arguments) {
        return command + " " + arguments;
    }
}
