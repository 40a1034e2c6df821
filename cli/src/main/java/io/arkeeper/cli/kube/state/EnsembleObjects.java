package io.arkeeper.cli.kube.state;

import static io.arkeeper.cli.ensemble.ParallelRequests.answer;
import static io.arkeeper.cli.ensemble.ParallelRequests.ask;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.objects.AppLabel;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.OtherChart;
import io.arkeeper.core.json.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds an ensemble's objects by what Kubernetes uses: the selectors of its StatefulSets, and the names that they give
 * to pods and claims. Argo CD and kustomize overwrite the labels of the objects that they apply, so these only narrow
 * the first request.
 *
 * @param name the release that the selectors name; if several ensembles have it, the name of the voters' StatefulSet
 */
public record EnsembleObjects(Cluster cluster, String namespace, String name) {

    /**
     * @param sets of the voters and of the observers
     * @param pods also those that are left without a StatefulSet
     * @param claims also those of an earlier release, and others with its labels
     * @param others the names of the namespace's ensembles, if this one was not found
     */
    public record Found(List<Tree> sets, List<Tree> pods, List<Tree> claims, List<String> others) {}

    /** @throws CommandFailure if the name fits several ensembles */
    public Found find() {
        CompletableFuture<List<Tree>> pods = ask(() -> labelled(ApiResource.PODS));
        CompletableFuture<List<Tree>> claims = ask(() -> labelled(ApiResource.CLAIMS));
        List<Tree> candidates = candidates();
        List<Tree> sets = choose(candidates);
        return new Found(
                sets,
                pods(sets, answer(pods)),
                claims(sets, answer(claims)),
                sets.isEmpty() ? namesOf(candidates) : List.of());
    }

    /** The StatefulSets of the voters and of the observers. */
    public List<Tree> sets() {
        return choose(candidates());
    }

    /** The objects of one kind, by their labels alone if the user may not list StatefulSets. */
    public List<Tree> ofKind(ApiResource kind) {
        if (kind.equals(ApiResource.STATEFUL_SETS)) {
            return sets();
        }
        List<Tree> sets = ClusterFailure.unlessForbidden(this::sets).orElse(List.of());
        if (kind.equals(ApiResource.PODS)) {
            return pods(sets, labelled(kind));
        }
        return kind.equals(ApiResource.CLAIMS)
                ? claims(sets, labelled(kind))
                : Stream.concat(labelled(kind).stream(), voters(sets).flatMap(set -> relabelledWith(set, kind)))
                        .toList();
    }

    /** A tool gives the same labels to all objects that it applies, also to those of other programs. */
    private Stream<Tree> relabelledWith(Tree set, ApiResource kind) {
        Map<String, String> labels = new LinkedHashMap<>(Metadata.labelsOf(set));
        labels.keySet().retainAll(List.of(AppLabel.KEY, AppLabel.INSTANCE));
        return isLabelled(labels) ? Stream.empty() : matching(kind, labels, Metadata.nameOf(set)).stream();
    }

    private List<Tree> candidates() {
        List<Tree> labelled = labelled(ApiResource.STATEFUL_SETS).stream()
                .filter(set -> releaseOf(set).equals(name))
                .toList();
        // A StatefulSet of extraObjects can have the release's labels.
        List<Tree> own =
                labelled.stream().filter(set -> OtherChart.of(set).isEmpty()).toList();
        if (voters(own).findAny().isPresent()) {
            return own;
        }
        return voters(labelled).findAny().isPresent()
                ? labelled
                : cluster.list(
                        ApiResource.STATEFUL_SETS.path(namespace),
                        Fields.ALL,
                        set -> OtherChart.of(set).isEmpty());
    }

    private List<Tree> pods(List<Tree> sets, List<Tree> labelled) {
        return selected(ApiResource.PODS, sets).orElse(labelled).stream()
                .filter(pod -> sets.isEmpty() || isMember(Metadata.nameOf(pod), sets))
                .toList();
    }

    private List<Tree> choose(List<Tree> candidates) {
        List<Tree> ofRelease =
                candidates.stream().filter(set -> releaseOf(set).equals(name)).toList();
        List<String> several = voters(ofRelease)
                .filter(set -> OtherChart.of(set).isEmpty())
                .map(Metadata::nameOf)
                .toList();
        if (several.size() < 2 && !ofRelease.isEmpty()) {
            return ofRelease;
        }
        if (!several.isEmpty() && !several.contains(name)) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "%s in namespace %s has several ensembles; give the name of one instead: %s"
                            .formatted(name, namespace, String.join(", ", several)));
        }
        return namesOf(candidates).contains(name)
                ? candidates.stream()
                        .filter(set -> Metadata.nameOf(set).equals(isOfObservers(set) ? name + "-observer" : name))
                        .toList()
                : List.of();
    }

    /** The names by which commands find these ensembles. */
    private List<String> namesOf(List<Tree> sets) {
        Map<String, Long> ensembles =
                voters(sets).collect(Collectors.groupingBy(this::releaseOf, Collectors.counting()));
        return voters(sets)
                .map(set -> ensembles.get(releaseOf(set)) == 1 ? releaseOf(set) : Metadata.nameOf(set))
                .toList();
    }

    /** The StatefulSet of the observers is deleted before their last pods. */
    private static boolean isMember(String pod, List<Tree> sets) {
        return sets.stream()
                .map(set -> Metadata.nameOf(set).replaceFirst(isOfObservers(set) ? "-observer$" : "$", ""))
                .anyMatch(ensemble -> pod.matches(Pattern.quote(ensemble) + "(-observer)?-[0-9]+"));
    }

    /** A claim that was made by hand, such as one from a snapshot, needs only its name to be mounted. */
    private List<Tree> claims(List<Tree> sets, List<Tree> labelled) {
        List<Tree> known = selected(ApiResource.CLAIMS, sets).orElse(labelled);
        List<String> names = known.stream().map(Metadata::nameOf).toList();
        List<CompletableFuture<Optional<Tree>>> asked = sets.stream()
                .flatMap(set -> new StatefulSetView(set)
                        .claimTemplateNames().stream()
                                .flatMap(template ->
                                        EnsembleSet.of(set).podNames().stream().map(pod -> template + "-" + pod)))
                .filter(claim -> !names.contains(claim))
                .map(claim -> ask(() -> named(ApiResource.CLAIMS, claim)))
                .toList();
        return Stream.concat(known.stream(), asked.stream().flatMap(claim -> answer(claim).stream()))
                .toList();
    }

    /** Reads one object with the permission to list, which is all that the other requests need. */
    public Optional<Tree> named(ApiResource kind, String object) {
        return cluster.list(kind.path(namespace) + "?fieldSelector=metadata.name%3D" + object).stream()
                .filter(found -> Metadata.nameOf(found).equals(object))
                .findFirst();
    }

    private List<Tree> labelled(ApiResource kind) {
        return cluster.list(kind.path(namespace) + "?" + AppLabel.selector(name));
    }

    /** Empty if the pods have the chart's labels. A StatefulSet gives the labels of its selector to its claims, too. */
    private Optional<List<Tree>> selected(ApiResource kind, List<Tree> sets) {
        return sets.stream()
                .map(StatefulSetView::new)
                .filter(set -> !isLabelled(set.podLabels()))
                .findFirst()
                .map(set -> {
                    Map<String, String> labels = new LinkedHashMap<>(set.selector());
                    labels.remove(StatefulSetView.COMPONENT);
                    return matching(kind, labels, "");
                });
    }

    private List<Tree> matching(ApiResource kind, Map<String, String> labels, String prefix) {
        String path = labels.entrySet().stream()
                .map(label -> label.getKey() + "%3D" + label.getValue())
                .collect(Collectors.joining(",", kind.path(namespace) + "?labelSelector=", ""));
        return cluster.list(path, Fields.ALL, object -> Metadata.nameOf(object).startsWith(prefix));
    }

    /** Tools overwrite labels, and do not remove them. */
    private boolean isLabelled(Map<String, String> labels) {
        return (!labels.containsKey(AppLabel.KEY) || AppLabel.isAmong(labels))
                && labels.getOrDefault(AppLabel.INSTANCE, name).equals(name);
    }

    private String releaseOf(Tree set) {
        return new StatefulSetView(set).selector().getOrDefault(AppLabel.INSTANCE, name);
    }

    private static Stream<Tree> voters(List<Tree> sets) {
        return sets.stream().filter(set -> !isOfObservers(set));
    }

    private static boolean isOfObservers(Tree set) {
        return EnsembleSet.of(set).isOfObservers();
    }
}
