package io.arkeeper.bundle.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.deb.DebFile;
import io.arkeeper.bundle.deb.VerifiedDeb;
import io.arkeeper.bundle.oci.BlobDirectory;
import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Java runtime's layer: the parts of a JDK that the member, ZooKeeper's client and people who debug them need.
 *
 * <p>Linking takes seconds and compressing it longer, so the finished layer is cached under a key of all inputs, and
 * its digest is verified before use.
 */
final class JavaRuntime {

    static final String HOME = "opt/java";

    /** Checked against jdeps by a test. Comments explain modules that are loaded by name only. */
    static final List<String> MODULES = List.of(
            "java.base",
            BeansOnly.MODULE,
            "java.instrument", // -javaagent
            "java.logging",
            "java.management",
            "java.naming",
            "java.security.jgss", // Kerberos for clients and between members
            "java.security.sasl",
            "java.xml",
            "jdk.crypto.ec", // empty since JDK 22, but some TLS settings name it
            "jdk.httpserver",
            "jdk.jcmd", // jcmd, jstack and jmap inside a pod
            "jdk.jfr",
            "jdk.management",
            "jdk.management.agent", // remote JMX, if configured
            "jdk.naming.dns",
            "jdk.net", // HttpCore names its socket options
            "jdk.security.auth",
            "jdk.security.jgss",
            "jdk.unsupported"); // netty's Unsafe

    private static final String LAYOUT = "5"; // increment it when the same inputs give another layer

    /** The package with the JDK's modules. */
    static final String DEBIAN_JDK = "openjdk-" + Jlink.FEATURE + "-jdk-headless";

    private static final String MODULE_FILES = "usr/lib/jvm/java-" + Jlink.FEATURE + "-openjdk-";

    private final Jlink jlink;
    private final Processor processor;
    private final Optional<VerifiedDeb> debianJdk;
    private final Path cache;
    private final BlobDirectory blobs;
    private final Instant modified;

    /**
     * A runtime for a processor.
     *
     * @param jdk has the linker, and the modules if no other JDK is given
     * @param debianJdk package {@link #DEBIAN_JDK} of the processor; needed if it is not this machine's
     */
    JavaRuntime(
            Path jdk,
            Processor processor,
            Optional<VerifiedDeb> debianJdk,
            Path cache,
            BlobDirectory blobs,
            Instant modified) {
        this.jlink = new Jlink(jdk);
        this.processor = processor;
        this.debianJdk = debianJdk;
        this.cache = cache;
        this.blobs = blobs;
        this.modified = modified;
    }

    /** The version and vendor that the JDK reports, e.g. {@code Temurin-25.0.3+9}. */
    String version() throws IOException {
        String linker = jlink.version();
        return debianJdk.map(deb -> "Debian-" + deb.record().version()).orElse(linker);
    }

    Layer layer() throws IOException {
        return new LayerCache(cache.resolve("runtime"), blobs).get("java", key(), true, this::link);
    }

    private Layer link() throws IOException {
        Path work = Files.createTempDirectory("arkeeper-jlink-");
        try {
            Path linked = work.resolve("java");
            Optional<Path> modules = debianJdk.isPresent()
                    ? Optional.of(modules(debianJdk.get(), processor, Files.createDirectory(work.resolve("modules"))))
                    : Optional.empty();
            jlink.link(MODULES, modules, linked);
            // Only another JDK needs it, to read this runtime's classes.
            Files.deleteIfExists(linked.resolve("lib/jrt-fs.jar"));
            FileTree tree = new FileTree().copyOf(linked, HOME);
            for (Map.Entry<String, FileTree.Node> node : tree.nodes().entrySet()) {
                if (node.getValue() instanceof FileTree.Node.RegularFile file) {
                    processor.requireOwn(node.getKey(), file.content());
                }
            }
            if (debianJdk.isPresent()) {
                DebianBase.addStatus(tree, debianJdk.get());
            }
            return new LayerFiles(modified).write("java", tree, blobs, true);
        } finally {
            Directories.delete(work);
        }
    }

    /** Unpacks the modules of Debian's JDK into a directory, and returns that. */
    static Path modules(VerifiedDeb deb, Processor processor, Path directory) throws IOException {
        String folder = MODULE_FILES + processor.debianName() + "/jmods/";
        new DebFile(deb.file()).data((path, entry, content) -> {
            if (path.startsWith(folder) && entry.isFile()) {
                Files.copy(content, directory.resolve(path.substring(folder.length())));
            }
        });
        return directory;
    }

    /** Everything that affects the bytes of the layer: the JDK, its modules, and how they are packed. */
    private Digest key() throws IOException {
        String inputs = String.join(
                "\n",
                LAYOUT,
                jlink.identity(),
                debianJdk.map(deb -> deb.record().line()).orElse("of the linker"),
                String.join(",", MODULES),
                modified.toString(),
                Runtime.version().toString());
        return Digest.of(inputs.getBytes(UTF_8));
    }
}
