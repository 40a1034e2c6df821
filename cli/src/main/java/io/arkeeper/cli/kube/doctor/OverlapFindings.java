package io.arkeeper.cli.kube.doctor;

import io.arkeeper.cli.kube.Cluster;
import io.arkeeper.cli.kube.EnsembleSnapshot;
import io.arkeeper.cli.kube.PodCondition.Unschedulable;
import io.arkeeper.cli.kube.doctor.Doctor.Finding;
import io.arkeeper.cli.kube.overlap.NeighbourReader;
import io.arkeeper.cli.kube.overlap.Neighbours;
import io.arkeeper.cli.kube.overlap.Overlap;
import io.arkeeper.cli.kube.overlap.Overlaps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Objects of other owners that select or repel the members of an installed ensemble. */
public final class OverlapFindings {

    private OverlapFindings() {}

    /** Pods that repel the members are a finding only while that keeps a member from a node. */
    public static List<Finding> of(EnsembleSnapshot snapshot, Cluster cluster) {
        if (!snapshot.isInstalled()) {
            return List.of();
        }
        boolean isRepelled = snapshot.conditions().stream()
                .anyMatch(condition ->
                        condition instanceof Unschedulable pending && SchedulerAdvice.namesAntiAffinity(pending.why()));
        NeighbourReader reader = new NeighbourReader(cluster, snapshot.namespace());
        Neighbours around = reader.read(isRepelled ? reader::allPods : () -> Optional.of(List.of()));
        List<Overlap> found = new ArrayList<>();
        Overlaps.ofInstalled(
                        snapshot.name(),
                        snapshot.namespace(),
                        snapshot.set().orElseThrow().name(),
                        around,
                        reader.predecessor(snapshot.name()))
                .ifPresent(overlaps -> {
                    found.addAll(isRepelled ? overlaps.repulsions(Optional.empty()) : List.of());
                    overlaps.selections().stream()
                            .sorted(Comparator.comparing(overlap -> !overlap.isHarmful()))
                            .forEach(found::add);
                });
        return found.stream().map(OverlapFindings::finding).toList();
    }

    private static Finding finding(Overlap overlap) {
        String sentence = overlap.sentence();
        return new Finding(Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1) + ".", overlap.advice());
    }
}
