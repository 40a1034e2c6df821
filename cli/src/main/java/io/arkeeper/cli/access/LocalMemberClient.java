package io.arkeeper.cli.access;

import io.arkeeper.cli.kube.PodProcess;
import io.arkeeper.cli.local.HttpGet;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.PodStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Reaches processes on this machine. */
record LocalMemberClient(Instance instance, MemberDistribution distribution) implements MemberClient {

    private static final Duration ACTION_TIMEOUT = Duration.ofSeconds(60); // the member reads its disk again first

    @Override
    public List<String> pods() {
        return instance.pods().stream().map(PodStatus::pod).toList();
    }

    @Override
    public HttpGet.Answer ask(String pod, String path, Duration timeout) {
        return HttpGet.from(address(pod), instance.port(Instance.HTTP), path, timeout)
                .orFromControlPort(port -> askControlPort(pod, port, path, timeout));
    }

    @Override
    public HttpGet.Answer askControlPort(String pod, int controlPort, String path, Duration timeout) {
        return HttpGet.from(address(pod), controlPort, path, timeout);
    }

    @Override
    public HttpGet.Answer tell(String pod, int controlPort, String path, String body) {
        return HttpGet.post(address(pod), controlPort, path, body, ACTION_TIMEOUT);
    }

    @Override
    public PodProcess java(String pod, List<String> arguments) throws IOException {
        return LocalProcess.start(distribution, arguments);
    }

    @Override
    public String user() {
        return ZkShell.plain(System.getProperty("user.name", ""));
    }

    private String address(String pod) {
        return instance.pods().stream()
                .filter(status -> status.pod().equals(pod))
                .findFirst()
                .map(PodStatus::address)
                .orElseThrow();
    }

    @Override
    public String options() {
        return "";
    }

    @Override
    public void close() {
        // every request uses its own connection
    }
}
