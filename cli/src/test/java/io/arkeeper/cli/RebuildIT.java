package io.arkeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Local members and their supervisor load classes from the open jars of the checkout for as long as they run. This
 * builds the checkout's POMs, with one resource instead of the sources of each module.
 */
@Tag("long")
final class RebuildIT {

    private static final List<String> MODULES =
            List.of("testing", "core", "server", "member", "member-tools", "bundle", "charts", "cli", "system-test");
    private static final String RESOURCE = "build.txt";

    @TempDir
    private Path copy;

    @TempDir
    private Path opened;

    @Test
    void aBuildReplacesTheJars_andLeavesThoseThatAreOpenUnchanged() throws IOException {
        Files.copy(Checkout.root().resolve("pom.xml"), copy.resolve("pom.xml"));
        for (String module : MODULES) {
            Files.createDirectories(copy.resolve(module).resolve("src/main/resources"));
            Files.copy(
                    Checkout.root().resolve(module).resolve("pom.xml"),
                    copy.resolve(module).resolve("pom.xml"));
        }
        List<Path> jars = List.of(
                jar("member", "core"),
                jar("member", "server"),
                jar("member", "member"),
                jar("member", "member-tools"),
                jar("cli", "core"),
                jar("cli", "bundle"),
                jar("cli", "cli"));
        build("first");
        for (Path jar : jars) {
            Files.createLink(link(jar), jar); // names the same inode, as an open file does
        }

        build("second");

        assertThat(jars).allSatisfy(jar -> {
            assertThat(resource(link(jar))).as("the open file").isEqualTo("first");
            assertThat(resource(jar)).isEqualTo("second");
        });
    }

    private Path jar(String distribution, String module) {
        return copy.resolve(
                "%s/target/dist/lib/arkeeper-%s-%s.jar".formatted(distribution, module, Checkout.version()));
    }

    private Path link(Path jar) {
        return opened.resolve(copy.relativize(jar).getName(0) + "-" + jar.getFileName());
    }

    private void build(String text) throws IOException {
        for (String module : MODULES) {
            Files.writeString(copy.resolve(module).resolve("src/main/resources").resolve(RESOURCE), text);
        }
        Tool.of("mvn", "-B", "-q", "--offline", "-pl", "member-tools,cli", "-am", "-Dmaven.test.skip=true", "package")
                .in(copy)
                .with(Map.of("JAVA_HOME", System.getProperty("java.home")))
                .within(Duration.ofMinutes(3))
                .ok();
    }

    private static String resource(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return new String(zip.getInputStream(zip.getEntry(RESOURCE)).readAllBytes(), UTF_8);
        }
    }
}
