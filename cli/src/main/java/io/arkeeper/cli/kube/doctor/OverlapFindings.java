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
import java.util.List;
import java.util.Optional;

/** Objects of other owners that select or repel the members of an installed ensemble. */
public final class OverlapFindings {

    private OverlapFindings() {}

    /**
     * Pods that repel the members are a finding only while that keeps a member from a node.
     *
     * @param others the other findings; causes and harm to clients come before them, the rest after them
     */
    public static List<Finding> with(List<Finding> others, EnsembleSnapshot snapshot, Cluster cluster) {
        if (!snapshot.isInstalled()) {
            return others;
        }
        boolean isRepelled = snapshot.conditions().stream()
                .anyMatch(condition ->
                        condition instanceof Unschedulable pending && SchedulerAdvice.namesAntiAffinity(pending.why()));
        NeighbourReader reader = new NeighbourReader(cluster, snapshot.namespace());
        Neighbours around = reader.read(isRepelled ? reader::allPods : () -> Optional.of(List.of()));
        Optional<Overlaps> overlaps = Overlaps.ofInstalled(
                snapshot.name(),
                snapshot.namespace(),
                snapshot.set().orElseThrow().name(),
                around,
                reader.predecessor(snapshot.name()));
        List<Overlap> selections = overlaps.map(Overlaps::selections).orElse(List.of());
        List<Finding> findings = new ArrayList<>();
        overlaps.filter(_ -> isRepelled)
                .ifPresent(all -> all.repulsions(Optional.empty()).forEach(each -> findings.add(finding(each))));
        selections.stream().filter(Overlap::isHarmful).forEach(each -> findings.add(finding(each)));
        findings.addAll(others);
        selections.stream().filter(each -> !each.isHarmful()).forEach(each -> findings.add(finding(each)));
        return findings;
    }

    private static Finding finding(Overlap overlap) {
        String sentence = overlap.sentence();
        return new Finding(Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1) + ".", overlap.advice());
    }
}
