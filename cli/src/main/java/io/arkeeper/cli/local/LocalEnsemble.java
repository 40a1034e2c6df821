package io.arkeeper.cli.local;

import io.arkeeper.cli.ensemble.ClientProcess;
import io.arkeeper.cli.ensemble.ControlTokens;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleRecords;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.EnsembleState.MemberPod;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.MemberRequest;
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
import io.arkeeper.cli.kube.doctor.AccessChecks;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.core.ControlToken;
import io.arkeeper.core.io.ControlTokenFile;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** An ensemble of processes on this machine. */
public final class LocalEnsemble implements Ensemble {
    private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(60); // the member reads its disk again first

    private final ReleaseName name;
    private final StateHome home;
    private final MemberDistribution distribution;
    private final String command;
    private final ControlTokens<String> tokens = new ControlTokens<>(this::readToken);
    private volatile Optional<Instance> lastRead = Optional.empty();

    /** @param command how the user calls this program, for messages */
    public LocalEnsemble(ReleaseName name, StateHome home, MemberDistribution distribution, String command) {
        this.name = name;
        this.home = home;
        this.distribution = distribution;
        this.command = command;
    }

    @Override
    public ReleaseName name() {
        return name;
    }

    @Override
    public Optional<String> place() {
        return Optional.empty();
    }

    @Override
    public String options() {
        return "";
    }

    @Override
    public String user() {
        return UserName.plain(System.getProperty("user.name", ""));
    }

    /** Whether its supervisor or one of its members runs. */
    public boolean runs() {
        return home.instance(name.text()).filter(Instance::runs).isPresent();
    }

    @Override
    public StatusReport status() {
        return examine().status();
    }

    @Override
    public Diagnosis diagnose() {
        Diagnosis own = examine();
        return own.status().quorum().isEmpty()
                ? own
                : new Diagnosis(own.status(), Finding.sorted(Stream.concat(own.findings().stream(), access())));
    }

    private Stream<Finding> access() {
        if (Files.notExists(directory().manifest())) {
            return Stream.empty();
        }
        LocalRecords records = new LocalRecords(name, home);
        return AccessChecks.ofProcesses(
                records.rendered("StatefulSet").stream()
                        .map(StatefulSetView::new)
                        .toList(),
                records.rendered("ConfigMap"))
                .stream();
    }

    private Diagnosis examine() {
        Optional<Instance> found = home.instance(name.text());
        if (found.filter(Instance::runs).isEmpty()) {
            return new Diagnosis(
                    LocalStatus.notRunning(
                            name.text(),
                            directory(),
                            found.isPresent()
                                    ? "%s is not running; its data is in %s."
                                            .formatted(name, directory().root())
                                    : NoInstance.sentence(name, home)),
                    List.of());
        }
        Map<String, MemberReport> answers = LocalMembers.ask(found.get());
        StatusReport status =
                LocalStatus.running(found.get(), directory(), answers, LocalMembers.membership(found.get(), answers));
        return new Diagnosis(
                status,
                new LocalDoctor(found.get(), directory(), answers)
                        .examine(status.quorum().orElseThrow()));
    }

    @Override
    public EnsembleRecords records() {
        return new LocalRecords(name, home);
    }

    @Override
    public EnsembleState state() {
        Instance now = read();
        Map<String, MemberReport> members = LocalMembers.ask(now);
        return new EnsembleState(
                now.pods().stream()
                        .map(pod -> new MemberPod(
                                pod.pod(),
                                pod.process().map(ProcessId::toString).orElse(""),
                                pod.isReady(),
                                pod.reason(),
                                pod.address()))
                        .toList(),
                members,
                EnsembleHealth.of(members.values(), now.servers()),
                now.servers(),
                now.port(Instance.CLIENT));
    }

    @Override
    public List<String> pods() {
        return instance().pods().stream().map(PodStatus::pod).toList();
    }

    @Override
    public HttpGet.Answer get(String pod, String path, Duration timeout) {
        return HttpGet.from(address(pod), instance().port(Instance.HTTP), path, timeout)
                .orFromControlPort(port -> getControl(pod, port, path, timeout));
    }

    @Override
    public HttpGet.Answer getControl(String pod, int controlPort, String path, Duration timeout) {
        return send(pod, controlPort, MemberRequest.get(path, timeout));
    }

    @Override
    public HttpGet.Answer postControl(String pod, int controlPort, String path, String body) {
        return send(pod, controlPort, MemberRequest.post(path, body, ACTION_TIMEOUT));
    }

    private HttpGet.Answer send(String pod, int controlPort, MemberRequest request) {
        return tokens.send(pod, request, complete -> HttpGet.send(address(pod), controlPort, complete));
    }

    private ControlToken readToken(String pod) throws IOException {
        Path file = directory().controlToken(pod);
        return ControlTokenFile.read(file).orElseThrow(() -> new IOException(file + " has none"));
    }

    @Override
    public PodProcess java(String pod, List<String> arguments) throws IOException {
        return LocalProcess.start(distribution, arguments, environment(pod));
    }

    @Override
    public OptionalInt run(String pod, List<String> arguments, Streams streams) throws InterruptedException {
        return OptionalInt.of(LocalProcess.run(distribution, arguments, environment(pod), streams));
    }

    /** What a program in a pod would inherit from the member's container. */
    private Map<String, String> environment(String pod) {
        return Map.of(ControlToken.VARIABLE, directory().controlToken(pod).toString());
    }

    @Override
    public ClientProcess clientOf(String pod) {
        boolean tls = needsCertificate();
        return client(address(pod) + ":" + instance().port(tls ? Instance.SECURE_CLIENT : Instance.CLIENT), tls);
    }

    @Override
    public ClientProcess clientOfAll(String pod) {
        Instance now = read();
        boolean tls = needsCertificate();
        return client(tls ? now.secureConnectString().orElseThrow() : now.connectString(), tls);
    }

    /** Whether members require authentication, and a client has no password for it. */
    private boolean needsCertificate() {
        return instance().secureConnectString().isPresent()
                && Files.notExists(directory().client().users())
                && LocalMembers.ask(instance()).values().stream()
                        .anyMatch(member -> member.auth().required());
    }

    private ClientProcess client(String connect, boolean tls) {
        try {
            return LocalProcess.client(distribution, directory(), connect, ClientProcess.SESSION, tls);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void restart(List<String> pods) {
        read().pods().stream()
                .filter(pod -> pods.contains(pod.pod()))
                .forEach(pod -> pod.process().ifPresent(ProcessId::terminate));
    }

    @Override
    public void close() {
        // every request uses its own connection
    }

    private InstanceDirectory directory() {
        return home.of(name.text());
    }

    private String address(String pod) {
        return instance().pods().stream()
                .filter(status -> status.pod().equals(pod))
                .findFirst()
                .map(PodStatus::address)
                .orElseThrow();
    }

    private Instance instance() {
        return lastRead.orElseGet(this::read);
    }

    private Instance read() {
        Instance now = home.instance(name.text())
                .orElseThrow(() -> new CommandFailure(ExitCode.NOT_RUNNING, NoInstance.sentence(name, home)));
        if (!now.isSupervised()) {
            throw new CommandFailure(
                    ExitCode.NOT_RUNNING,
                    "%s is not running; start it with '%s up --detach %s'".formatted(name, command, name));
        }
        lastRead = Optional.of(now);
        return now;
    }
}
