package io.arkeeper.cli.bundle;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.bundle.archive.BundleBuilder;
import io.arkeeper.bundle.archive.BundleFile;
import io.arkeeper.bundle.archive.BundleRequest;
import io.arkeeper.bundle.archive.BundleSummary;
import io.arkeeper.bundle.archive.BundleWriter;
import io.arkeeper.bundle.archive.PartKind;
import io.arkeeper.bundle.image.ImageRequest;
import io.arkeeper.bundle.sbom.Component;
import io.arkeeper.bundle.testing.SilentProgress;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The real bundle, and the unpacked command on a system with nothing else. */
@Tag("internet") // fetches the packages of the base image
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class RealBundleIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Path CACHE = Checkout.imageCache();
    private static final Path MEMBER = Path.of("..", "member", "target", "dist");
    private static final Path CHART = Path.of("..", "charts", "zookeeper");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^):#]+)(?:#[^)]*)?\\)"); // to a file, not to the web
    private static final int OLDEST_GLIBC = 17;
    private static final int NOT_VERIFIED = 11;

    @TempDir
    static Path directory;

    private Path file;
    private Path home;

    @BeforeAll
    void unpackTheCommandWithTarOnly() throws Exception {
        file = build("real.ark", CACHE, true, Optional.empty());
        Path target = Files.createDirectory(directory.resolve("target"));
        Output unpacked = clean(target, "tar -xf %1$s get-cli.sh && sh get-cli.sh %1$s".formatted(file));
        assertThat(unpacked).isEqualTo(new Output(0, "./arkeeper-%s/bin/arkeeper\n".formatted(version())));
        home = target.resolve("arkeeper-" + version());
    }

    @Test
    void theCommandVerifiesTheBundleItCameFrom() throws Exception {
        assertThat(command("bundle verify " + file).text())
                .startsWith(file + ": Arkeeper " + version())
                .contains("all match the lock");
        assertThat(command("--version").text()).isEqualTo("arkeeper " + version() + "\n");
        assertThat(command("bundle inspect " + file).text()).contains("org.apache.zookeeper:zookeeper");
    }

    @Test
    void theLinksOfTheChartsReadmeWork() throws IOException {
        Path readme = home.resolve("charts/zookeeper/README.md");

        List<Path> linked = LINK.matcher(Files.readString(readme))
                .results()
                .map(link -> readme.resolveSibling(link.group(1)).normalize())
                .toList();

        assertThat(linked)
                .isNotEmpty()
                .allSatisfy(file -> assertThat(file).startsWith(home).isRegularFile());
        assertThat(home.resolve("docs/install.md")).hasSameTextualContentAs(Path.of("..", "docs", "install.md"));
    }

    @Test
    void theCommandRendersTheValuesForProductionBesideIt() throws Exception {
        assertThat(command("template -f " + home.resolve("charts/zookeeper/values-production.yaml"))
                        .text())
                .contains("kind: NetworkPolicy", "ARKEEPER_CONTROL_TOKEN_FILE");
    }

    @Test
    void itTakesTextAsUtf8WithoutALocale() throws Exception {
        Files.writeString(directory.resolve("值.yaml"), "podAnnotations: {team: 平台组}\n");

        assertThat(command("template -f %s/值.yaml --set podAnnotations.owner=张三".formatted(directory))
                        .text())
                .contains("owner: 张三", "team: 平台组");
    }

    @Test
    void itsCacheIsValidInAnotherDirectory() throws Exception {
        Output output = clean(home, "JAVA_TOOL_OPTIONS=-XX:AOTMode=on bin/arkeeper --version");

        assertThat(output.exitCode()).as(output.text()).isZero();
        assertThat(output.text()).endsWith("arkeeper " + version() + "\n");
    }

    @Test
    void itsJavaLoadsItsHelm() throws Exception {
        Path tests = Path.of(RenderProbe.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Output output = clean(
                home,
                "java/bin/java --enable-native-access=ALL-UNNAMED -Dcom.marcnuri.jkube-helm.skipRemoteJar=true"
                        + " -cp \"lib/*:%s\" %s charts/zookeeper native/helm-linux-amd64.so"
                                .formatted(tests, RenderProbe.class.getName()));

        assertThat(output.text()).contains("kind: StatefulSet", "name: \"myzk-zookeeper\"");
    }

    @Test
    void nothingInItNeedsANewerLibrary() throws IOException {
        List<Path> programs = new ArrayList<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path path : files.filter(Files::isRegularFile).toList()) {
                if (path.toString().endsWith(".so") || path.endsWith("java/bin/java")) {
                    programs.add(path);
                }
            }
        }
        assertThat(programs).hasSizeGreaterThan(10);
        // Helm's library keeps the names of versions that it no longer asks for; OtherMachinesIT loads it.
        assertThat(programs)
                .filteredOn(path -> !path.startsWith(home.resolve("native")))
                .allSatisfy(path ->
                        assertThat(newestGlibc(path)).as(path.toString()).isLessThanOrEqualTo(OLDEST_GLIBC));
    }

    @Test
    void aDamagedBundleIsNotUnpackedAndNotVerified() throws Exception {
        Path damaged = Files.copy(file, directory.resolve("damaged.ark"));
        byte[] bytes = Files.readAllBytes(damaged);
        bytes[bytes.length / 3] ^= 1; // in the command, the largest blob
        Files.write(damaged, bytes);

        assertThat(command("bundle verify " + damaged).exitCode()).isEqualTo(NOT_VERIFIED);
        Output unpacked = clean(directory, "tar -xf %1$s get-cli.sh && sh get-cli.sh %1$s nowhere".formatted(damaged));
        assertThat(unpacked)
                .isEqualTo(new Output(
                        NOT_VERIFIED,
                        "error: %s does not have the command this script is for, or is damaged; copy it again\n"
                                .formatted(damaged)));
        assertThat(directory.resolve("nowhere")).doesNotExist();
        Files.delete(damaged);
    }

    @Test
    void everyJarHasALicenceAndEveryPackageADigest() throws IOException {
        try (BundleFile bundle = BundleFile.open(file)) {
            List<Component> components = BundleSummary.of(bundle).components();

            assertThat(components)
                    .filteredOn(component -> !component.purl().startsWith("pkg:golang/"))
                    .allSatisfy(component -> assertThat(component.licences())
                            .as(component.purl())
                            .isNotEmpty());
            assertThat(components)
                    .filteredOn(component -> component.purl().matches("pkg:(deb|maven)/.*"))
                    .hasSizeGreaterThan(30)
                    .allSatisfy(component ->
                            assertThat(component.sha256()).as(component.purl()).isPresent());
            assertThat(components).extracting(Component::name).contains("helm.sh/helm/v3", "stdlib", "libc6", "preact");
        }
    }

    @Test
    void helmRendersThePackagedChartAsItRendersTheFolder() throws IOException {
        Path packaged = directory.resolve("zookeeper.tgz");
        try (BundleFile bundle = BundleFile.open(file);
                InputStream in =
                        bundle.layout().open(bundle.layer(PartKind.CHART).digest())) {
            Files.copy(in, packaged);
        }

        assertThat(new ChartRenderer(packaged, Optional.empty()).render("myzk", "default", ChartValues.NONE))
                .isEqualTo(new ChartRenderer(CHART, Optional.empty()).render("myzk", "default", ChartValues.NONE));
    }

    @Test
    void withoutTheCachesOfTheJvmItIsTheSameByteForByte() throws IOException {
        Path debs = CACHE.resolve("debian/amd64");
        Path one = build("one.ark", CACHE, false, Optional.of(debs));
        Path two = build("two.ark", directory.resolve("another-cache"), false, Optional.of(debs));

        assertThat(two).hasSameBinaryContentAs(one);
        Files.delete(one);
        Files.delete(two);
    }

    private static Path build(String name, Path cache, boolean aot, Optional<Path> debs) throws IOException {
        Path output = directory.resolve(name);
        ImageRequest plain = ImageRequest.of(MEMBER, output, cache);
        ImageRequest image = new ImageRequest(
                plain.memberDistribution(),
                output,
                plain.name(),
                plain.platforms(),
                plain.base(),
                debs,
                plain.debianMirror(),
                plain.debianKeyring(),
                plain.refresh(),
                aot,
                plain.jdk(),
                plain.created(),
                plain.revision(),
                cache);
        BundleRequest request = new BundleRequest(
                image,
                Path.of("target", "dist", "lib"),
                Path.of("target", "dist", "native", "helm-linux-amd64.so"),
                CHART,
                Path.of(".."));
        new BundleWriter(BundleWriter.Space.OF_THE_FILE_SYSTEM)
                .create(
                        BundleBuilder.build(
                                request, BundleWriter.Space.OF_THE_FILE_SYSTEM, new SilentProgress(), _ -> {}),
                        Optional.empty(),
                        Optional.empty(),
                        output);
        return output;
    }

    private String version() throws IOException {
        try (BundleFile bundle = BundleFile.open(file)) {
            return bundle.version();
        }
    }

    private static int newestGlibc(Path path) throws IOException {
        Matcher matcher =
                Pattern.compile("GLIBC_2[.]([0-9]+)").matcher(new String(Files.readAllBytes(path), ISO_8859_1));
        int newest = 0;
        while (matcher.find()) {
            newest = Math.max(newest, Integer.parseInt(matcher.group(1)));
        }
        return newest;
    }

    private record Output(int exitCode, String text) {}

    private Output command(String arguments) throws Exception {
        return clean(home, "bin/arkeeper " + arguments);
    }

    /** A shell with only PATH in its environment. */
    private static Output clean(Path folder, String script) throws Exception {
        Tool.Result result = Tool.of("/usr/bin/env", "-i", "PATH=/usr/bin:/bin", "sh", "-c", script)
                .in(folder)
                .within(TIMEOUT)
                .run();
        return new Output(result.exitCode(), result.output());
    }
}
