package io.arkeeper.bundle.image;

import static org.awaitility.Awaitility.await;

import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.Containerd;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.jr.ob.JSON;

/** Runs the image as {@code docker run} does, in a containerd of its own. Each container has only a loopback network. */
final class LoneContainers implements AutoCloseable {

    /** The JMX exporter and a stock ZooKeeper, which the module's pom.xml names. */
    static final Path TEST_JARS = Checkout.root().resolve("bundle/target/test-jars");

    /** Docker and Kubernetes mount these, and ctr does not. */
    static final String CGROUPS = "--mount=type=cgroup,src=cgroup,dst=/sys/fs/cgroup,options=ro";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path work;
    private final String image;
    private final Containerd containerd;
    private final Tool ctr;

    LoneContainers(Path work, ImageResult built) throws IOException {
        this.work = work;
        this.image = built.name().full();
        this.containerd = Containerd.start(work);
        this.ctr =
                Tool.require("ctr").arguments("--address", containerd.socket().toString());
        ctr.arguments("images", "import", built.file().toString()).ok();
    }

    static String mount(Path source, String target) {
        return "--mount=type=bind,src=%s,dst=%s,options=rbind:rw".formatted(source, target);
    }

    /** @param options of {@code ctr run} */
    Container run(String... options) throws IOException {
        return runCommand(List.of(options));
    }

    /** @param command replaces the image's entry point and arguments, unless it is empty */
    Container runCommand(List<String> options, String... command) throws IOException {
        String id = newId();
        Tool run = ctr.arguments("run", "--rm").arguments(options.toArray(String[]::new));
        return new Container(id, run.arguments(image, id).arguments(command), () -> {});
    }

    /** With a host name of its own, too. The ctr of Debian 12 has an option for neither, so this edits the specification. */
    Container runAs(int user, String... options) throws IOException {
        String id = newId();
        ctr.arguments("containers", "create")
                .arguments(options)
                .arguments(image, id)
                .ok();
        Map<String, Object> specification = JSON.std.mapFrom(
                ctr.arguments("containers", "info", "--spec", id).ok());
        ctr.arguments("containers", "delete", id).ok();
        String root = Files.createDirectory(work.resolve(id)).toString();
        ctr.arguments("images", "mount", "--rw", image, root).ok();
        Map<Object, Object> process = new HashMap<>((Map<?, ?>) specification.get("process"));
        process.put("user", Map.of("uid", user, "gid", user));
        specification.putAll(Map.of("process", process, "hostname", id, "root", Map.of("path", root)));
        Path file = Files.write(work.resolve(id + ".json"), JSON.std.asBytes(specification));
        return new Container(
                id,
                ctr.arguments("run", "--rm", "--config", file.toString(), id),
                () -> ctr.arguments("images", "unmount", "--rm", root).ok());
    }

    private static String newId() {
        return "lone-" + UUID.randomUUID().toString().substring(0, 8);
    }

    @Override
    public void close() {
        containerd.close();
    }

    final class Container implements AutoCloseable {

        private final String id;
        private final Path log;
        private final Process process;
        private final Runnable cleanUp;

        private Container(String id, Tool run, Runnable cleanUp) throws IOException {
            this.id = id;
            this.log = work.resolve(id + ".log");
            this.process = run.builder().redirectOutput(log.toFile()).start();
            this.cleanUp = cleanUp;
        }

        /** Waits until the command of the image's health check succeeds. */
        Container awaitHealthy() {
            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(300)).until(() -> {
                if (!process.isAlive()) {
                    throw new AssertionError(log());
                }
                return command(ImageBuilder.HEALTH_CHECK.stream()).run().exitCode() == 0;
            });
            return this;
        }

        String exec(String script) {
            return command(Stream.of("sh", "-c", script)).ok();
        }

        /** The option for another container that shares this one's network. */
        String network() {
            String task = ctr.arguments("tasks", "list")
                    .ok()
                    .lines()
                    .filter(line -> line.startsWith(id))
                    .findFirst()
                    .orElseThrow();
            return "--with-ns=network:/proc/%s/ns/net".formatted(task.split(" +", -1)[1]);
        }

        private Tool command(Stream<String> command) {
            return ctr.arguments("tasks", "exec", "--exec-id", newId(), id).arguments(command.toArray(String[]::new));
        }

        /** Its exit code after SIGTERM. */
        int stop() throws InterruptedException {
            ctr.arguments("tasks", "kill", id).ok();
            return exitCode();
        }

        int exitCode() throws InterruptedException {
            if (!process.waitFor(TIMEOUT)) {
                throw new AssertionError("the container does not end");
            }
            return process.exitValue();
        }

        String log() throws IOException {
            return Files.readString(log);
        }

        @Override
        public void close() {
            await().atMost(TIMEOUT).until(() -> {
                if (process.isAlive()) {
                    ctr.arguments("tasks", "kill", "--signal", "KILL", id).run();
                }
                return !process.isAlive();
            });
            cleanUp.run();
        }
    }
}
