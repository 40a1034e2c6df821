package io.arkeeper.systemtest.bench;

import io.arkeeper.cli.MemberTraining;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.OldFiles;
import io.arkeeper.testing.ClientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The commands that start the servers of an ensemble, each on its own address: plain {@code QuorumPeerMain} or members,
 * with the same jars, JVM and heap. Members have their flags and their AOT cache, as in the image.
 *
 * @param home the member's distribution
 * @param work where each has its directory
 * @param most the maximum number of servers
 * @param heap of each, as {@code -Xmx} takes it
 * @param settings of members, lines of {@code member.properties}
 */
public record Commands(Path home, Path work, int most, String heap, List<String> settings) {

    public Commands(Path home, Path work, int most, String heap) {
        this(home, work, most, heap, List.of());
    }

    static String address(int subnet, int ordinal) {
        return "127.0.%d.%d".formatted(subnet, ordinal + 1);
    }

    static IntFunction<String> addresses(int subnet) {
        return ordinal -> address(subnet, ordinal);
    }

    /** Plain servers have the members' collector, and otherwise the JVM's defaults. */
    private List<String> java(String... more) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseG1GC", "-Xms" + heap, "-Xmx" + heap));
        command.addAll(Arrays.asList(more));
        return command;
    }

    /** A server in a quorum with dynamic reconfiguration, like members. */
    ProcessBuilder plain(int subnet, int ordinal) throws IOException {
        return plain(ordinal, quorum(addresses(subnet)));
    }

    /**
     * @param keys for TLS with clients and between servers
     * @param zooCfg further lines, which take precedence
     */
    public ProcessBuilder plain(IntFunction<String> addresses, int ordinal, Optional<ClientFiles> keys, String zooCfg)
            throws IOException {
        return plain(
                ordinal,
                quorum(addresses)
                        + keys.map(files -> tls(addresses.apply(ordinal), files))
                                .orElse("")
                        + zooCfg);
    }

    private static String tls(String address, ClientFiles files) {
        return """
                serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
                secureClientPortAddress=%s
                secureClientPort=%d
                sslQuorum=true
                ssl.keyStore.location=%3$s
                ssl.trustStore.location=%4$s
                ssl.hostnameVerification=false
                ssl.quorum.keyStore.location=%3$s
                ssl.quorum.trustStore.location=%4$s
                ssl.quorum.hostnameVerification=false
                """.formatted(address, Members.SECURE_CLIENTS, files.keys(), files.authorities());
    }

    private String quorum(IntFunction<String> addresses) {
        String servers = IntStream.range(0, most)
                .mapToObj(other -> "server.%d=%2$s:2888:3888;%2$s:2181\n".formatted(other + 1, addresses.apply(other)))
                .collect(Collectors.joining());
        return "standaloneEnabled=false\nreconfigEnabled=true\n" + servers;
    }

    private ProcessBuilder plain(int ordinal, String members) throws IOException {
        Path directory = Files.createDirectories(work.resolve("p" + ordinal));
        Path data = Files.createDirectories(directory.resolve("data"));
        Files.writeString(data.resolve("myid"), "%d\n".formatted(ordinal + 1));
        Path config = directory.resolve("zoo.cfg");
        if (!Files.exists(config)) { // afterwards the server rewrites it
            Files.writeString(config, """
                    dataDir=%s
                    tickTime=2000
                    initLimit=10
                    syncLimit=5
                    maxClientCnxns=1000
                    admin.enableServer=false
                    4lw.commands.whitelist=srvr,ruok
                    %s""".formatted(data, members));
        }
        Path logback = Files.writeString(directory.resolve("logback.xml"), """
                <configuration><appender name="C" class="ch.qos.logback.core.ConsoleAppender"><encoder>
                <pattern>%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n</pattern></encoder></appender>
                <root level="INFO"><appender-ref ref="C"/></root></configuration>
                """);
        return new ProcessBuilder(java(
                "-Dlogback.configurationFile=file:" + logback,
                "-cp",
                zooKeeperJars().collect(Collectors.joining(":")),
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                config.toString()));
    }

    /** Sets the wanted number of members, which running members read too. */
    void wantServers(int servers) throws IOException {
        for (int ordinal = 0; ordinal < most; ordinal++) {
            Path directory = Files.createDirectories(work.resolve("m" + ordinal));
            Path next = Files.writeString(directory.resolve("next"), "servers=%d\n".formatted(servers));
            Files.move(next, directory.resolve("ensemble.properties"), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Call {@link #wantServers} first; {@code options} are for the JVM. */
    ProcessBuilder member(int subnet, int ordinal, String... options) throws IOException {
        return member(subnet, ordinal, Map.of(), options);
    }

    /** The same with more in its environment. */
    ProcessBuilder member(int subnet, int ordinal, Map<String, String> more, String... options) throws IOException {
        IntFunction<String> addresses = addresses(subnet);
        Path directory = Files.createDirectories(work.resolve("m" + ordinal));
        Files.writeString(
                directory.resolve("hosts"),
                IntStream.range(0, most)
                        .mapToObj(other -> "%s zk-%d.zk-headless.bench.svc.cluster.local\n"
                                .formatted(addresses.apply(other), other))
                        .collect(Collectors.joining()));
        List<String> properties = new ArrayList<>(settings);
        properties.add("service=zk-headless");
        Files.write(directory.resolve("member.properties"), properties);
        MemberDistribution distribution = new MemberDistribution(home);
        MemberTraining.train(distribution);
        List<String> command = distribution.java(List.of("-Xms" + heap, "-Xmx" + heap));
        command.addAll(List.of(options));
        command.addAll(List.of("-Djdk.net.hosts.file=" + directory.resolve("hosts"), "io.arkeeper.member.Main"));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("ARKEEPER_")); // the caller's are not the member's
        builder.environment().put("ARKEEPER_POD_NAME", "zk-" + ordinal);
        builder.environment().put("ARKEEPER_NAMESPACE", "bench");
        builder.environment().put("ARKEEPER_CONFIG", directory.toString());
        builder.environment().put("ARKEEPER_DATA", directory.resolve("data").toString());
        builder.environment().put("ARKEEPER_BIND_ADDRESS", addresses.apply(ordinal));
        builder.environment().putAll(more);
        return builder;
    }

    Path volumeOfMember(int ordinal) {
        return work.resolve("m" + ordinal).resolve("data");
    }

    public Path volumeOfPlain(int ordinal) {
        return work.resolve("p" + ordinal).resolve("data");
    }

    /** Does what a member's hourly purge does. */
    void purgeMember(int ordinal) throws IOException {
        Path volume = volumeOfMember(ordinal);
        new OldFiles(new DatabaseFiles(volume.resolve("data"), volume.resolve("log"))).purge(3);
    }

    void purgePlain(int ordinal) throws IOException {
        Path data = volumeOfPlain(ordinal);
        new OldFiles(new DatabaseFiles(data, data)).purge(3);
    }

    List<Path> snapshotsOfMember(int ordinal) throws IOException {
        return snapshotsIn(work.resolve("m" + ordinal).resolve("data/data/version-2"));
    }

    List<Path> snapshotsOfPlain(int ordinal) throws IOException {
        return snapshotsIn(work.resolve("p" + ordinal).resolve("data/version-2"));
    }

    /** Deletes the database of a plain server that does not run. */
    void wipePlain(int ordinal) throws IOException {
        delete(volumeOfPlain(ordinal));
    }

    private static List<Path> snapshotsIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches("snapshot[.][0-9a-f]+([.](gz|snappy))?"))
                    .toList();
        }
    }

    /** Deletes the volume of a member that does not run. */
    void emptyMember(int ordinal) throws IOException {
        delete(volumeOfMember(ordinal));
    }

    void deleteData() throws IOException {
        delete(work);
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private Stream<String> zooKeeperJars() throws IOException {
        try (Stream<Path> jars = Files.list(home.resolve("lib"))) {
            return jars
                    .filter(jar -> !jar.getFileName().toString().startsWith("arkeeper"))
                    .sorted()
                    .map(Path::toString)
                    .toList()
                    .stream();
        }
    }
}
