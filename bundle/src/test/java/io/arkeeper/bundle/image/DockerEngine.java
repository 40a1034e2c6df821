package io.arkeeper.bundle.image;

import static org.awaitility.Awaitility.await;

import io.arkeeper.testing.Containerd;
import io.arkeeper.testing.OtherPrograms;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A separate Docker with Compose, from {@code scripts/docker-tools}. Its bridges and published ports are in a network
 * namespace of their own. Only a build reaches other machines.
 */
final class DockerEngine implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path home;
    private final Path tools = OtherPrograms.require("dockerd").getParent();
    private final Containerd containerd;
    private final Process daemon;
    private final List<Process> registries = new ArrayList<>();

    DockerEngine(Path home) throws IOException {
        this.home = home;
        Path plugins = Files.createDirectories(home.resolve(".docker/cli-plugins"));
        Files.createSymbolicLink(plugins.resolve("docker-compose"), OtherPrograms.require("docker-compose"));
        Files.writeString(home.resolve("daemon.json"), "{\"deprecated-key-path\": \"%s/key.json\"}".formatted(home));
        containerd = Containerd.start(home.resolve("c"));
        daemon = shell("""
                        exec unshare --net sh -c 'ip link set lo up && exec "$@"' - dockerd --host "$DOCKER_HOST" \
                        --config-file ~/daemon.json --data-root ~/data --exec-root ~/run --pidfile ~/pid \
                        --iptables=false --ip-masq=false --ip-forward=false --containerd %s
                        """.formatted(containerd.socket()))
                .builder()
                .redirectOutput(home.resolve("dockerd.log").toFile())
                .start();
    }

    void awaitReady() {
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
            if (!daemon.isAlive()) {
                throw new AssertionError(Files.readString(home.resolve("dockerd.log")));
            }
            return shell("docker version").run().exitCode() == 0;
        });
    }

    /** Runs {@code docker build} with BuildKit. It downloads through slirp4netns, which needs no firewall rule. */
    void build(String command, Path context, Duration limit) throws IOException {
        String pid = Long.toString(daemon.pid());
        Process network = Tool.require("slirp4netns")
                .arguments("--configure", "--mtu=65520", "--disable-host-loopback", pid, "tap0")
                .builder()
                .redirectOutput(home.resolve("slirp4netns.log").toFile())
                .start();
        try {
            await().atMost(TIMEOUT)
                    .until(() ->
                            Files.readString(Path.of("/proc", pid, "net/route")).contains("tap0\t00000000"));
            shell(command + " --network host")
                    .with(Map.of("DOCKER_BUILDKIT", "1"))
                    .in(context)
                    .within(limit)
                    .ok();
        } finally {
            network.destroy();
            network.onExit().join();
        }
    }

    /** Starts a registry on this engine's loopback, for which Docker needs no TLS, and returns its host. */
    String startRegistry() throws IOException {
        Path config = Files.writeString(home.resolve("registry.yaml"), """
                version: 0.1
                storage: {filesystem: {rootdirectory: %s}}
                http: {addr: "127.0.0.1:5000"}
                """.formatted(home.resolve("registry")));
        Tool inside = Tool.of("nsenter", "--net", "--target", Long.toString(daemon.pid()));
        registries.add(inside.arguments(OtherPrograms.require("docker-registry").toString(), "serve", config.toString())
                .builder()
                .redirectOutput(home.resolve("registry.log").toFile())
                .start());
        Tool connect = inside.arguments("bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/5000");
        await().atMost(TIMEOUT).until(() -> connect.run().exitCode() == 0);
        return "127.0.0.1:5000";
    }

    /** The files of a small Debian 13. */
    Path debian() {
        return tools.resolve("debian.tar");
    }

    /** Commands in which {@code docker} reaches only this engine. */
    Tool shell(String script) {
        return Tool.of("bash", "-euo", "pipefail", "-c", script)
                .atHome(home)
                .without(name -> name.startsWith("DOCKER_") || name.startsWith("COMPOSE_"))
                .with(Map.of("PATH", tools + ":" + System.getenv("PATH"), "DOCKER_HOST", "unix://" + home + "/d.sock"))
                .within(TIMEOUT);
    }

    /** The answer to a four-letter word at a published port. */
    String ask(int port, String word) {
        String script = "exec 3<>/dev/tcp/127.0.0.1/%d && printf %s >&3 && cat <&3".formatted(port, word);
        return Tool.of("nsenter", "--net", "--target", Long.toString(daemon.pid()), "bash", "-c", script)
                .ok();
    }

    void awaitHealthy(String container) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
            String state = shell("docker inspect -f '{{.State.Status}} {{.State.Health.Status}}' " + container)
                    .ok();
            if (!state.startsWith("running")) {
                throw new AssertionError(shell("docker logs " + container).ok());
            }
            return state.contains(" healthy");
        });
    }

    @Override
    public void close() {
        registries.forEach(Process::destroy);
        daemon.destroy();
        daemon.onExit().join();
        containerd.close();
        shell("umount ~/run/netns/default").run(); // Docker leaves it after --network host
    }
}
