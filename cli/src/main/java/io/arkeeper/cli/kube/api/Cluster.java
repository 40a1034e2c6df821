package io.arkeeper.cli.kube.api;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.ensemble.Streams;
import io.arkeeper.core.json.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The access to a cluster that this program needs: an API server's paths, and processes and ports of pods.
 *
 * <p>Objects are plain trees: loading Kubernetes' typed model takes more time than everything else here.
 */
public interface Cluster extends AutoCloseable {

    /**
     * Reads an object.
     *
     * @param path as in {@code /api/v1/namespaces/default/pods/myzk-zookeeper-0}
     * @throws ClusterFailure if the cluster does not answer or refuses
     */
    Optional<Tree> get(String path);

    /** Reads a list; empty if the cluster does not know the kind. */
    default List<Tree> list(String path) {
        return get(path).map(list -> list.trees("items")).orElse(List.of());
    }

    /** Reads what is no object, such as a log. */
    String text(String path);

    /** Creates an object, or a review such as a SelfSubjectAccessReview. */
    Tree post(String path, Map<String, ?> body);

    /** Changes the fields that are given (JSON merge patch); {@code null} removes one. */
    Tree patch(String path, Map<String, ?> body);

    /** Deletes an object; {@code false} if there was none. */
    boolean delete(String path);

    /** The same with DeleteOptions, such as preconditions. */
    boolean delete(String path, Map<String, ?> options);

    /** An HTTP GET from inside a pod's network, through the API server. */
    HttpGet.Answer ask(PodName pod, int port, String path, Duration timeout);

    /** An HTTP POST of a text from inside a pod's network, which also reaches ports on the pod's loopback address. */
    HttpGet.Answer tell(PodName pod, int port, String path, String body, Duration timeout);

    /** Starts a program in a pod. */
    PodProcess exec(PodName pod, List<String> command);

    /**
     * Runs a program in a pod to its end.
     *
     * @return its exit code; empty if the connection to it broke
     * @throws ClusterFailure if it cannot be started
     */
    OptionalInt run(PodName pod, List<String> command, Streams streams) throws InterruptedException;

    @Override
    void close();

    /**
     * The name of a pod.
     *
     * @param container in which programs run; empty for the pod's default
     */
    record PodName(String namespace, String name, Optional<String> container) {

        public PodName(String namespace, String name) {
            this(namespace, name, Optional.empty());
        }
    }
}
