package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.overlap.Overlap;
import io.arkeeper.cli.kube.overlap.Overlaps;
import io.arkeeper.cli.kube.preflight.Check.Fail;
import io.arkeeper.cli.kube.preflight.Check.Ok;
import io.arkeeper.cli.kube.preflight.Check.Warn;
import io.arkeeper.cli.kube.preflight.ClusterFacts.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks whether objects of other owners select or repel the members. */
public final class OverlapCheck {

    private static final String SUBJECT = "selectors";

    private OverlapCheck() {}

    /**
     * One check for each overlap, the failures first; at least one.
     *
     * @param nodes empty if the user may not list them
     * @param unlisted what else the user may not list
     */
    public static List<Check> of(
            Overlaps overlaps, Requirements needs, Optional<List<Node>> nodes, List<String> unlisted) {
        List<Check> checks = new ArrayList<>();
        Stream.concat(overlaps.selections().stream(), overlaps.repulsions(known(needs, nodes, Set.of())).stream())
                .sorted(Comparator.comparing(overlap -> !overlap.isHarmful()))
                .forEach(overlap -> checks.add(check(overlap, overlap.isHarmful())));
        if (!unlisted.isEmpty()) {
            checks.add(new Warn(
                    SUBJECT,
                    "you may not list %s, so it is unknown whether one selects or repels the members"
                            .formatted(String.join(", ", unlisted))));
        }
        return checks.isEmpty()
                ? List.of(new Ok(SUBJECT, "no object of another owner interferes with the members"))
                : checks;
    }

    /**
     * For a running ensemble: the rules that leave no node for new members.
     *
     * @param hosts the names of nodes that members run on
     */
    public static List<Check> ofNewMembers(
            Overlaps overlaps, Requirements needs, Optional<List<Node>> nodes, Set<String> hosts) {
        return overlaps.repulsions(known(needs, nodes, hosts)).stream()
                .filter(Overlap::isHarmful)
                .map(overlap -> check(overlap, true))
                .toList();
    }

    /** For a running ensemble, which must stay changeable: a warning for each harmful selector. */
    public static List<Check> ofNewLabels(Overlaps overlaps) {
        return overlaps.selections().stream()
                .filter(Overlap::isHarmful)
                .map(overlap -> check(overlap, false))
                .toList();
    }

    private static Check check(Overlap overlap, boolean fails) {
        String sentence = overlap.sentence() + "; " + overlap.advice();
        return fails ? new Fail(SUBJECT, sentence) : new Warn(SUBJECT, sentence);
    }

    private static Optional<Overlaps.Nodes> known(Requirements needs, Optional<List<Node>> nodes, Set<String> hosts) {
        return nodes.map(all -> new Overlaps.Nodes(
                all.stream().collect(Collectors.toMap(Node::name, Node::labels)),
                new UsableNodes(needs, nodes, hosts)
                        .usable().stream().map(Node::name).collect(Collectors.toSet()),
                hosts,
                needs.oneNodeEach() ? needs.nodes() : 1));
    }
}
