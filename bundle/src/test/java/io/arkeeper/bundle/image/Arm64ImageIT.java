package io.arkeeper.bundle.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.bundle.oci.ImageConfig;
import io.arkeeper.bundle.oci.ImageManifest;
import io.arkeeper.bundle.oci.LayoutReader;
import io.arkeeper.bundle.oci.Platform;
import io.arkeeper.bundle.testing.SilentProgress;
import io.arkeeper.core.io.Directories;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a member of the arm64 image on any processor: QEMU's user-mode emulation runs its JVM. It takes minutes, so
 * {@code make test-arm64} runs it and no other target does.
 */
@Tag("internet") // fetches the packages of the base image
@EnabledIfSystemProperty(named = "arm64", matches = "true", disabledReason = "it takes minutes: run 'make test-arm64'")
final class Arm64ImageIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final String EMULATOR = "qemu-aarch64-static";
    private static final String ADDRESS = "127.87.64.1"; // used only by this test, like the names

    @TempDir
    private Path directory;

    private final List<Process> processes = new ArrayList<>();
    private Path root;

    @AfterEach
    void stop() throws IOException {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        Directories.delete(directory.resolve("root")); // JUnit would warn of each link in it
    }

    @Test
    void aMemberServesAndStops() throws Exception {
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "SKIPPED: chroot needs root");
        ImageConfig image = unpacked();

        Process member = start(image);
        awaitReady(member);

        assertThat(client("create /arm64 here\nget /arm64\nquit\n"))
                .contains("] Created /arm64\n", "] here\n")
                .doesNotContain("WARNING");
        member.destroy();
        assertThat(member.onExit().join().exitValue()).isZero();
        assertThat(snapshots())
                .as("written with a native library of the image")
                .isNotEmpty()
                .allMatch(name -> name.endsWith(".snappy"));
    }

    /** The root file system with the emulator in it, and what the chart mounts. */
    private ImageConfig unpacked() throws IOException {
        ImageRequest request = request();
        ImageResult built = ImageBuilder.build(request, new SilentProgress());
        ImageResult.PlatformImage image = built.images().getFirst();
        root = Files.createDirectory(directory.resolve("root"));
        LayerFiles.unpack(image.layers(), request.blobs(), root);
        Files.copy(Tool.require(EMULATOR).program(), root.resolve(EMULATOR));
        Files.writeString(root.resolve("etc/hosts"), ADDRESS + " zk-0.zk.default.svc.cluster.local zk-0\n");
        MemberConfigFiles.write(root.resolve("etc/arkeeper"), 1, 2000);
        Files.writeString(
                root.resolve("etc/arkeeper/member.properties"),
                "zooCfg.snapshot.compression.method=snappy\n",
                StandardOpenOption.APPEND);
        Path volume = root.resolve("var/lib/zookeeper");
        Directories.delete(volume); // a pod's volume hides the image's folders, which were unpacked as root's
        Files.setPosixFilePermissions(Files.createDirectory(volume), PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.setPosixFilePermissions(root.resolve("tmp"), PosixFilePermissions.fromString("rwxrwxrwx"));
        try (LayoutReader layout = LayoutReader.open(built.file())) {
            ImageManifest manifest = ImageManifest.read("manifest", layout.read(image.manifest()));
            return ImageConfig.read("config", layout.read(manifest.config()));
        }
    }

    private ImageRequest request() {
        ImageRequest defaults =
                ImageRequest.of(Checkout.member(), directory.resolve("arm64.tar"), Checkout.imageCache());
        return new ImageRequest(
                defaults.memberDistribution(),
                defaults.output(),
                defaults.name(),
                List.of(Platform.LINUX_ARM64),
                defaults.base(),
                defaults.debs(),
                defaults.debianMirror(),
                defaults.debianKeyring(),
                defaults.refresh(),
                defaults.aot(),
                defaults.jdk(),
                defaults.created(),
                defaults.revision(),
                defaults.cache());
    }

    private Process start(ImageConfig image) throws IOException {
        List<String> command = new ArrayList<>(image.execution().entryPoint());
        command.set(0, "/opt/java/bin/java"); // the emulator runs no script, and has no seccomp
        command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1")); // compiling is what emulation takes longest for
        command.addAll(image.execution().command());
        return emulated(image.execution().env(), command, log());
    }

    private Path log() {
        return directory.resolve("member.log");
    }

    private String client(String commands) throws IOException {
        Path output = Files.createTempFile(directory, "client-", ".txt");
        List<String> command = List.of(
                "/opt/java/bin/java",
                "@/opt/arkeeper/client.args",
                "org.apache.zookeeper.ZooKeeperMain",
                "-server",
                ADDRESS + ":2181");
        Process client = emulated(List.of(), command, output);
        try (Writer input = client.outputWriter(UTF_8)) {
            input.write(commands);
        }
        assertThat(client.onExit().join().exitValue())
                .as(Files.readString(output))
                .isZero();
        return Files.readString(output);
    }

    /** The root is a mount of its own, because Java looks up the mount of a file. */
    private Process emulated(List<String> environment, List<String> command, Path output) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind \"$1\" \"$1\" && mount -t proc proc \"$1/proc\" && root=$1 && shift"
                        + " && exec chroot --userspec=1000:1000 \"$root\" \"$@\"",
                "sh",
                root.toString(),
                "/" + EMULATOR));
        all.addAll(command);
        ProcessBuilder builder =
                new ProcessBuilder(all).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().clear();
        environment.forEach(
                variable -> builder.environment().put(variable.split("=", 2)[0], variable.split("=", 2)[1]));
        builder.environment().put("PATH", System.getenv("PATH")); // this machine's, to find unshare and chroot
        builder.environment().put("ARKEEPER_POD_NAME", "zk-0");
        builder.environment().put("ARKEEPER_NAMESPACE", "default");
        builder.environment().put("ARKEEPER_CONFIG", "/etc/arkeeper");
        builder.environment().put("ARKEEPER_DATA", "/var/lib/zookeeper");
        builder.environment().put("ARKEEPER_BIND_ADDRESS", ADDRESS);
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    private void awaitReady(Process member) throws IOException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest probe = HttpRequest.newBuilder(URI.create("http://%s:8080/readyz".formatted(ADDRESS)))
                    .timeout(Duration.ofSeconds(30))
                    .build();
            await("the member is ready")
                    .atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .failFast("it ended", () -> !member.isAlive())
                    .until(() -> http.send(probe, HttpResponse.BodyHandlers.ofString())
                                    .statusCode()
                            == 200);
        } catch (ConditionTimeoutException | TerminalFailureException e) {
            throw new AssertionError(e.getMessage() + "\n" + Files.readString(log()), e);
        }
    }

    private List<String> snapshots() throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("var/lib/zookeeper/data"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("snapshot."))
                    .toList();
        }
    }
}
