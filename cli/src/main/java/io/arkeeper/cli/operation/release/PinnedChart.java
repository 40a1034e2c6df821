package io.arkeeper.cli.operation.release;

import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A temporary copy of the chart that renders only as one revision of a release. Helm upgrades whichever revision it
 * finds, but creates each revision only once. So with this copy it applies nothing if another change came first.
 */
record PinnedChart(Path directory) implements AutoCloseable {

    /** @param isHeld passed as a file, because Helm would keep a value for later upgrades */
    static PinnedChart of(Path chart, int revision, boolean isHeld) {
        try (Stream<Path> files = Files.walk(chart.toRealPath())) {
            Path original = chart.toRealPath();
            Path copy = Files.createTempDirectory("arkeeper-chart");
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = copy.resolve(original.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
            Files.writeString(
                    copy.resolve("templates/revision.yaml"),
                    "{{- if ne (int .Release.Revision) %s }}{{ fail \"another change of the release came first; run the command again\" }}{{ end -}}"
                            .formatted(revision));
            // QuorumGuard has asked the members, so the chart must not refuse because of the pods' readiness.
            Files.writeString(Files.createDirectories(copy.resolve("files")).resolve("quorum-checked"), "true");
            if (isHeld) {
                Files.writeString(copy.resolve("files/rollout-hold"), "quorum");
            }
            return new PinnedChart(copy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            Directories.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
