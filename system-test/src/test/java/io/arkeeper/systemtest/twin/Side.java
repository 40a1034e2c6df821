package io.arkeeper.systemtest.twin;

import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.MemberTraining;
import io.arkeeper.cli.local.HostsFile;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.LocalKubelet;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.release.RenderedRelease;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.systemtest.bench.Commands;
import io.arkeeper.systemtest.bench.SupervisedServer;
import io.arkeeper.systemtest.bench.SupervisedServer.Probe;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.network.Link;
import io.arkeeper.systemtest.power.FileSystem;
import io.arkeeper.systemtest.power.PowerSupply;
import io.arkeeper.systemtest.twin.Disturbance.When;
import io.arkeeper.systemtest.twin.Disturbance.With;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members or the plain servers of a case, on new volumes. Only this class tells the two kinds apart. */
final class Side implements AutoCloseable, PowerSupply.Supervisor {

    /** For steps that must succeed, also on a busy machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final long VOLUME_BYTES = 160L << 20;

    /** Leaves processor time to the other side during a crash loop. */
    private static final Duration BACK_OFF_STEP = Duration.ofSeconds(3);

    /** A new log then begins after 500 to 1,000 writes. */
    private static final Map<String, String> SMALL_LOGS = Map.of("snapCount", "1000");

    /** The leader then does not read its log for a follower that lags, but sends a full copy. */
    private static final Map<String, String> NO_SYNC_FROM_LOG = Map.of("snapshotSizeFactor", "-1");

    private final Equipment equipment;
    private final With with;
    private final Path work;
    private final Map<String, String> zooCfg = new LinkedHashMap<>();
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Map<Role, Node> roles = new EnumMap<>(Role.class);
    private Optional<PowerSupply> power = Optional.empty();

    /** @param work gets the servers' logs and the images of their volumes */
    Side(Equipment equipment, With with, When when, Path work) {
        this.equipment = equipment;
        this.with = with;
        this.work = work;
        if (with == With.NO_FORCE_SYNC) {
            zooCfg.put("forceSync", "no");
        }
        if (when == When.NEW_LOG) {
            zooCfg.putAll(SMALL_LOGS);
        }
        if (when == When.FULL_COPY) {
            zooCfg.putAll(NO_SYNC_FROM_LOG);
        }
    }

    /** Returns when all serve. */
    void start() throws IOException {
        switch (equipment.kind()) {
            case MEMBERS -> startMembers();
            case PLAIN -> startPlain();
        }
        awaitRoles();
    }

    /** Returns when all serve, and gives them the roles that they have then. */
    void awaitRoles() {
        until("all serve", () -> nodes().stream().allMatch(node -> node.server().hasMode()));
        until("one leads", this::findRoles);
    }

    /** From the rendered chart, with its defaults. */
    private void startMembers() throws IOException {
        TestRelease values = TestRelease.WITH_DEFAULT_TICKS.with("servers: " + servers());
        for (Map.Entry<String, String> key : zooCfg.entrySet()) {
            values = values.with("extraConfig: {%s: '%s'}".formatted(key.getKey(), key.getValue()));
        }
        if (with == With.LOG_VOLUME) {
            values = values.with("txnLog: {storage: 1Gi}");
        }
        RenderedRelease release = values.read(values.manifest(equipment.chart()));
        MemberDistribution member = new MemberDistribution(equipment.home());
        MemberTraining.train(member);
        InstanceDirectory directory = new InstanceDirectory(Files.createDirectories(work));
        HostsFile.write(release, equipment.network(), directory.hosts());
        LocalKubelet kubelet = new LocalKubelet(
                release,
                member,
                directory,
                equipment.network(),
                pod -> equipment.network().address(release.id(pod)));
        mount(ordinal -> kubelet.claims(pod(ordinal)));
        for (int ordinal = 0; ordinal < servers(); ordinal++) {
            List<Path> volumes = kubelet.claims(pod(ordinal));
            Layout layout = Layout.MEMBER.below(volumes.getFirst());
            Path logs = with == With.LOG_VOLUME ? volumes.getLast() : layout.logs();
            ProcessBuilder command = kubelet.command(pod(ordinal), true);
            start(ordinal, command, Probe.LIVEZ, volumes, DatabaseFiles.in(layout.data(), logs));
        }
    }

    private void startPlain() throws IOException {
        Commands commands = new Commands(equipment.home(), work, servers(), "128m");
        IntFunction<List<Path>> volumesOf = ordinal -> {
            Path data = commands.volumeOfPlain(ordinal);
            return with == With.LOG_VOLUME ? List.of(data, data.resolveSibling("txnlog")) : List.of(data);
        };
        mount(volumesOf);
        for (int ordinal = 0; ordinal < servers(); ordinal++) {
            List<Path> volumes = volumesOf.apply(ordinal);
            StringJoiner lines = new StringJoiner("\n");
            zooCfg.forEach((key, value) -> lines.add(key + "=" + value));
            if (with == With.LOG_VOLUME) {
                lines.add("dataLogDir=" + volumes.getLast());
            }
            ProcessBuilder command = equipment.enter(
                    commands.plain(equipment::address, ordinal, Optional.empty(), lines.toString()), ordinal);
            start(ordinal, command, Probe.RUOK, volumes, DatabaseFiles.in(volumes.getFirst(), volumes.getLast()));
        }
    }

    private int servers() {
        return with.roles().size();
    }

    private void mount(IntFunction<List<Path>> volumesOf) throws IOException {
        Map<String, List<Path>> claims = new LinkedHashMap<>();
        for (int ordinal = 0; ordinal < servers(); ordinal++) {
            claims.put(pod(ordinal), volumesOf.apply(ordinal));
            for (Path volume : volumesOf.apply(ordinal)) {
                Files.createDirectories(volume);
            }
        }
        power = Optional.of(PowerSupply.of(this, claims, work.resolve("images"), FileSystem.EXT4, VOLUME_BYTES));
    }

    private void start(int ordinal, ProcessBuilder command, Probe probe, List<Path> volumes, DatabaseFiles files) {
        String pod = pod(ordinal);
        SupervisedServer server = SupervisedServer.started(
                equipment.equip(command, pod), equipment.address(ordinal), probe, BACK_OFF_STEP, log(pod));
        nodes.put(pod, new Node(pod, equipment.place(ordinal), server, volumes, files));
    }

    Path log(String pod) {
        return work.resolve(pod + ".log");
    }

    private static String pod(int ordinal) {
        return "zk-zookeeper-" + ordinal;
    }

    private boolean findRoles() {
        Optional<Node> leader =
                nodes().stream().filter(node -> node.server().leads()).findFirst();
        leader.ifPresent(first -> {
            List<Node> ordered =
                    Stream.concat(Stream.of(first), nodes().stream()).distinct().toList();
            for (int i = 0; i < ordered.size(); i++) {
                roles.put(with.roles().get(i), ordered.get(i));
            }
            roles.forEach((role, node) -> node.server().note("takes this server for the " + role));
        });
        return leader.isPresent();
    }

    void until(String what, Callable<Boolean> condition) {
        await("%s: %s".formatted(equipment.kind(), what))
                .atMost(TIMEOUT)
                .pollInSameThread()
                .dontCatchUncaughtExceptions() // those of the other side
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .until(condition);
    }

    Equipment equipment() {
        return equipment;
    }

    PowerSupply power() {
        return power.orElseThrow();
    }

    List<Node> nodes() {
        return List.copyOf(nodes.values());
    }

    Node node(Role role) {
        return roles.get(role);
    }

    List<Node> nodes(List<Role> some) {
        return some.stream().map(roles::get).toList();
    }

    /** Both directions between each of these and each other server. */
    Set<Link> linksOf(List<Node> some) {
        return some.stream()
                .flatMap(one -> nodes().stream()
                        .filter(other -> !other.equals(one))
                        .flatMap(other -> Link.between(one.place(), other.place()).stream()))
                .collect(Collectors.toSet());
    }

    /** Adds a line to each server's log. */
    void note(String what) {
        nodes().forEach(node -> node.server().note(what));
    }

    @Override
    public Optional<ProcessHandle> process(String pod) {
        return nodes.get(pod).server().process();
    }

    @Override
    public void stop(String pod) {
        nodes.get(pod).server().suspendRestarts();
    }

    @Override
    public void awaitEnd(List<String> pods) {
        pods.forEach(pod -> nodes.get(pod).server().stop());
    }

    @Override
    public void close() {
        nodes().forEach(node -> node.server().close());
        power.ifPresent(PowerSupply::close);
    }
}
