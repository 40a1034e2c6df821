package io.arkeeper.cli.kube.overlap;

import io.arkeeper.cli.kube.objects.LabelSelector;
import io.arkeeper.cli.kube.overlap.Neighbours.Others;
import io.arkeeper.cli.text.JsonText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the objects of other owners whose selectors match the members. */
record ForeignSelectors(MemberObjects members, Neighbours others, Predecessor old) {

    /** Their values change with each revision or pod. */
    private static final Set<String> UNSTABLE = Set.of(
            "pod-template-hash",
            "controller-revision-hash",
            "pod-template-generation",
            "statefulset.kubernetes.io/pod-name",
            "apps.kubernetes.io/pod-index");

    /**
     * An object that selects members.
     *
     * @param shared what else it selects
     * @param isAccidental whether it was written neither for this release nor for all pods
     */
    private record Match(Selecting object, LabelSelector selector, Optional<Others> shared, boolean isAccidental) {}

    List<Overlap> find() {
        return others.objects().stream()
                .flatMap(object -> match(object).flatMap(this::judge).stream())
                .toList();
    }

    private Optional<Match> match(Selecting object) {
        List<Map<String, String>> targets = members.targetsOf(object.kind());
        return object.selector()
                .filter(selector -> targets.stream().anyMatch(selector::selects))
                .map(selector -> new Match(
                        object,
                        selector,
                        others.selectedBy(object.kind(), selector, members.namespace()),
                        !selector.selects(Map.of()) && !MemberObjects.areMeantBy(selector, targets)));
    }

    private Optional<Overlap> judge(Match match) {
        // once the members run, a selector that matches only them is as good as one that names them
        Optional<Match> suspect = Optional.of(match)
                .filter(_ -> match.isAccidental() && (match.shared().isPresent() || !members.exist()));
        return switch (match.object().kind().effect) {
            case ROUTES ->
                match.shared().isPresent()
                        ? sharedService(match)
                        : suspect.filter(_ -> !old.exists()).map(this::unusedService);
            case COUNTS -> Optional.of(budget(match));
            case CONTROLS ->
                suspect.map(_ -> warning(
                        match,
                        "kubectl and autoscalers take members for its pods, and it may adopt or delete a member whose"
                                + " StatefulSet was deleted with --cascade=orphan",
                        "remove it once you no longer need its pods"));
            case FILTERS -> suspect.map(_ -> warning(match, "its rules apply to the members", excluding(match)));
            case SCRAPES -> suspect.map(_ -> warning(match, "its metrics include the members'", excluding(match)));
        };
    }

    private Optional<Overlap> sharedService(Match match) {
        List<String> targets = match.object().spec().trees("ports").stream()
                .flatMap(port -> port.text("targetPort").or(() -> port.text("port")).stream())
                .toList();
        Map<String, Integer> ports = members.ports();
        boolean isForMembers = match.object().spec().tree("selector").has(MemberObjects.INSTANCE)
                && !targets.isEmpty()
                && targets.stream()
                        .allMatch(port ->
                                isNumber(port) ? ports.containsValue(Integer.valueOf(port)) : ports.containsKey(port))
                && targets.stream().noneMatch(match.shared().orElseThrow().ports()::contains);
        // a port that a pod lacks leads to it only if it is given by number
        boolean leadsToAll = match.object().spec().text("clusterIP").equals(Optional.of("None"))
                || targets.stream().anyMatch(ForeignSelectors::isNumber);
        if (isForMembers) {
            return Optional.of(new Overlap(
                            false,
                            sentence(match, "some of its connections lead to pods without that port"),
                            "narrow its selector: " + patch(match, members.selector())))
                    .filter(_ -> leadsToAll);
        }
        return Optional.of(mixingService(match, leadsToAll || targets.stream().anyMatch(ports::containsKey)));
    }

    private static boolean isNumber(String port) {
        return port.matches("[0-9]{1,5}");
    }

    private Overlap mixingService(Match match, boolean leadsToMembers) {
        String effect;
        if (!leadsToMembers) {
            effect = "the members are among its endpoints, although they have none of its ports";
        } else if (members.exist()) {
            effect = "some of its clients reach the members, and their writes may be on either side";
        } else {
            effect = "some of its clients would reach the new ensemble instead";
        }
        return new Overlap(leadsToMembers, sentence(match, effect), advice(match, narrowing(match)));
    }

    private Overlap unusedService(Match match) {
        return warning(match, "its clients will reach the new ensemble", "delete it, unless that is intended");
    }

    private Overlap budget(Match match) {
        return new Overlap(
                match.isAccidental() && match.shared().isPresent(),
                sentence(match, "Kubernetes evicts no pod that has two budgets, so drains and `roll` fail"),
                match.shared().isEmpty() && !match.isAccidental()
                        ? "delete it, and set minAvailable instead: " + kubectl(match.object(), "delete")
                        : advice(match, excluding(match)));
    }

    private Overlap warning(Match match, String effect, String ofTheObject) {
        return new Overlap(false, sentence(match, effect), advice(match, ofTheObject));
    }

    private String sentence(Match match, String effect) {
        Selecting object = match.object();
        return "the %s%s selects %s, and so %s%s: %s"
                .formatted(
                        object,
                        object.namespace()
                                .filter(namespace -> !namespace.equals(members.namespace()))
                                .map(" in namespace %s"::formatted)
                                .orElse(""),
                        match.selector(),
                        object.kind() == SelectingKind.SERVICE_MONITOR ? "the members' Services" : "the members",
                        match.shared()
                                .map(shared -> " as well as " + shared.words())
                                .orElse(""),
                        effect);
    }

    private String advice(Match match, String ofTheObject) {
        Optional<String> ofTheMembers = members.wayOut(
                match.selector(), members.targetsOf(match.object().kind()));
        return Stream.concat(ofTheMembers.stream(), Stream.of(ofTheObject)).collect(Collectors.joining(", or "));
    }

    /** A Service cannot exclude a label, so its own pods need one that the members lack. */
    private String narrowing(Match match) {
        List<Map<String, String>> theirs = match.shared().orElseThrow().labels();
        return new TreeMap<>(theirs.getFirst())
                .entrySet().stream()
                        .filter(label -> !UNSTABLE.contains(label.getKey()))
                        .filter(label ->
                                theirs.stream().allMatch(pod -> pod.entrySet().contains(label)))
                        .filter(label -> members.pods().stream()
                                .noneMatch(pod -> pod.entrySet().contains(label)))
                        .findFirst()
                        .map(label -> "narrow its selector: " + patch(match, Map.ofEntries(label)))
                        .orElse("give its own pods another label, and add that to its selector");
    }

    private String excluding(Match match) {
        boolean hitsOthers = match.shared().stream()
                .flatMap(shared -> shared.labels().stream())
                .anyMatch(labels -> members.release().equals(labels.get(MemberObjects.INSTANCE)));
        if (hitsOthers || match.object().kind().resource.group().equals("security.istio.io")) {
            return "narrow its selector"; // Istio's selectors have no expressions
        }
        Map<String, Object> exclusion = new LinkedHashMap<>();
        exclusion.put("key", MemberObjects.INSTANCE);
        exclusion.put("operator", "NotIn");
        exclusion.put("values", List.of(members.release()));
        List<Map<String, Object>> expressions = new ArrayList<>();
        match.selector().selector().trees("matchExpressions").forEach(kept -> expressions.add(kept.asMap()));
        expressions.add(exclusion);
        return "exclude the members: " + patch(match, Map.of("matchExpressions", expressions));
    }

    private String patch(Match match, Map<String, ?> selector) {
        String json = JsonText.of(Map.of("spec", Map.of(match.object().kind().field, selector)));
        return "%s --type=merge -p '%s'".formatted(kubectl(match.object(), "patch"), json);
    }

    private String kubectl(Selecting object, String verb) {
        return "kubectl -n %s %s %s %s"
                .formatted(
                        object.namespace().orElse(members.namespace()),
                        verb,
                        object.kind().resource.right(),
                        object.name());
    }
}
