package io.arkeeper.cli.drill;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.local.ClientProcess;
import io.arkeeper.cli.local.EnsembleHealth;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.ProcessId;
import io.arkeeper.cli.status.LocalMembers;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/** Processes on this machine: SIGTERM stops one, and the supervisor starts a new one. */
public final class LocalDrillTarget implements DrillTarget {

    private final String name;
    private final CliContext cli;

    public LocalDrillTarget(String name, CliContext cli) {
        this.name = name;
        this.cli = cli;
    }

    @Override
    public State state() {
        Instance now = instance();
        Map<String, MemberReport> members = LocalMembers.ask(now);
        return new State(
                now.pods().stream().map(LocalDrillTarget::memberPod).toList(),
                members,
                EnsembleHealth.of(members.values(), now.servers()));
    }

    private static MemberPod memberPod(PodStatus pod) {
        return new MemberPod(pod.pod(), pod.process().map(ProcessId::toString).orElse(""), pod.isReady());
    }

    @Override
    public ClientProcess clientOf(String pod) {
        Instance now = instance();
        String address = now.pods().stream()
                .filter(status -> status.pod().equals(pod))
                .map(PodStatus::address)
                .findFirst()
                .orElseThrow();
        return client(address + ":" + now.port(Instance.CLIENT));
    }

    @Override
    public ClientProcess clientOfAll(String host) {
        return client(instance().connectString());
    }

    private ClientProcess client(String connect) {
        try {
            return ClientProcess.start(cli.installation().member(), cli.state().of(name), connect, Drill.SESSION);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void delete(List<String> pods) {
        instance().pods().stream().filter(pod -> pods.contains(pod.pod())).forEach(pod -> pod.process()
                .ifPresent(ProcessId::terminate));
    }

    private Instance instance() {
        return cli.state().instance(name).orElseThrow();
    }
}
