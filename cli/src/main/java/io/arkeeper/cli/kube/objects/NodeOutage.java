package io.arkeeper.cli.kube.objects;

import io.arkeeper.core.json.Tree;
import java.time.Instant;
import java.util.Optional;

/**
 * Why a pod's node counts as down.
 *
 * @param isConfirmed whether Kubernetes says that the node is not ready; otherwise only the members miss the pod
 */
public record NodeOutage(boolean isConfirmed, Optional<Instant> since) {
    private static final String MARK = "MemberUnreachable"; // the reason that the leader sets

    /** As far as a pod shows it. For a dead node Kubernetes changes only {@code Ready}, and gives no reason. */
    static Optional<NodeOutage> ofPod(Tree pod) {
        Tree status = pod.tree("status");
        return PodView.condition(status, "Ready")
                .filter(ready -> !isTrue(ready)
                        && PodView.condition(status, "ContainersReady")
                                .filter(NodeOutage::isTrue)
                                .isPresent())
                .filter(ready -> ready.text("reason").orElse(MARK).equals(MARK))
                .map(ready -> new NodeOutage(!ready.has("reason"), since(ready)));
    }

    /** Empty if the node is ready. */
    public static Optional<NodeOutage> ofNode(Tree node) {
        return PodView.condition(node.tree("status"), "Ready")
                .filter(ready -> !isTrue(ready))
                .map(ready -> new NodeOutage(true, since(ready)));
    }

    private static Optional<Instant> since(Tree condition) {
        return PodView.instant(condition, "lastTransitionTime");
    }

    private static boolean isTrue(Tree condition) {
        return condition.text("status").equals(Optional.of("True"));
    }

    /** Without a full stop. */
    public String sentence(String node) {
        return (isConfirmed ? "its node %s is not ready" : "the other members cannot reach it on node %s")
                        .formatted(node)
                + since.map(time -> " since " + time).orElse("");
    }
}
