package io.arkeeper.bundle.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.bundle.testing.SampleBundle;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

/** The Dockerfile and the commands of {@code docs/container.md} and the quick start, with Docker and Compose. */
@Tag("internet") // the build fetches packages of Debian and Maven
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DockerIT {

    private static final String RELEASE_NAME =
            "arkeeper/zookeeper:%s-%s".formatted(Checkout.zooKeeperVersion(), Checkout.version());
    private static final String EMPTY = "begins with an empty tree in /var/lib/zookeeper/data";
    private static final String CLIENT = "docker compose exec -T zookeeper zkCli.sh ";
    private static final int BUILD_SECONDS = 3600;

    @TempDir
    static Path directory;

    private DockerEngine docker;

    @BeforeAll
    @Timeout(BUILD_SECONDS)
    void build() throws IOException {
        docker = new DockerEngine(directory);
        docker.awaitReady();
        run("docker import '%s' base".formatted(docker.debian()));
        for (String command : List.of(block("docker build"), "docker build --target build -t stage .")) {
            docker.build(command + " --build-arg BASE=base", Checkout.root(), Duration.ofSeconds(BUILD_SECONDS));
        }
        run("docker run --rm --log-driver none stage cat /image.tar | docker load");
        run("docker tag %s built && docker rmi %<s".formatted(RELEASE_NAME));
    }

    @AfterEach
    void removeContainersAndVolumes() {
        run("docker ps -aq | xargs -r docker rm -f; docker volume prune -f");
    }

    @AfterAll
    void close() {
        if (docker != null) {
            docker.close();
        }
    }

    @Test
    void theDockerfileGivesTheFilesAndSettingsOfImageBuild() throws IOException {
        assertThat(settings("arkeeper")).containsKey("Healthcheck").isEqualTo(settings("built"));
        assertThat(files("arkeeper"))
                .anyMatch(file -> file.startsWith("opt/arkeeper/member.aot "))
                .containsExactlyInAnyOrderElementsOf(files("built"));
        assertThat(run("docker run --rm arkeeper -XX:AOTMode=on -Xmx64m -version"))
                .contains("sharing");
    }

    @Test
    void theNamedVolumeKeepsTheData_alsoForTheOfficialImagesCommand() throws IOException {
        run(block("docker run -d"));
        docker.awaitHealthy("zookeeper");
        assertThat(docker.ask(2181, "srvr")).contains("Mode: leader");
        assertThat(run(block("docker exec"))).contains("Created /greeting", "\nhello\n");
        assertThat(run("docker logs zookeeper")).contains(EMPTY).doesNotContain("is not used");
        assertThat(run("! docker exec zookeeper zkServer.sh start-foreground")).contains("the server runs");

        run("docker rm -fv zookeeper; " + block("docker run -d") + " zkServer.sh start-foreground");

        docker.awaitHealthy("zookeeper");
        assertThat(run("docker exec zookeeper zkCli.sh get /greeting")).contains("\nhello\n");
        assertThat(run("docker stop -t 60 zookeeper; docker wait zookeeper")).endsWith("\n0\n");
        assertThat(run("docker logs zookeeper")).doesNotContain("empty tree");
    }

    @Test
    void dockerLoadsTheFirstPlatformOfABundle(@TempDir Path folder) throws IOException {
        run("docker load -i " + SampleBundle.in(folder).signed("arkeeper.ark"));

        assertThat(run("docker image inspect -f {{.Architecture}} arkeeper/zookeeper:3.10.0-1.2.3"))
                .isEqualTo("amd64\n");
    }

    @Test
    @Timeout(BUILD_SECONDS)
    void theQuickStartPushesTheImageUnderTheNameThatTheChartPulls() throws IOException {
        String registry = docker.startRegistry();
        List<String> commands = ManualPage.of("quick-start.md")
                .script("docker")
                .replace("registry.example.com", registry)
                .lines()
                .toList();
        String pulled = registry + "/platform/" + RELEASE_NAME;

        docker.build(
                commands.getFirst() + " --build-arg BASE=base", Checkout.root(), Duration.ofSeconds(BUILD_SECONDS));
        commands.stream().skip(1).forEach(this::run);

        run("docker rmi %s && docker pull %<s".formatted(pulled));
        assertThat(settings(pulled)).isEqualTo(settings("built"));
    }

    @Test
    void itRunsAShell() {
        assertThat(run("echo 'id -u' | docker run --rm -i arkeeper sh").lines()).contains("1000");
    }

    @Test
    void aNewVolumeAtThePathOfWurstmeistersImageKeepsTheData() {
        String start = "docker run -d --name zookeeper -v old:/opt/zookeeper-3.4.13/data arkeeper";
        run(start);
        docker.awaitHealthy("zookeeper");
        run("docker exec zookeeper zkCli.sh create /a kept");

        run("docker rm -fv zookeeper; " + start);

        docker.awaitHealthy("zookeeper");
        assertThat(run("docker exec zookeeper zkCli.sh get /a")).contains("\nkept\n");
    }

    @Test
    void composePassesOnTheAnonymousVolumesOfTheOfficialImage() throws IOException {
        String service = block("services:").replaceFirst("(?s) +volumes:.*", "");
        writeWithOtherImage(service, "/data", "/datalog");

        up(service);

        assertThat(run("docker compose run --rm -T zookeeper zkCli.sh -server zookeeper get /a"))
                .contains("\nkept\n");
    }

    @Test
    void composePassesOnThoseOfConfluentsImage_ifTheServiceListsThem() throws IOException {
        String service = block("services:");
        writeWithOtherImage(service, "/var/lib/zookeeper/data", "/var/lib/zookeeper/log");

        up(service.replace("    volumes:\n", "    volumes:\n" + block("      - /var/lib") + "\n"));

        assertThat(run(CLIENT + "get /a")).contains("\nkept\n");
    }

    /** The other image has ZooKeeper 3.9's own server, and declares these two folders as volumes. */
    private void writeWithOtherImage(String service, String data, String logs) throws IOException {
        Path context = Files.createTempDirectory(directory, "other");
        Files.writeString(
                context.resolve("zoo.cfg"), "clientPort=2181\ndataDir=%s\ndataLogDir=%s\n".formatted(data, logs));
        Files.writeString(context.resolve("Dockerfile"), """
                FROM arkeeper
                COPY --chown=1000 . /stock
                VOLUME %s %s
                ENTRYPOINT ["java", "-Dzookeeper.admin.enableServer=false", "-cp", "/stock/*:/opt/zookeeper/lib/*", \
                "org.apache.zookeeper.server.quorum.QuorumPeerMain", "/stock/zoo.cfg"]
                """.formatted(data, logs));
        docker.shell("cp '%s'/zookeeper*.jar . && docker build -t other .".formatted(LoneContainers.TEST_JARS))
                .in(context)
                .ok();
        up(service.replace("image: arkeeper", "image: other"));
        assertThat(docker.ask(2181, "srvr")).contains("version: 3.9.");
        run(CLIENT + "create /a kept");
    }

    private void up(String service) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), service);
        run(block("docker compose up"));
    }

    /** Without Docker's records of the build, and the time, which a Dockerfile cannot put into a label. */
    private Map<String, Object> settings(String image) throws IOException {
        Map<String, Object> settings =
                new HashMap<>(JSON.std.mapFrom(run("docker image inspect -f '{{json .Config}}' " + image)));
        settings.keySet().removeAll(List.of("Image", "ArgsEscaped"));
        ((Map<?, ?>) settings.get("Labels")).remove("org.opencontainers.image.created");
        return settings;
    }

    private List<String> files(String image) throws IOException {
        run("docker export -o files.tar $(docker create %s)".formatted(image));
        List<String> files = new ArrayList<>();
        try (var tar = new TarArchiveInputStream(Files.newInputStream(directory.resolve("files.tar")))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                String content = entry.getSize() == 0
                        ? entry.getLinkName()
                        : Digest.of(tar.readAllBytes()) + " " + entry.getLastModifiedTime();
                files.add("%s %o %d:%d %s"
                        .formatted(
                                entry.getName(),
                                entry.getMode(),
                                entry.getLongUserId(),
                                entry.getLongGroupId(),
                                content));
            }
        }
        return files;
    }

    private String run(String script) {
        return docker.shell(script).ok();
    }

    /** The page's block of code that begins so. */
    private static String block(String start) throws IOException {
        return Pattern.compile("```\\w+\n(" + Pattern.quote(start) + ".*?)\n```", Pattern.DOTALL)
                .matcher(Files.readString(Checkout.root().resolve("docs/container.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
