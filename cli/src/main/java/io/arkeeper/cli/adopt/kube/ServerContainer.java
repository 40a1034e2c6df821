package io.arkeeper.cli.adopt.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.adopt.OldCredentialFiles;
import io.arkeeper.cli.kube.Cluster;
import io.arkeeper.cli.kube.Cluster.PodName;
import io.arkeeper.cli.kube.ClusterFailure;
import io.arkeeper.cli.kube.MemberContainer;
import io.arkeeper.cli.kube.ParallelRequests;
import io.arkeeper.cli.kube.PodProcess;
import io.arkeeper.cli.kube.Streams;
import io.arkeeper.cli.local.release.Tree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The container in which an old server runs. It needs a POSIX shell and its basic tools, and no {@code nc}. */
record ServerContainer(Cluster cluster, PodName pod, String pid) implements OldCredentialFiles.Source {

    private static final int START_SECONDS = 10;

    private static final String FIND = """
            cd /proc && for pid in [0-9]*; do
                grep -qx java $pid/comm && tr '\\0' '\\n' <$pid/cmdline | grep -qxE "$1" && echo $pid && exit
            done 2>/dev/null
            echo no ZooKeeper server runs there >&2; exit 1""";
    private static final String READ = "cd /proc/$1/cwd; cat \"$2\"";
    private static final String SNAPSHOT_BYTES = """
            cd /proc/$1/cwd; cd "$2/version-2" && set -- $(ls -t snapshot.*) /dev/null && wc -c <"$1"
            """;

    /** Process 1 ignores KILL from inside its container, and a JVM ends at TERM. A lost connection kills nothing. */
    private static final String KILL = "echo; read order && kill -KILL $1; [ -n \"$order\" ] && kill -TERM $1";

    /** Tries the container named like the server first: sidecars may come before it, and may have no shell. */
    static ServerContainer find(Namespace namespace, Tree pod) throws IOException {
        List<String> containers = pod.tree("spec").trees("containers").stream()
                .map(container -> container.requiredText("name"))
                .sorted(Comparator.comparing(name -> !name.contains(MemberContainer.NAME)))
                .toList();
        List<String> reasons = new ArrayList<>();
        for (String container : containers) {
            PodName name = new PodName(namespace.name(), Trees.name(pod), Optional.of(container));
            try {
                return new ServerContainer(
                        namespace.cluster(),
                        name,
                        text(run(namespace.cluster(), name, shell(FIND, ServerProcess.MAIN))));
            } catch (IOException e) {
                reasons.add("container %s: %s".formatted(container, e.getMessage()));
            }
        }
        throw new IOException(String.join("; ", reasons));
    }

    @Override
    public byte[] read(String path) throws IOException {
        return run(cluster, pod, shell(READ, pid, path));
    }

    /** The size of the newest snapshot; 0 if there is none. */
    long snapshotBytes(String dataDir) throws IOException {
        return Long.parseLong(text(run(cluster, pod, shell(SNAPSHOT_BYTES, pid, dataDir))));
    }

    /** Starts a program that ends the server as soon as it reads a line. */
    PodProcess prepareKill() {
        return cluster.exec(pod, shell(KILL, pid));
    }

    /** Starting a program takes the container runtime a while, which must not fall into the switch. */
    static void awaitPrepared(PodProcess kill) {
        ParallelRequests.ask(() -> {
                    try {
                        return kill.output().read();
                    } catch (IOException e) {
                        return -1; // the kubelet then stops the server
                    }
                })
                .completeOnTimeout(-1, START_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private static List<String> shell(String script, String... arguments) {
        return Stream.concat(Stream.of("sh", "-c", script, "sh"), Stream.of(arguments))
                .toList();
    }

    private static String text(byte[] output) {
        return new String(output, UTF_8).strip();
    }

    private static byte[] run(Cluster cluster, PodName pod, List<String> command) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream error = new ByteArrayOutputStream();
        try {
            if (cluster.run(pod, command, new Streams(Optional.empty(), output, error))
                            .orElse(-1)
                    != 0) {
                throw new IOException(error.size() == 0 ? "sh cannot be run there" : text(error.toByteArray()));
            }
            return output.toByteArray();
        } catch (ClusterFailure e) {
            if (e.kind() == ClusterFailure.Kind.FORBIDDEN) {
                throw e;
            }
            throw new IOException(e.getMessage(), e); // the pod's node may be down
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
