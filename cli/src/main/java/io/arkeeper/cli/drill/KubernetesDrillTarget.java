package io.arkeeper.cli.drill;

import io.arkeeper.cli.command.ClusterOptions.Connection;
import io.arkeeper.cli.command.CommandFailure;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.command.ReleaseName;
import io.arkeeper.cli.kube.Cluster.PodName;
import io.arkeeper.cli.kube.EnsembleSnapshot;
import io.arkeeper.cli.kube.PodCondition;
import io.arkeeper.cli.kube.PodCondition.Serves;
import io.arkeeper.cli.kube.PodProcess;
import io.arkeeper.cli.kube.PodView;
import io.arkeeper.cli.local.ClientProcess;
import io.arkeeper.core.SecondJvm;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TlsReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Pods of a cluster. Clients run in members' pods, so that they do not measure the network path to the cluster. */
final class KubernetesDrillTarget implements DrillTarget {

    private static final List<String> CLIENT = SecondJvm.inPod(List.of("io.arkeeper.member.client.LineClient"));

    private static final String SESSION = Long.toString(Drill.SESSION.toMillis());

    private final Connection connection;
    private final ReleaseName name;

    KubernetesDrillTarget(Connection connection, ReleaseName name) {
        this.connection = connection;
        this.name = name;
    }

    @Override
    public State state() {
        EnsembleSnapshot now = snapshot();
        return new State(
                now.conditions().stream()
                        .map(condition -> new MemberPod(
                                condition.pod(),
                                now.pod(condition.pod()).map(PodView::uid).orElse(""),
                                isReady(condition)))
                        .toList(),
                now.members(),
                now.health());
    }

    private static boolean isReady(PodCondition condition) {
        return condition instanceof Serves;
    }

    @Override
    public ClientProcess clientOf(String pod) {
        return client(pod, List.of("127.0.0.1:" + snapshot().set().orElseThrow().clientPort(), SESSION));
    }

    @Override
    public ClientProcess clientOfAll(String host) {
        EnsembleSnapshot now = snapshot();
        MemberReport leader = now.health()
                .leader()
                .filter(member -> member.config().isPresent())
                .orElseThrow(() ->
                        new CommandFailure(ExitCode.NO_QUORUM, now.health().sentence()));
        return client(host, arguments(leader, now.set().orElseThrow().clientPort()));
    }

    /** With TLS alone, a member's clientPort can be reached only from its own pod. */
    static List<String> arguments(MemberReport leader, int clientPort) {
        Optional<Integer> securePort = leader.tls().flatMap(TlsReport::securePort);
        String connect = leader.config().orElseThrow().seats().values().stream()
                .map(seat -> seat.host() + ":" + securePort.orElse(clientPort))
                .collect(Collectors.joining(","));
        return securePort.isPresent() ? List.of(connect, SESSION, "tls") : List.of(connect, SESSION);
    }

    private ClientProcess client(String pod, List<String> arguments) {
        List<String> command = new ArrayList<>(CLIENT);
        command.addAll(arguments);
        PodProcess process = connection.cluster().exec(new PodName(connection.namespace(), pod), command);
        return new ClientProcess(process.input(), process.output(), () -> ", it ran in " + pod, process::close);
    }

    @Override
    public void delete(List<String> pods) {
        pods.parallelStream().forEach(pod -> connection
                .cluster()
                .delete("/api/v1/namespaces/%s/pods/%s".formatted(connection.namespace(), pod)));
    }

    private EnsembleSnapshot snapshot() {
        return connection.snapshots(name).progress().requireAnswers();
    }
}
