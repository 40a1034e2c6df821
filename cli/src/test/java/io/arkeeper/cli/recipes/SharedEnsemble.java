package io.arkeeper.cli.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.LocalMembers;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.StateHome;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.cli.testing.HelmSecret;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.ApplicationsReport.Refusal;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.jr.ob.JSON;

/** Three members of {@code arkeeper up} with TLS. The Secrets come from a fake cluster that has their manifest and answers. */
final class SharedEnsemble {

    static final String NAMESPACE = "prod"; // that of the fake cluster

    private static final Path CHART = Path.of("..", "charts", "zookeeper").toAbsolutePath();
    private static final Path MEMBER =
            Path.of("..", "member", "target", "dist").toAbsolutePath().normalize();
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private final Path state;
    private final InstanceDirectory directory;

    SharedEnsemble(Path state) {
        this.state = state;
        this.directory = new InstanceDirectory(state.resolve("myzk"));
    }

    /** @param values with an entry, by its name */
    void start(Map<String, String> values) throws IOException {
        Path users = Files.write(
                state.resolve("users.env"),
                values.keySet().stream()
                        .map(name -> name + "=password-of-" + name)
                        .toList());
        List<String> up = new ArrayList<>(List.of("up", "myzk", "-n", NAMESPACE, "--detach", "--timeout", "180"));
        up.addAll(List.of("--users", users.toString(), "--set", "heap=128M,tls.enabled=true"));
        for (Map.Entry<String, String> entry : values.entrySet()) {
            up.add("-f");
            up.add(Files.writeString(state.resolve(entry.getKey() + ".yaml"), entry.getValue())
                    .toString());
        }
        succeed(Run.of(Run.context(state, CHART, MEMBER, ""), up.toArray(String[]::new)));
    }

    void stop() {
        Run.of(Run.context(state, CHART, MEMBER, ""), "down", "myzk");
    }

    private static String succeed(Run run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private Instance instance() {
        return new StateHome(state).instance("myzk").orElseThrow();
    }

    List<PodStatus> pods() {
        return instance().pods();
    }

    Path hosts() {
        return directory.hosts();
    }

    private FakeCluster cluster() throws IOException {
        String manifest = Files.readString(directory.manifest());
        return FakeCluster.installed(new HelmSecret(1, "deployed", FakeCluster.NOW, Map.of(), manifest));
    }

    /** What {@code application secret} prints, by key. */
    Map<String, String> secret(String name) throws IOException {
        FakeCluster cluster = cluster();
        Runnable deliver = () -> pods().forEach(pod -> cluster.saying(pod.pod(), ApplicationsReport.PATH, answer(pod)));
        deliver.run();
        cluster.whenAPodChanges(_ -> deliver.run());
        String yaml = succeed(Run.of(Run.withCluster(state, cluster, ""), "application", "secret", name));
        return Tree.of("Secret", new Load(LoadSettings.builder().build()).loadFromString(yaml))
                .textsByKey("stringData");
    }

    /** A certificate from the chart's CA, with its key. */
    String certificate(String commonName) throws IOException {
        Map<String, String> authority = cluster()
                .get("/api/v1/namespaces/%s/secrets/myzk-zookeeper-tls-ca".formatted(NAMESPACE))
                .orElseThrow()
                .textsByKey("data");
        for (String key : List.of("tls.crt", "tls.key")) {
            Files.write(state.resolve(key), Base64.getDecoder().decode(authority.get(key)));
        }
        String request =
                "req -x509 -CA tls.crt -CAkey tls.key -newkey rsa:2048 -noenc -keyout - -subj /CN=" + commonName;
        return Tool.require("openssl")
                .arguments(request.split(" ", -1))
                .arguments("-addext", "basicConstraints=CA:FALSE")
                .in(state)
                .errorsApart()
                .ok();
    }

    private HttpGet.Answer answer(PodStatus pod) {
        MemberReport member = await().atMost(DEADLINE)
                .until(() -> Optional.ofNullable(LocalMembers.ask(instance()).get(pod.pod())), Optional::isPresent)
                .orElseThrow();
        return HttpGet.from(pod.address(), Ensemble.controlPort(member), ApplicationsReport.PATH, DEADLINE);
    }

    /** Those that the members have recorded since they started, for the clients of an application. */
    List<Refusal> refusalsOf(String name) throws IOException {
        List<Refusal> refusals = new ArrayList<>();
        for (PodStatus pod : pods()) {
            refusals.addAll(Tree.of("applications", JSON.std.mapFrom(answer(pod).body()))
                    .as(ApplicationsReport.class)
                    .refusals());
        }
        // A request without the login counts for the path's owner.
        refusals.removeIf(
                each -> !each.client().application().orElse(each.application()).equals(name));
        return refusals;
    }

    /** Returns when the killed member serves again. */
    void killLeader() {
        PodStatus leader = await().atMost(DEADLINE)
                .until(this::leader, Optional::isPresent)
                .orElseThrow();
        leader.process().orElseThrow().kill();
        // A clean end replaces the pod. Otherwise the back-off would double with each kill, up to five minutes.
        PodStatus restarted = awaitNextProcess(leader);
        restarted.process().orElseThrow().terminate();
        awaitNextProcess(restarted);
    }

    private PodStatus awaitNextProcess(PodStatus before) {
        return await()
                .atMost(DEADLINE)
                .until(
                        this::pods,
                        all -> all.stream()
                                .allMatch(pod -> pod.isReady() && !pod.process().equals(before.process())))
                .stream()
                .filter(pod -> pod.pod().equals(before.pod()))
                .findAny()
                .orElseThrow();
    }

    private Optional<PodStatus> leader() {
        Map<String, MemberReport> members = LocalMembers.ask(instance());
        return pods().stream()
                .filter(pod ->
                        members.containsKey(pod.pod()) && members.get(pod.pod()).role() == ServerRole.LEADER)
                .findAny();
    }
}
