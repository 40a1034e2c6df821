package io.arkeeper.cli.kube.change;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.Cluster.PodName;
import io.arkeeper.cli.kube.api.ClusterFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Tests a write with an ephemeral znode, which is deleted with its session. If the write is acknowledged, a majority
 * has stored it.
 */
public record WriteCheck(Cluster cluster, String namespace) {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> CLIENT = List.of("/opt/zookeeper/bin/zkCli.sh", "create", "-e");

    private static final int UNKNOWN_PATH = 404;

    /**
     * Whether a write was acknowledged. The member itself makes it, because a member may write whatever the ACLs are.
     * Members of an earlier version cannot do that; for these a client in the pod makes the write.
     */
    public boolean writeThrough(String pod, Optional<Integer> controlPort, String node) {
        Optional<HttpGet.Answer> answer =
                controlPort.map(port -> cluster.tell(new PodName(namespace, pod), port, "/write", "", TIMEOUT));
        boolean unknown = answer.isEmpty() || answer.get().status() == UNKNOWN_PATH;
        return unknown ? writeWithClient(pod, node) : answer.get().isSuccess();
    }

    private boolean writeWithClient(String pod, String node) {
        List<String> command = new ArrayList<>(CLIENT);
        command.add("/" + node);
        command.add("written-by-arkeeper");
        try (PodProcess client = cluster.exec(new PodName(namespace, pod), command)) {
            String output = new String(client.output().readAllBytes(), StandardCharsets.UTF_8);
            OptionalInt exit = client.exitCode(TIMEOUT);
            return output.contains("Created /" + node) || exit.orElse(1) == 0;
        } catch (IOException | ClusterFailure e) {
            return false; // the pod or its client has exited
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
