package io.arkeeper.cli.kube.change;

import io.arkeeper.cli.kube.objects.AppLabel;
import io.arkeeper.cli.kube.objects.ClaimTemplates;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.Quantity;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.ChartSecrets;
import io.arkeeper.cli.kube.release.ChartSecrets.Renewal;
import io.arkeeper.cli.kube.release.HelmMerge;
import io.arkeeper.cli.kube.release.MergedLists;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.kube.release.TreeDiff;
import io.arkeeper.cli.kube.release.TreeDiff.Change;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What an upgrade would change.
 *
 * @param objects changes by {@code Kind/name}
 * @param added objects that will be created
 * @param removed objects that will be deleted
 * @param restarts pods that will be restarted, in that order; observers restart independently of voters
 * @param scaling the old and the new number of voters, if that changes
 * @param observers the same of observers
 * @param renewals certificates that the chart renews
 * @param warnings clients that it cuts off
 * @param refusals why it cannot work; nothing is changed then
 */
public record UpgradePlan(
        Map<String, List<Change>> objects,
        List<String> added,
        List<String> removed,
        List<String> restarts,
        Optional<Scaling> scaling,
        Optional<Scaling> observers,
        List<Renewal> renewals,
        List<String> warnings,
        List<String> refusals) {

    /** A change of the number of members. */
    public record Scaling(int from, int to) {}

    /**
     * Compares two renderings.
     *
     * @param applied the revision that Helm compares with; it is not {@code before} if that has failed
     * @param there the objects in the cluster, as far as the user may read them; after a failed upgrade or a manual edit they
     *     differ from the release
     * @param renewals see {@link ChartSecrets}
     * @param hasFormed whether the ensemble has formed, or may have
     */
    public static UpgradePlan of(
            RenderedManifest before,
            RenderedManifest applied,
            RenderedManifest after,
            RenderedManifest there,
            List<Renewal> renewals,
            boolean hasFormed) {
        Map<String, List<Change>> objects = new TreeMap<>();
        before.objects()
                .forEach((id, object) -> Optional.ofNullable(after.objects().get(id))
                        .filter(other -> !isSecret(other))
                        .map(other -> changes(object, other))
                        .filter(changes -> !changes.isEmpty())
                        .ifPresent(changes -> objects.put(id, changes)));
        List<String> added = only(after, before);
        List<String> removed = only(before, after);
        Optional<StatefulSetView> oldSet = before.statefulSet();
        Optional<StatefulSetView> newSet = after.statefulSet();
        Optional<StatefulSetView> liveSet = there.statefulSet().or(() -> oldSet);
        Optional<StatefulSetView> liveObservers = there.observers().or(before::observers);
        List<String> restarts = new ArrayList<>(restarts(oldSet, applied.statefulSet(), newSet, liveSet));
        restarts.addAll(restarts(before.observers(), applied.observers(), after.observers(), liveObservers));
        List<String> refusals = new ArrayList<>(refusals(liveSet, newSet));
        if (refusals.isEmpty()) {
            refusals.addAll(refusals(liveObservers, after.observers()));
        }
        if (hasFormed) {
            refusals.addAll(FixedAddresses.refusals(before, after));
        }
        return new UpgradePlan(
                objects,
                added,
                removed,
                List.copyOf(restarts),
                scaling(replicas(oldSet), replicas(newSet)).filter(change -> oldSet.isPresent() && newSet.isPresent()),
                scaling(replicas(before.observers()), replicas(after.observers())),
                List.copyOf(renewals),
                ClosedClientPorts.warnings(before, after),
                List.copyOf(refusals));
    }

    /** Compares items by their keys, so that a sidecar from a post-renderer appears as removed, at whatever position. */
    private static List<Change> changes(Tree before, Tree after) {
        List<Change> changes =
                TreeDiff.between(MergedLists.of(after).inOrderOf(after, before).asMap(), after.asMap());
        return changes.isEmpty() ? TreeDiff.between(before.asMap(), after.asMap()) : changes; // only the order
    }

    /** The upgrade keeps existing Secrets, and their contents must not be shown. */
    private static boolean isSecret(Tree object) {
        return object.text("kind").filter("Secret"::equals).isPresent();
    }

    public boolean isEmpty() {
        return objects.isEmpty() && added.isEmpty() && removed.isEmpty() && renewals.isEmpty();
    }

    private static List<String> only(RenderedManifest one, RenderedManifest other) {
        return one.objects().keySet().stream()
                .filter(id -> !other.objects().containsKey(id))
                .toList();
    }

    /** Kubernetes replaces pods from the highest ordinal down, each when the one before is ready. */
    private static List<String> restarts(
            Optional<StatefulSetView> before,
            Optional<StatefulSetView> applied,
            Optional<StatefulSetView> after,
            Optional<StatefulSetView> live) {
        if (before.isEmpty() || after.isEmpty() || live.isEmpty()) {
            return List.of();
        }
        Map<String, Object> wanted = after.get().podTemplate().asMap();
        StatefulSetView merged = new StatefulSetView(HelmMerge.of(
                applied.orElseGet(after::get).object(),
                after.get().object(),
                live.get().object()));
        boolean isNewTemplate = Stream.of(before.get(), applied.orElseGet(before::get))
                .noneMatch(set ->
                        TreeDiff.between(set.podTemplate().asMap(), wanted).isEmpty());
        boolean changes = isNewTemplate
                || HelmMerge.changes(
                        live.get().podTemplate().asMap(), merged.podTemplate().asMap());
        int kept = Math.min(before.get().replicas(), after.get().replicas());
        return changes
                ? IntStream.rangeClosed(1, kept)
                        .mapToObj(i -> after.get().name() + "-" + (kept - i))
                        .toList()
                : List.of();
    }

    private static Optional<Scaling> scaling(int from, int to) {
        return from == to ? Optional.empty() : Optional.of(new Scaling(from, to));
    }

    private static int replicas(Optional<StatefulSetView> set) {
        return set.map(StatefulSetView::replicas).orElse(0);
    }

    private static List<String> refusals(Optional<StatefulSetView> before, Optional<StatefulSetView> after) {
        if (before.isEmpty() || after.isEmpty()) {
            return List.of();
        }
        if (!before.get().name().equals(after.get().name())) {
            return List.of(
                    "the ensemble would be called %s instead of %s: a new name means a new, empty ensemble; keep nameOverride and fullnameOverride as they are, or install a second release"
                            .formatted(after.get().name(), before.get().name()));
        }
        StatefulSetView old = before.get();
        StatefulSetView updated = after.get();
        List<String> refusals = new ArrayList<>(volumes(old, updated));
        if (AppLabel.OTHER.equals(appLabel(old)) && AppLabel.USUAL.equals(appLabel(updated))) {
            refusals.add(
                    "appLabel is arkeeper and would become zookeeper, but then the Services would select none of the"
                            + " running members; keep it as it is");
        }
        for (String field : List.of("serviceName", "podManagementPolicy", "selector")) {
            TreeDiff.between(
                            old.spec().asMap().get(field),
                            updated.spec().asMap().get(field))
                    .stream()
                    .map(change -> "%s%s is %s and would become %s, which Kubernetes does not allow; keep it as it is"
                            .formatted(
                                    field,
                                    change.path().isEmpty() ? "" : "." + change.path(),
                                    change.before().orElse("nothing"),
                                    change.after().orElse("nothing")))
                    .forEach(refusals::add);
        }
        return List.copyOf(refusals);
    }

    private static String appLabel(StatefulSetView set) {
        return set.podLabels().getOrDefault(AppLabel.KEY, "");
    }

    private static List<String> volumes(StatefulSetView old, StatefulSetView updated) {
        Map<String, Tree> before = templates(old);
        Map<String, Tree> after = templates(updated);
        List<String> refusals = new ArrayList<>();
        before.forEach((volume, template) -> Optional.ofNullable(after.get(volume))
                .ifPresentOrElse(
                        other -> refusals.addAll(volume(volume, template, other)),
                        () -> refusals.add("volume %s would be removed, which Kubernetes does not support; keep it"
                                .formatted(volume))));
        after.keySet().stream()
                .filter(volume -> !before.containsKey(volume))
                .map(volume ->
                        "volume %s would be added, which Kubernetes does not support; install a second release and move the data over"
                                .formatted(volume))
                .forEach(refusals::add);
        return refusals;
    }

    private static List<String> volume(String volume, Tree before, Tree after) {
        List<String> refusals = new ArrayList<>();
        Quantity old = size(before);
        Quantity updated = size(after);
        if (updated.isLessThan(old)) {
            refusals.add(
                    "storage of %s is %s and would become %s: volumes cannot shrink; keep it%s, or install a second release"
                            .formatted(
                                    volume,
                                    old.asBytes(),
                                    updated.asBytes(),
                                    ClaimTemplates.sizeValue(volume)
                                            .map(value -> " with --set %s=%s"
                                                    .formatted(value, ClaimTemplates.requested(before)))
                                            .orElse("")));
        }
        String oldClass = before.tree("spec").text("storageClassName").orElse("");
        String newClass = after.tree("spec").text("storageClassName").orElse("");
        if (!oldClass.equals(newClass)) {
            refusals.add(
                    "storageClass of %s is '%s' and would become '%s', which Kubernetes does not allow; keep it, or install a second release"
                            .formatted(volume, oldClass, newClass));
        }
        if (!TreeDiff.between(
                        before.tree("spec").tree("selector").asMap(),
                        after.tree("spec").tree("selector").asMap())
                .isEmpty()) {
            refusals.add(
                    "claimSelector of %s would change, which Kubernetes does not allow; keep it, or install a second release"
                            .formatted(volume));
        }
        return refusals;
    }

    private static Quantity size(Tree template) {
        return Quantity.of(ClaimTemplates.requested(template));
    }

    private static Map<String, Tree> templates(StatefulSetView set) {
        Map<String, Tree> templates = new LinkedHashMap<>();
        set.claimTemplates()
                .forEach(template ->
                        templates.put(Metadata.of(template).text("name").orElse("?"), template));
        return templates;
    }

    /** For the user: every change, then its effect on pods and clients. */
    public List<String> lines() {
        return lines(List.of());
    }

    /** @param first pods that restart before the others, in that order */
    public List<String> lines(List<String> first) {
        List<String> order =
                Stream.concat(first.stream(), restarts.stream()).distinct().toList();
        List<String> lines = new ArrayList<>();
        objects.forEach((id, changes) -> {
            lines.add(id);
            changes.forEach(change -> lines.add("  " + change.line()));
        });
        added.forEach(id -> lines.add("+ " + id));
        removed.forEach(id -> lines.add("- " + id));
        renewals.forEach(renewal -> lines.add(renewal.line()));
        scaling.ifPresent(change -> lines.add("%d members become %d".formatted(change.from(), change.to())));
        scaling.filter(change -> change.to() == 0)
                .ifPresent(_ -> lines.add("warning: this parks the ensemble, and no client is served"));
        observers.ifPresent(change -> lines.add("%d observers become %d".formatted(change.from(), change.to())));
        lines.add(order.isEmpty() ? "no pod restarts" : "restart one after another: " + String.join(", ", order));
        warnings.forEach(warning -> lines.add("warning: " + warning));
        return lines;
    }
}
