package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The volume claims of the old servers.
 *
 * @param byServer by the server's position in the StatefulSet, from 0
 */
record OldClaims(SortedMap<Integer, List<Tree>> byServer) {

    private static final List<String> RELEASE_LABELS = List.of("release", "app.kubernetes.io/instance");
    private static final List<String> USUAL_TEMPLATES =
            List.of("data", "datadir", "data-log", "datalog", "datalogdir", "txnlog");

    /**
     * @param set empty if it was uninstalled
     * @param others the StatefulSets of the namespace, which count only then
     * @throws CommandFailure if the claims may be those of several StatefulSets
     */
    static OldClaims find(String name, Optional<StatefulSetView> set, List<Tree> claims, List<Tree> others) {
        Pattern ofTemplate = Pattern.compile("(.+)-" + Pattern.quote(name) + "-([0-9]{1,4})");
        List<String> templates = set.map(StatefulSetView::claimTemplateNames)
                .orElseGet(() -> leftTemplates(name, ofTemplate, claims, others));
        List<String> named = set.map(OldClaims::namedInPod).orElse(List.of());
        int start = set.map(StatefulSetView::firstOrdinal).orElse(0);
        SortedMap<Integer, List<Tree>> found = new TreeMap<>();
        for (Tree claim : claims) {
            Matcher parts = ofTemplate.matcher(Metadata.nameOf(claim));
            boolean isOfTemplate = parts.matches() && templates.contains(parts.group(1));
            if ((isOfTemplate || named.contains(Metadata.nameOf(claim)))
                    && ClaimView.of(claim).isBound()) {
                int server = isOfTemplate ? Integer.parseInt(parts.group(2)) - start : 0;
                found.computeIfAbsent(server, first -> new ArrayList<>()).add(claim);
            }
        }
        return new OldClaims(found.tailMap(0));
    }

    /**
     * The name {@code data-my-zk-0} fits the StatefulSet {@code zk} as well as {@code my-zk}. Labels tell them apart:
     * each claim has those of its StatefulSet's selector.
     */
    private static List<String> leftTemplates(String name, Pattern ofTemplate, List<Tree> claims, List<Tree> others) {
        Map<String, Map<String, String>> labels = new TreeMap<>();
        for (Tree claim : claims) {
            Matcher parts = ofTemplate.matcher(Metadata.nameOf(claim));
            if (parts.matches() && !isOfAnother(parts.group(1), name, Metadata.labelsOf(claim), others)) {
                labels.putIfAbsent(parts.group(1), Metadata.labelsOf(claim));
            }
        }
        List<Map<String, String>> ofUsual = USUAL_TEMPLATES.stream()
                .filter(labels::containsKey)
                .map(labels::get)
                .toList();
        if (ofUsual.isEmpty() && labels.values().stream().distinct().count() > 1) {
            throw new CommandFailure(
                    ExitCode.CLUSTER_UNFIT,
                    ("the claims %s have different labels, so they may be of several StatefulSets; give the whole name"
                                    + " of the old one, or create it again with 0 replicas")
                            .formatted(labels.keySet().stream()
                                    .map(template -> template + "-" + name + "-N")
                                    .collect(Collectors.joining(" and "))));
        }
        return labels.keySet().stream()
                .filter(template -> ofUsual.isEmpty()
                        || USUAL_TEMPLATES.contains(template)
                        || (!labels.get(template).isEmpty() && ofUsual.contains(labels.get(template))))
                .toList();
    }

    /** Of a StatefulSet that exists, or of one whose longer name the labels show. */
    private static boolean isOfAnother(String template, String name, Map<String, String> labels, List<Tree> others) {
        String stem = template + "-" + name;
        return others.stream()
                        .map(StatefulSetView::new)
                        .anyMatch(other -> other.claimTemplateNames().stream()
                                .anyMatch(own -> stem.equals(own + "-" + other.name())))
                || (!USUAL_TEMPLATES.contains(template)
                        && labels.entrySet().stream()
                                .anyMatch(label -> RELEASE_LABELS.contains(label.getKey())
                                        ? template.endsWith("-" + label.getValue())
                                        : label.getValue().endsWith("-" + name)
                                                && stem.endsWith("-" + label.getValue())));
    }

    /** Bitnami's {@code persistence.existingClaim}, which only a single server can use. */
    private static List<String> namedInPod(StatefulSetView set) {
        return set.replicas() > 1 ? List.of() : set.podSpec().claimNames().toList();
    }

    List<Tree> all() {
        return byServer.values().stream().flatMap(List::stream).toList();
    }

    String names() {
        return all().stream().map(Metadata::nameOf).collect(Collectors.joining(", "));
    }
}
