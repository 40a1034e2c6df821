package io.arkeeper.systemtest.adopt;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.Main;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.ensemble.MemberRequest;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.ProcessId;
import io.arkeeper.cli.local.StateHome;
import io.arkeeper.core.adopt.AdoptionState;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The local ensemble {@code moved}, run by real commands in processes of their own. */
public final class MovedEnsemble implements AutoCloseable {

    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String NAME = "moved";

    private final Path root;
    private final Path member;
    private final List<RunningProgram> commands = new ArrayList<>();

    /** @param member the member's distribution */
    public MovedEnsemble(Path root, Path member) {
        this.root = root;
        this.member = member;
    }

    public RunningProgram command(String command, String... options) {
        List<String> line = new ArrayList<>(List.of(
                "env",
                "XDG_STATE_HOME=" + root,
                JAVA,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-Darkeeper.helm=" + helmLibrary(),
                "-Dcom.marcnuri.jkube-helm.skipRemoteJar=true",
                "-Darkeeper.chart=" + Checkout.chart(),
                "-Darkeeper.member=" + member,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                command,
                NAME));
        line.addAll(List.of(options));
        commands.add(RunningProgram.of(line));
        return commands.getLast();
    }

    private static Path helmLibrary() {
        Path unpacked = Checkout.cli().resolve("native");
        try (Stream<Path> files = Files.list(unpacked)) {
            return files.filter(file -> file.toString().endsWith(".so"))
                    .findAny()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public RunningProgram adopt(String servers, String... options) {
        return command(
                "adopt",
                Stream.concat(Stream.of("--local", "--servers", servers), Stream.of(options))
                        .toArray(String[]::new));
    }

    public InstanceDirectory directory() {
        return new StateHome(root.resolve("arkeeper")).of(NAME);
    }

    public Instance instance() {
        return Instance.read(directory().instanceFile()).orElseThrow();
    }

    public String pod(int ordinal) {
        return instance().pods().get(ordinal).pod();
    }

    public Path volume(int ordinal) throws IOException {
        try (Stream<Path> volumes = Files.list(directory().root().resolve("volumes"))) {
            return volumes.filter(volume -> volume.toString().endsWith(pod(ordinal)))
                    .findAny()
                    .orElseThrow();
        }
    }

    private PodStatus status(String pod) {
        return instance().pods().stream()
                .filter(status -> status.pod().equals(pod))
                .findAny()
                .orElseThrow();
    }

    public AdoptionState state() {
        Instance instance = instance();
        return new AdoptionState(
                instance.pods().stream().map(PodStatus::pod).toList(),
                instance.pods().stream()
                        .flatMap(pod ->
                                MemberReports.ask(pod.address(), instance.port(Instance.HTTP), Duration.ofSeconds(5))
                                        .stream())
                        .collect(Collectors.toMap(MemberReport::name, report -> report)));
    }

    public AdoptionState awaitState(String what, Predicate<AdoptionState> expected) {
        return await(what).atMost(OldEnsemble.DEADLINE).until(this::state, expected);
    }

    /** Gives a member an order, as the command does. */
    public HttpGet.Answer order(String pod, String path, Map<String, Object> body) throws IOException {
        return HttpGet.send(
                status(pod).address(), 8081, MemberRequest.post(path, JSON.std.asString(body), OldEnsemble.DEADLINE));
    }

    /** The supervisor then starts the member again. */
    public void kill(String pod) {
        ProcessId process = status(pod).process().orElseThrow();
        process.kill();
        await(pod + " has ended").atMost(OldEnsemble.DEADLINE).until(() -> !process.isAlive());
    }

    /** Kills the supervisor and the members, like a restart of the machine. */
    public void killAll() {
        Instance.read(directory().instanceFile()).ifPresent(instance -> {
            List<ProcessId> all = instance
                    .supervisor()
                    .filter(ProcessId::isAlive)
                    .flatMap(supervisor -> ProcessHandle.of(supervisor.pid()))
                    .stream()
                    .flatMap(supervisor -> Stream.concat(Stream.of(supervisor), supervisor.descendants()))
                    .map(ProcessId::of)
                    .toList();
            all.forEach(ProcessId::kill);
            await("all have ended")
                    .atMost(OldEnsemble.DEADLINE)
                    .until(() -> all.stream().noneMatch(MovedEnsemble::hasThreads));
        });
    }

    /** A killed process keeps its ports until its last thread has ended. */
    private static boolean hasThreads(ProcessId process) {
        String[] threads = Path.of("/proc/" + process.pid(), "task").toFile().list();
        return threads != null && threads.length > 1;
    }

    @Override
    public void close() {
        commands.forEach(command -> System.out.println(command.told()));
        commands.forEach(RunningProgram::close);
        killAll();
    }
}
