package io.arkeeper.systemtest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.local.PodNetwork;
import io.arkeeper.core.MemberId;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three plain ZooKeeper servers with the chart's default ticks, at the addresses that members would have. */
final class PlainPods implements AutoCloseable {

    private static final int SERVERS = 3;

    private final PodNetwork network;
    private final List<Process> processes = new ArrayList<>();

    PlainPods(PodNetwork network) {
        this.network = network;
    }

    /**
     * Starts them, and waits until all serve.
     *
     * @param environment of each, by its ordinal
     * @return the leader's ordinal
     */
    int start(Path root, IntFunction<Map<String, String>> environment) throws IOException {
        String servers = IntStream.range(0, SERVERS)
                .mapToObj(ordinal -> "server.%d=%s:2888:3888;2181\n".formatted(ordinal + 1, address(ordinal)))
                .collect(Collectors.joining());
        for (int ordinal = 0; ordinal < SERVERS; ordinal++) {
            Path data = Files.createDirectories(root.resolve("plain-" + ordinal));
            Files.writeString(data.resolve("myid"), Integer.toString(ordinal + 1));
            Path config = Files.writeString(
                    data.resolve("zoo.cfg"),
                    "dataDir=%s\ntickTime=2000\ninitLimit=10\nsyncLimit=5\nadmin.enableServer=false\n%s"
                            .formatted(data, servers));
            List<String> command = new ArrayList<>(network.enter(MemberId.ofOrdinal(ordinal)));
            command.addAll(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    jars(),
                    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                    config.toString()));
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(data.resolve("log").toFile());
            builder.environment().putAll(environment.apply(ordinal));
            processes.add(builder.start());
        }
        List<String> answers = await().atMost(TestEnsemble.DEADLINE)
                .until(() -> IntStream.range(0, SERVERS).mapToObj(this::srvr).toList(), all -> all.stream()
                        .allMatch(answer -> answer.contains("Mode: ")));
        return IntStream.range(0, SERVERS)
                .filter(ordinal -> answers.get(ordinal).contains("Mode: leader"))
                .findFirst()
                .orElseThrow();
    }

    private String address(int ordinal) {
        return network.address(MemberId.ofOrdinal(ordinal));
    }

    private String srvr(int ordinal) {
        try (Socket socket = new Socket(address(ordinal), 2181)) {
            socket.getOutputStream().write("srvr".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            return ""; // it does not listen yet
        }
    }

    private static String jars() throws IOException {
        try (Stream<Path> jars = Files.list(Path.of(System.getProperty("arkeeper.member"), "lib"))) {
            return jars.filter(jar -> !jar.getFileName().toString().startsWith("arkeeper"))
                    .map(Path::toString)
                    .collect(Collectors.joining(":"));
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
