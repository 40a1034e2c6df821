package io.arkeeper.bundle.image;

import java.io.IOException;
import java.util.List;

/**
 * Scripts that start Java's programs within the memory beside the member, and also under the seccomp profiles of old
 * container runtimes. The latter needs util-linux's {@code enosys}, which {@link DebianBase} has. On a base without a
 * shell, a search of the PATH passes over them.
 */
final class JavaLaunchers {

    /** Comes before the runtime's own folder in the PATH. */
    static final String FOLDER = "/opt/arkeeper/bin";

    private static final List<String> TOOLS =
            List.of("jcmd", "jfr", "jinfo", "jmap", "jps", "jstack", "jstat", "keytool");

    private JavaLaunchers() {}

    static void addTo(FileTree tree) throws IOException {
        String folder = FOLDER.substring(1) + "/";
        tree.file(folder + "java", MemberDistribution.resource("bin/launcher.sh"), 0755);
        tree.file(folder + "fit-heap.sh", MemberDistribution.resource("bin/fit-heap.sh"), 0755);
        TOOLS.forEach(tool -> tree.link(folder + tool, "java"));
    }
}
