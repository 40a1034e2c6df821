package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.objects.Quantity;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.RenderedHeap;
import io.arkeeper.cli.kube.release.RenderedManifest;
import java.util.Optional;

/** Warns of a memory request that leaves no room besides the heap, as the chart's notes do. */
public final class MemoryRequestCheck {

    private MemoryRequestCheck() {}

    public static Optional<Check> of(RenderedManifest manifest) {
        return manifest.statefulSet()
                .flatMap(set -> RenderedHeap.of(set)
                        .flatMap(heap -> request(set).filter(request -> !heap.isLessThan(request)))
                        .map(request -> new Check.Warn(
                                "memory",
                                "the request of %s only covers the heap: a member can use more than it requests, and a node that runs short of memory evicts such pods first; raise resources.requests.memory"
                                        .formatted(request.asBytes()))));
    }

    private static Optional<Quantity> request(StatefulSetView set) {
        return set.podSpec().member().flatMap(member -> PodResources.named(member.resources(), "requests", "memory"));
    }
}
