package io.arkeeper.cli.testing;

import io.arkeeper.cli.kube.objects.NodeOutage;
import io.arkeeper.cli.kube.objects.PodView;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** A copy of a pod with some fields changed. */
final class PodCopy {

    String name;
    String uid;
    Optional<String> node;
    String revision;
    Instant createdAt;
    boolean deleting;
    boolean ready;
    Optional<String> held;
    Optional<String> unschedulable;
    Optional<PodView.Waiting> waiting;
    Optional<Instant> startedAt;
    int restarts;
    Optional<PodView.Ended> last;
    Optional<NodeOutage> outage;

    private PodCopy(PodView pod) {
        name = pod.name();
        uid = pod.uid();
        node = pod.node();
        revision = pod.revision();
        createdAt = pod.createdAt();
        deleting = pod.deleting();
        ready = pod.ready();
        held = pod.held();
        unschedulable = pod.unschedulable();
        waiting = pod.waiting();
        startedAt = pod.startedAt();
        restarts = pod.restarts();
        last = pod.last();
        outage = pod.outage();
    }

    static PodView of(PodView pod, Consumer<PodCopy> change) {
        PodCopy copy = new PodCopy(pod);
        change.accept(copy);
        return new PodView(
                copy.name,
                copy.uid,
                copy.node,
                copy.revision,
                copy.createdAt,
                copy.deleting,
                copy.ready,
                copy.held,
                copy.unschedulable,
                copy.waiting,
                copy.startedAt,
                copy.restarts,
                copy.last,
                copy.outage);
    }
}
