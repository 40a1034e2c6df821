package io.arkeeper.cli.access;

import io.arkeeper.cli.command.ClusterOptions.Connection;
import io.arkeeper.cli.kube.Cluster.PodName;
import io.arkeeper.cli.kube.PodProcess;
import io.arkeeper.cli.local.HttpGet;
import io.arkeeper.core.SecondJvm;
import java.time.Duration;
import java.util.List;

/**
 * Reaches pods by port-forward through the API server. That also reaches a pod's loopback address, and needs the rights
 * for {@code pods/portforward}.
 */
public record KubernetesMemberClient(Connection connection, List<String> pods, int httpPort) implements MemberClient {

    private static final Duration ACTION_TIMEOUT = Duration.ofMinutes(10); // the member reads its disk again first

    @Override
    public HttpGet.Answer ask(String pod, String path, Duration timeout) {
        return connection
                .cluster()
                .ask(name(pod), httpPort, path, timeout)
                .orFromControlPort(port -> askControlPort(pod, port, path, timeout));
    }

    @Override
    public HttpGet.Answer askControlPort(String pod, int controlPort, String path, Duration timeout) {
        return connection.cluster().ask(name(pod), controlPort, path, timeout);
    }

    @Override
    public HttpGet.Answer tell(String pod, int controlPort, String path, String body) {
        return connection.cluster().tell(name(pod), controlPort, path, body, ACTION_TIMEOUT);
    }

    @Override
    public PodProcess java(String pod, List<String> arguments) {
        return connection.cluster().exec(name(pod), SecondJvm.inPod(arguments));
    }

    @Override
    public String user() {
        return ZkShell.plain(ZkCommand.user(connection));
    }

    private PodName name(String pod) {
        return new PodName(connection.namespace(), pod);
    }

    @Override
    public String options() {
        return connection.options();
    }

    @Override
    public void close() {
        connection.close();
    }
}
