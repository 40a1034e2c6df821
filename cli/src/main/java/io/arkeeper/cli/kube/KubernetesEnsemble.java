package io.arkeeper.cli.kube;

import io.arkeeper.cli.ensemble.AddressHolders;
import io.arkeeper.cli.ensemble.ClientProcess;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleRecords;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.EnsembleState.MemberPod;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.ensemble.Streams;
import io.arkeeper.cli.ensemble.UserName;
import io.arkeeper.cli.ensemble.doctor.Diagnosis;
import io.arkeeper.cli.ensemble.doctor.Finding;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.admission.Admission;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster.PodName;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.doctor.AccessFindings;
import io.arkeeper.cli.kube.doctor.Doctor;
import io.arkeeper.cli.kube.doctor.MonitoringFindings;
import io.arkeeper.cli.kube.doctor.OverlapFindings;
import io.arkeeper.cli.kube.doctor.RollbackFindings;
import io.arkeeper.cli.kube.doctor.ZoneFindings;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.preflight.RejoinCheck;
import io.arkeeper.cli.kube.state.ClusterStatus;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.core.SecondJvm;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TlsReport;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A release in a cluster. Requests go by port-forward through the API server, which also reaches a pod's loopback
 * address; programs run in the members' pods.
 */
public final class KubernetesEnsemble implements Ensemble {
    private static final Duration ACTION_TIMEOUT = Duration.ofMinutes(10); // the member reads its disk again first
    private static final String REVIEW = "/apis/authentication.k8s.io/v1/selfsubjectreviews";
    private static final String LOOPBACK = "127.0.0.1";

    private final Connection connection;
    private final ReleaseName name;
    private volatile Optional<EnsembleSnapshot> lastRead;

    /** Closing it closes the connection. */
    public KubernetesEnsemble(Connection connection, ReleaseName name) {
        this.connection = connection;
        this.name = name;
        this.lastRead = Optional.empty();
    }

    /** Of a release that was just read. */
    public KubernetesEnsemble(Connection connection, EnsembleSnapshot snapshot) {
        this(connection, new ReleaseName(snapshot.name()));
        this.lastRead = Optional.of(snapshot);
    }

    @Override
    public ReleaseName name() {
        return name;
    }

    @Override
    public Optional<String> place() {
        return Optional.of(connection.place());
    }

    @Override
    public String options() {
        return connection.options();
    }

    /** Clusters before 1.28 do not report it. */
    @Override
    public String user() {
        Optional<String> reported;
        try {
            reported = connection
                    .cluster()
                    .post(REVIEW, Map.of("apiVersion", "authentication.k8s.io/v1", "kind", "SelfSubjectReview"))
                    .tree("status")
                    .tree("userInfo")
                    .text("username");
        } catch (ClusterFailure e) {
            reported = Optional.empty();
        }
        return UserName.plain(
                reported.orElse("a user of context " + connection.kubeconfig().context()));
    }

    @Override
    public StatusReport status() {
        EnsembleSnapshot now = connection.snapshots(name).read();
        return new ClusterStatus(now).report(connection.snapshots(name).externalAccess(now));
    }

    @Override
    public Diagnosis diagnose() {
        EnsembleSnapshot now = connection.snapshots(name).read();
        List<Finding> findings = OverlapFindings.with(Doctor.examine(now), now, connection.cluster());
        findings = ZoneFindings.with(findings, now, connection.cluster());
        findings = new RollbackFindings(now, connection.snapshots(name)).corrected(findings);
        findings = AccessFindings.with(findings, connection.snapshots(name).objects());
        return new Diagnosis(
                new ClusterStatus(now).report(), MonitoringFindings.with(findings, now, connection.cluster()));
    }

    @Override
    public EnsembleRecords records() {
        return new KubernetesRecords(connection, name);
    }

    @Override
    public EnsembleState state() {
        EnsembleSnapshot now = read();
        return new EnsembleState(
                now.conditions().stream()
                        .map(condition -> new MemberPod(
                                condition.pod(),
                                now.pod(condition.pod()).map(PodView::uid).orElse(""),
                                condition instanceof PodCondition.Serves,
                                condition.sentence(),
                                LOOPBACK))
                        .toList(),
                now.members(),
                now.health(),
                now.servers(),
                voters().clientPort());
    }

    @Override
    public List<String> pods() {
        return lastRead.orElseGet(this::read).podNames();
    }

    @Override
    public AddressHolders addressHolders() {
        return new AddressHolderReader(connection.cluster(), connection.namespace()).read();
    }

    @Override
    public HttpGet.Answer get(String pod, String path, Duration timeout) {
        return getControl(pod, voters().httpPort(), path, timeout)
                .orFromControlPort(port -> getControl(pod, port, path, timeout));
    }

    @Override
    public HttpGet.Answer getControl(String pod, int controlPort, String path, Duration timeout) {
        return connection.cluster().ask(inNamespace(pod), controlPort, path, timeout);
    }

    @Override
    public HttpGet.Answer postControl(String pod, int controlPort, String path, String body) {
        return connection.cluster().tell(inNamespace(pod), controlPort, path, body, ACTION_TIMEOUT);
    }

    @Override
    public PodProcess java(String pod, List<String> arguments) {
        return connection.cluster().exec(inNamespace(pod), SecondJvm.inPod(arguments));
    }

    @Override
    public OptionalInt run(String pod, List<String> arguments, Streams streams) throws InterruptedException {
        if (streams.input().isPresent()) {
            return connection.cluster().run(inNamespace(pod), SecondJvm.inPod(arguments), streams);
        }
        InputStream line =
                new ByteArrayInputStream(SecondJvm.argumentLine(arguments).getBytes(StandardCharsets.UTF_8));
        return connection
                .cluster()
                .run(
                        inNamespace(pod),
                        SecondJvm.inPodWithArgumentLine(),
                        new Streams(Optional.of(line), streams.output(), streams.error()));
    }

    @Override
    public ClientProcess clientOf(String pod) {
        int clientPort = voters().clientPort();
        return client(pod, argumentsForOne(lastRead.orElseThrow().member(pod), clientPort));
    }

    /** With {@code auth.required}, the client's only credential may be the member's certificate, which needs TLS. */
    static List<String> argumentsForOne(Optional<MemberReport> member, int clientPort) {
        Optional<String> secure = member.filter(report -> report.auth().required())
                .flatMap(report -> report.tls()
                        .flatMap(TlsReport::securePort)
                        .flatMap(port -> report.config().stream()
                                .flatMap(config -> config.seats().values().stream())
                                .filter(seat -> seat.id().value() == report.id())
                                .map(seat -> seat.host() + ":" + port)
                                .findFirst()));
        return ClientProcess.arguments(
                secure.orElse(LOOPBACK + ":" + clientPort), ClientProcess.SESSION, secure.isPresent());
    }

    @Override
    public ClientProcess clientOfAll(String pod) {
        EnsembleHealth health = read().health();
        MemberReport leader = health.leader()
                .filter(member -> member.config().isPresent())
                .orElseThrow(() -> new CommandFailure(ExitCode.NO_QUORUM, health.sentence()));
        return client(pod, argumentsForAll(leader, voters().clientPort()));
    }

    /** With TLS alone, a member's clientPort can be reached only from its own pod. */
    static List<String> argumentsForAll(MemberReport leader, int clientPort) {
        Optional<Integer> securePort = leader.tls().flatMap(TlsReport::securePort);
        String connect = leader.config().orElseThrow().seats().values().stream()
                .map(seat -> seat.host() + ":" + securePort.orElse(clientPort))
                .collect(Collectors.joining(","));
        return ClientProcess.arguments(connect, ClientProcess.SESSION, securePort.isPresent());
    }

    private ClientProcess client(String pod, List<String> arguments) {
        PodProcess process = java(pod, arguments);
        return new ClientProcess(process.input(), process.output(), () -> endOf(process, pod), () -> {
            process.awaitEnd(); // the pod may have memory for only one client
            process.close();
        });
    }

    private static String endOf(PodProcess client, String pod) {
        client.memoryShortage().ifPresent(shortage -> {
            throw new CommandFailure(ExitCode.MEMBER_FAILED, "a client cannot run in %s: %s".formatted(pod, shortage));
        });
        return ", it ran in " + pod;
    }

    @Override
    public void requireRestartable(Consumer<String> warning) {
        List<Tree> sets = connection.snapshots(name).objects().sets();
        new Admission(connection.cluster(), connection.namespace()).require(sets, warning);
        new RejoinCheck(
                        connection.cluster(),
                        lastRead.orElseGet(this::read),
                        connection.cluster().now())
                .require(sets);
    }

    @Override
    public void restart(List<String> pods) {
        pods.parallelStream()
                .forEach(pod -> connection.cluster().delete(ApiResource.PODS.path(connection.namespace(), pod)));
    }

    @Override
    public void close() {
        connection.close();
    }

    private PodName inNamespace(String pod) {
        return new PodName(connection.namespace(), pod);
    }

    private EnsembleSet voters() {
        return lastRead.orElseGet(this::read).set().orElseThrow();
    }

    private EnsembleSnapshot read() {
        EnsembleSnapshot now = connection.snapshots(name).progress().requireAnswers();
        if (!now.isInstalled()) {
            throw new CommandFailure(ExitCode.NOT_RUNNING, status().sentence());
        }
        if (now.isParked()) {
            throw new CommandFailure(ExitCode.NO_QUORUM, now.sentence());
        }
        lastRead = Optional.of(now);
        return now;
    }
}
