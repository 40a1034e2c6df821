package io.arkeeper.systemtest.harness;

import io.arkeeper.cli.ensemble.ClientProcess;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleRecords;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.ensemble.MemberRequest;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.ensemble.Streams;
import io.arkeeper.cli.ensemble.doctor.Diagnosis;
import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.ensemble.status.StatusReport;
import io.arkeeper.cli.local.LocalProcess;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.ProcessId;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.drill.Drill;
import io.arkeeper.cli.operation.drill.DrillResult;
import io.arkeeper.core.HostAndPort;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** The pods of a test, which may be in any network, as far as {@link Drill} and {@code Znodes} use them. */
public record PodsDrill(TestPods running, MemberDistribution clients) implements Ensemble, Listener {
    public DrillResult drill() throws InterruptedException {
        return new Drill(this, this).run();
    }

    @Override
    public ReleaseName name() {
        return new ReleaseName(ReleaseName.DEFAULT);
    }

    @Override
    public Optional<String> place() {
        return Optional.empty();
    }

    @Override
    public List<String> pods() {
        return running.pods();
    }

    @Override
    public EnsembleState state() {
        Map<String, MemberReport> members = new TreeMap<>();
        for (String pod : pods()) {
            MemberReports.ask(running.address(pod), running.port("http"), Duration.ofSeconds(1))
                    .ifPresent(report -> members.put(pod, report));
        }
        return new EnsembleState(
                running.statuses().stream()
                        .map(pod -> new EnsembleState.MemberPod(
                                pod.pod(),
                                pod.process().map(ProcessId::toString).orElse(""),
                                pod.isReady(),
                                pod.reason(),
                                pod.address()))
                        .toList(),
                members,
                EnsembleHealth.of(members.values(), pods().size()),
                pods().size(),
                running.port("client"));
    }

    @Override
    public ClientProcess clientOf(String pod) {
        return client(HostAndPort.text(running.address(pod), running.port("client")));
    }

    @Override
    public ClientProcess clientOfAll(String pod) {
        return client(running.connectString());
    }

    private ClientProcess client(String connect) {
        try {
            return LocalProcess.client(clients, running.directory(), connect, ClientProcess.SESSION, false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void restart(List<String> names) {
        names.forEach(running::delete);
    }

    @Override
    public void close() {
        // the test stops its pods
    }

    @Override
    public void step(String sentence) {
        System.out.println(sentence);
    }

    @Override
    public void warning(String sentence) {
        step(sentence);
    }

    @Override
    public void note(String text) {
        step(text);
    }

    @Override
    public void progress(List<String> lines) {
        lines.forEach(this::step);
    }

    @Override
    public boolean agrees(String consequence) {
        throw unused();
    }

    @Override
    public String ask(String question) {
        throw unused();
    }

    @Override
    public String options() {
        return "";
    }

    @Override
    public String user() {
        return "张三";
    }

    @Override
    public EnsembleRecords records() {
        throw unused();
    }

    @Override
    public Diagnosis diagnose() {
        throw unused();
    }

    @Override
    public StatusReport status() {
        throw unused();
    }

    @Override
    public HttpGet.Answer get(String pod, String path, Duration timeout) {
        throw unused();
    }

    @Override
    public HttpGet.Answer getControl(String pod, int controlPort, String path, Duration timeout) {
        throw unused();
    }

    @Override
    public HttpGet.Answer postControl(String pod, int controlPort, String path, String body) {
        return HttpGet.send(running.address(pod), controlPort, MemberRequest.post(path, body, Duration.ofMinutes(1)));
    }

    @Override
    public PodProcess java(String pod, List<String> arguments) {
        throw unused();
    }

    @Override
    public OptionalInt run(String pod, List<String> arguments, Streams streams) {
        throw unused();
    }

    private static AssertionError unused() {
        return new AssertionError("a drill does not use this");
    }
}
