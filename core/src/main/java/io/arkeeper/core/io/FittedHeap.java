package io.arkeeper.core.io;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The image's {@code fit-heap.sh}, as the JVMs in a member's container see it. */
public final class FittedHeap {

    private static final Path SCRIPT = Path.of("/opt/arkeeper/bin/fit-heap.sh");

    private FittedHeap() {}

    /** How the command for a member's own second JVM begins. Outside the image, it is only the member's Java. */
    public static List<String> java() {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return isAvailable() ? List.of(SCRIPT.toString(), java) : List.of(java);
    }

    /** False outside the image, and on a base without a shell. */
    public static boolean isAvailable() {
        return Files.isExecutable(SCRIPT) && Files.isExecutable(Path.of("/bin/sh"));
    }

    /** If this JVM's heap was lowered, the memory limit that its whole heap needs. */
    public static Optional<String> advice() {
        return Optional.ofNullable(System.getenv("MEMORY_ADVICE"));
    }
}
