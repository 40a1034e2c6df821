package io.arkeeper.bundle.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.core.io.Directories;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Makes the AOT cache in a training run: three members on loopback addresses.
 *
 * <p>The recorded member is first a follower and, after the leader stops, the leader, so that the cache covers both
 * roles. It asks the Kubernetes API for the size of the ensemble, like any member in a pod.
 * The cache differs from run to run, and holds no secrets: it has only classes and objects of the JDK.
 */
public final class AotTraining {

    private static final Duration TIMEOUT = Duration.ofMinutes(5); // enough for a busy machine with a slow disk
    private static final int POLL_INTERVAL_MS = 50;
    private static final int SERVERS = 3;
    private static final int TICK_TIME_MS = 500;
    private static final int RECORDED = 2; // the highest id leads first, then the next one
    private static final int FURTHER_ELECTIONS = 5;
    private static final String HEAP = "256m"; // compressed pointers, like any heap below 32 GiB

    private final List<String> java;

    /** @param java the command that starts the member's JVM, with flags and class path, without an AOT cache */
    public AotTraining(List<String> java) {
        this.java = List.copyOf(java);
    }

    /** Runs the training, which takes some seconds, and writes the cache to this file. */
    public void write(Path aot) throws IOException {
        Path work = Files.createTempDirectory("arkeeper-training-");
        try {
            train(work, aot);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while training the AOT cache", e);
        } finally {
            Directories.delete(work);
        }
    }

    private void train(Path work, Path aot) throws IOException, InterruptedException {
        List<TrainingMember> members = new ArrayList<>();
        String network = "127.%d.%d"
                .formatted(
                        ThreadLocalRandom.current().nextInt(64, 127),
                        ThreadLocalRandom.current().nextInt(256));
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        for (int ordinal = 0; ordinal < SERVERS; ordinal++) {
            hosts.append("%s.%d zk-%d.zk.training.svc.cluster.local zk-peers.training.svc.cluster.local%n"
                    .formatted(network, ordinal + 1, ordinal));
        }
        Files.writeString(work.resolve("hosts"), hosts);
        MemberConfigFiles.write(Files.createDirectory(work.resolve("config")), SERVERS, TICK_TIME_MS);
        try (TrainingApi api = TrainingApi.start(work.resolve("service-account"), network + ".99", SERVERS)) {
            for (int ordinal = 0; ordinal < SERVERS; ordinal++) {
                List<String> recording = ordinal + 1 == RECORDED ? recording(aot) : List.of();
                members.add(TrainingMember.start(work, java, network, ordinal, recording, api.environment()));
            }
            for (TrainingMember member : members) {
                member.awaitReady();
            }
            TrainingMember recorded = members.get(RECORDED - 1);
            recorded.exercise(java);
            members.getLast().stop();
            // On a busy machine the recorded member can lack the last transaction, and then loses the election.
            for (int again = 0; again < FURTHER_ELECTIONS && !recorded.winsAgainst(members.getFirst()); again++) {
                members.getFirst().stop();
                members.set(0, TrainingMember.start(work, java, network, 0, List.of(), api.environment()));
            }
            recorded.awaitRole("leader");
            recorded.exercise(java);
            api.requireRequest();
            recorded.process().destroy();
            members.getFirst().kill(); // no longer needed; making the cache uses all processors
            recorded.stop();
        } finally {
            members.forEach(TrainingMember::kill);
        }
        if (!Files.isRegularFile(aot)) {
            throw BundleFailure.environment("the JVM wrote no AOT cache: %s; build with --no-aot"
                    .formatted(members.get(RECORDED - 1).lastLine()));
        }
    }

    /**
     * Leaves out method profiles: with them, the JVM spends time at each start on compiling code that is needed much
     * later. Leaves out machine code too, which could need instructions that the node's CPU lacks.
     */
    private static List<String> recording(Path aot) {
        return List.of(
                "-XX:AOTCacheOutput=" + aot,
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTRecordTraining",
                "-XX:-AOTAdapterCaching");
    }

    /** One member of the training. */
    private record TrainingMember(Process process, String address, Path log) {

        static TrainingMember start(
                Path work,
                List<String> java,
                String network,
                int ordinal,
                List<String> recording,
                Map<String, String> kubernetes)
                throws IOException {
            String address = network + "." + (ordinal + 1);
            Path log = work.resolve("zk-" + ordinal + ".log");
            List<String> command = new ArrayList<>(java);
            command.addAll(recording);
            command.addAll(List.of(
                    "-Djdk.net.hosts.file=" + work.resolve("hosts"),
                    "-Xms" + HEAP,
                    "-Xmx" + HEAP,
                    "io.arkeeper.member.Main"));
            ProcessBuilder builder = withoutSettingsOfThisMachine(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            Map<String, String> environment = builder.environment();
            environment.putAll(new HashMap<>(Map.of(
                    "ARKEEPER_POD_NAME",
                    "zk-" + ordinal,
                    "ARKEEPER_NAMESPACE",
                    "training",
                    "ARKEEPER_CONFIG",
                    work.resolve("config").toString(),
                    "ARKEEPER_DATA",
                    work.resolve("zk-" + ordinal).toString(),
                    "ARKEEPER_BIND_ADDRESS",
                    address)));
            environment.putAll(kubernetes);
            return new TrainingMember(builder.start(), address, log);
        }

        void awaitReady() throws IOException, InterruptedException {
            await("became ready", () -> get("/readyz").statusCode() == 200);
        }

        void awaitRole(String role) throws IOException, InterruptedException {
            await("became " + role, () -> hasRole(role));
            awaitReady();
        }

        /** Waits until one of the two leads, and both serve. */
        boolean winsAgainst(TrainingMember other) throws IOException, InterruptedException {
            await("took part in an election", () -> hasRole("leader") || other.hasRole("leader"));
            other.awaitReady();
            awaitReady();
            return holdsNow(() -> hasRole("leader"));
        }

        private boolean hasRole(String role) throws IOException, InterruptedException {
            return get("/api/v1/member").body().replace(" ", "").contains("\"role\":\"" + role + "\"");
        }

        /** Sends requests like those of probes, Prometheus and clients. */
        void exercise(List<String> java) throws IOException, InterruptedException {
            for (String path : List.of("/livez", "/readyz", "/startupz", "/metrics", "/api/v1/member")) {
                await("answered " + path, () -> get(path).statusCode() == 200);
            }
            List<String> command = new ArrayList<>(java);
            command.addAll(List.of("-Xmx64m", "io.arkeeper.member.client.LineClient", address + ":2181"));
            Process client = withoutSettingsOfThisMachine(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (Writer requests = client.outputWriter(UTF_8)) {
                String node = "/training-" + System.nanoTime();
                for (String request : List.of("create", "set")) {
                    requests.write("%s %s value%n".formatted(request, node));
                }
                for (String request : List.of("get", "exists", "sync")) {
                    requests.write("%s %s%n".formatted(request, node));
                }
                requests.write("quit\n");
            }
            if (!client.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                client.destroyForcibly();
                throw failure("served a client");
            }
        }

        /** Stops it cleanly: a recording JVM writes its cache when it exits. */
        void stop() throws InterruptedException {
            process.destroy();
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw failure("ended");
            }
        }

        void kill() {
            process.destroyForcibly();
            try {
                process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        String lastLine() {
            try {
                List<String> lines = Files.readAllLines(log);
                return lines.isEmpty() ? "it printed nothing" : lines.getLast();
            } catch (IOException e) {
                return "its log cannot be read";
            }
        }

        private interface Condition {
            boolean holds() throws IOException, InterruptedException;
        }

        private void await(String what, Condition condition) throws InterruptedException {
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (!holdsNow(condition)) {
                if (System.nanoTime() > deadline || process.waitFor(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
                    throw failure(what);
                }
            }
        }

        private static boolean holdsNow(Condition condition) throws InterruptedException {
            try {
                return condition.holds();
            } catch (IOException e) {
                return false; // not listening yet
            }
        }

        private HttpResponse<String> get(String path) throws IOException, InterruptedException {
            try (HttpClient client = HttpClient.newHttpClient()) {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + ":8080" + path))
                        .timeout(Duration.ofSeconds(5))
                        .build();
                return client.send(request, HttpResponse.BodyHandlers.ofString());
            }
        }

        private BundleFailure failure(String what) {
            return BundleFailure.environment(
                    "training the AOT cache: the member on %s never %s (%s); build with --no-aot"
                            .formatted(address, what, lastLine()));
        }
    }

    private static ProcessBuilder withoutSettingsOfThisMachine(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.matches("(ARKEEPER|JAVA|_JAVA|JDK_JAVA)_.*"));
        return builder;
    }
}
