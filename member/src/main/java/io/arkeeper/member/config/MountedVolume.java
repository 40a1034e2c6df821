package io.arkeeper.member.config;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A Secret as Kubernetes mounts it: its files are links into the directory that the link {@code ..data} points to. All
 * are read through the target that this link has at the time, so that an update never mixes two versions.
 */
public final class MountedVolume {

    private static final String NEWEST = "..data";

    private final Path directory;

    /** Reads what is in one directory. */
    public interface Reading<T> {
        T from(Path issue) throws IOException;
    }

    public MountedVolume(Path directory) {
        this.directory = directory;
    }

    /**
     * Kubernetes deletes a version once the link points to the next one, so a read that fails for that reason is
     * repeated once.
     */
    public <T> T read(Reading<T> reading) throws IOException {
        Path newest = newest();
        try {
            return reading.from(newest);
        } catch (IOException e) {
            Path now = newest();
            if (now.equals(newest)) {
                throw e;
            }
            return reading.from(now);
        }
    }

    private Path newest() {
        try {
            return directory.resolve(NEWEST).toRealPath();
        } catch (IOException e) {
            return directory; // not mounted by Kubernetes
        }
    }
}
