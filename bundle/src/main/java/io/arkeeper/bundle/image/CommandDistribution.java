package io.arkeeper.bundle.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.oci.BlobDirectory;
import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.core.io.Directories;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The command with the Java it runs on, as one compressed tar: unpack it anywhere and run {@code bin/arkeeper}.
 *
 * <p>It takes ten seconds to make and changes only with the command, so it is cached under a key of all inputs.
 */
public final class CommandDistribution {

    /** Checked by running the command. Comments explain modules that are loaded by name only. */
    private static final List<String> MODULES = List.of(
            "java.base",
            "java.logging",
            "java.management",
            "java.naming",
            "java.net.http",
            "java.xml",
            "jdk.crypto.ec", // empty since JDK 22, but some TLS settings name it
            "jdk.httpserver",
            "jdk.jcmd", // for thread dumps of a command that hangs
            "jdk.naming.dns",
            "jdk.unsupported");

    private static final String LAYOUT = "7"; // increment it when the same inputs give another layer
    private static final String REHEARSAL = "io.arkeeper.cli.Rehearsal";
    private static final String TRUSTED = "picocli-"; // see the launcher
    private static final List<String> CACHES = List.of("bundle.aot", "cluster.aot", "help.aot");
    private static final String UNPACKED_HELM = "linux-amd64-"; // the jar with a second copy of the library
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Request request;
    private final BlobDirectory blobs;

    private CommandDistribution(Request request, BlobDirectory blobs) {
        this.request = request;
        this.blobs = blobs;
    }

    /**
     * The inputs.
     *
     * @param lib the folder of the command's jars
     * @param helmLibrary Helm as a native library for this machine, unpacked; a command for another processor has none
     * @param chart the chart's files by their path in its folder
     * @param manual the documents by their path in the checkout, so that their links to those of the chart work here
     *     too
     * @param aot whether to add a cache that makes it start faster, and differs from build to build
     */
    public record Request(
            Path lib,
            Path helmLibrary,
            SortedMap<String, byte[]> chart,
            SortedMap<String, byte[]> manual,
            CommandJava java,
            String version,
            Instant modified,
            boolean aot,
            Path cache) {

        public Request {
            aot = aot && java.isOwn();
        }

        String folder() {
            return CommandDistribution.folder(version);
        }

        /** The jars of the distribution. */
        public List<Path> jars() throws IOException {
            return Directories.list(lib, file -> file.toString().endsWith(".jar")).stream()
                    .filter(file -> !file.getFileName().toString().startsWith(UNPACKED_HELM))
                    .toList();
        }
    }

    /** The top-level directory. */
    public static String folder(String version) {
        return "arkeeper-" + version;
    }

    /** Builds the layer, or takes it from the cache. */
    public static Layer build(Request request, BlobDirectory blobs) throws IOException {
        return new CommandDistribution(request, blobs).layer();
    }

    private Layer layer() throws IOException {
        if (!Files.isDirectory(request.lib()) || !Files.isRegularFile(request.helmLibrary())) {
            throw BundleFailure.environment(
                    "%s has no built command with Helm's library; build it with 'make build', or start this program with ./arkeeper"
                            .formatted(request.lib()));
        }
        return new LayerCache(request.cache().resolve("command"), blobs).get("cli", key(), !request.aot(), this::make);
    }

    private Layer make() throws IOException {
        Path work = Files.createTempDirectory("arkeeper-command-");
        try {
            FileTree tree = request.java().link(MODULES, work, request.folder());
            for (Path jar : request.jars()) {
                tree.file(at("lib/" + jar.getFileName()), Content.of(jar));
            }
            if (request.java().isOwn()) {
                Path helm = Files.copy(
                        request.helmLibrary(),
                        work.resolve(request.helmLibrary().getFileName()));
                GlibcSymbols.lower(helm);
                tree.file(at("native/" + helm.getFileName()), Content.of(helm), 0755);
                tree.file(at("native/NOTICE"), Content.of(script("NOTICE")));
            }
            request.chart().forEach((path, bytes) -> tree.file(at("charts/zookeeper/" + path), Content.of(bytes)));
            request.manual().forEach((path, bytes) -> tree.file(at(path), Content.of(bytes)));
            tree.file(at("bin/arkeeper"), Content.of(launcher()), 0755);
            if (request.aot()) {
                train(work, work.resolve("java")).forEach((name, cache) -> tree.file(at(name), Content.of(cache)));
            }
            return new LayerFiles(request.modified()).write("cli", tree, blobs, !request.aot());
        } finally {
            Directories.delete(work);
        }
    }

    private String at(String path) {
        return request.folder() + "/" + path;
    }

    /**
     * Makes the AOT caches in a training run. The JVM accepts them only if jars and runtime keep their times and sizes.
     */
    private SortedMap<String, Path> train(Path work, Path java) throws IOException {
        Path lib = Files.createDirectory(work.resolve("lib"));
        List<Path> jars = new ArrayList<>();
        for (Path jar : request.jars()) {
            Path copy = lib.resolve(jar.getFileName());
            Files.copy(jar, copy, StandardCopyOption.REPLACE_EXISTING);
            Files.setLastModifiedTime(copy, FileTime.from(request.modified()));
            jars.add(copy);
        }
        Files.setLastModifiedTime(java.resolve("lib/modules"), FileTime.from(request.modified()));
        Path chart = chart(work.resolve("chart"));
        Path stage = Files.createDirectory(work.resolve("rehearsal"));
        List<String> command = new ArrayList<>(List.of( // as in the launcher
                java.resolve("bin/java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx160m",
                "--enable-native-access=ALL-UNNAMED",
                "-Dcom.marcnuri.jkube-helm.skipRemoteJar=true",
                "-Darkeeper.chart=" + chart,
                "-Darkeeper.helm=" + request.helmLibrary()));
        jars.stream()
                .filter(jar -> jar.getFileName().toString().startsWith(TRUSTED))
                .map(jar -> "-Xbootclasspath/a:" + jar)
                .forEach(command::add);
        command.addAll(List.of(
                "-cp",
                jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                REHEARSAL,
                stage.toString()));
        Programs.run("training the AOT caches of the command", command, TIMEOUT);
        SortedMap<String, Path> caches = new TreeMap<>();
        for (String name : CACHES) {
            Path cache = stage.resolve(name);
            if (!Files.isRegularFile(cache)) {
                throw BundleFailure.environment(
                        "the JVM wrote no AOT cache '%s' for the command; build with --no-aot".formatted(name));
            }
            caches.put(name, cache);
        }
        return caches;
    }

    private Path chart(Path folder) throws IOException {
        for (Map.Entry<String, byte[]> file : request.chart().entrySet()) {
            Path copy = folder.resolve(file.getKey());
            Files.createDirectories(copy.getParent());
            Files.write(copy, file.getValue());
        }
        return folder;
    }

    /** Everything that affects the bytes of the layer. */
    private Digest key() throws IOException {
        Map<String, String> inputs = new TreeMap<>();
        for (Path jar : request.jars()) {
            inputs.put("lib/" + jar.getFileName(), Digest.of(jar).toString());
        }
        inputs.put("native/" + request.helmLibrary().getFileName(), Digest.of(request.helmLibrary()) + "");
        request.chart().forEach((path, bytes) -> inputs.put("chart/" + path, Digest.of(bytes) + ""));
        request.manual().forEach((path, bytes) -> inputs.put("manual/" + path, Digest.of(bytes) + ""));
        inputs.put("launcher", launcher());
        inputs.put("jdk", request.java().identity());
        inputs.put(
                "how",
                String.join(
                        "\n",
                        LAYOUT,
                        request.folder(),
                        String.join(",", MODULES),
                        request.modified().toString(),
                        "aot " + request.aot(),
                        Runtime.version().toString()));
        return Digest.of(inputs.toString().getBytes(UTF_8));
    }

    /**
     * The jars are named in it: the JVM accepts the cache only if the class path has the same order as in the training.
     */
    private String launcher() throws IOException {
        return script("arkeeper")
                .replace("@UTF8@", script("utf8.sh"))
                .replace("@HELM@", request.helmLibrary().getFileName().toString())
                .replace(
                        "@JARS@",
                        request.jars().stream()
                                .map(jar -> jar.getFileName().toString())
                                .collect(Collectors.joining(" ")));
    }

    static String script(String name) throws IOException {
        try (InputStream script = MemberDistribution.resource("command/" + name).open()) {
            return new String(script.readAllBytes(), UTF_8);
        }
    }
}
