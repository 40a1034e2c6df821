package io.arkeeper.cli.kube.storage;

import static io.arkeeper.cli.kube.objects.Metadata.nameOf;

import io.arkeeper.cli.kube.objects.ClaimTemplates;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.Quantity;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Which volumes an upgrade enlarges. Kubernetes can enlarge a claim, but not the template in a StatefulSet. */
public final class GrowthPlan {

    private final RenderedManifest after;
    private final RenderedManifest there;
    private final Set<String> growing = new TreeSet<>();

    /**
     * @param before Helm's record, which is behind the StatefulSets after an interruption
     * @param there the objects in the cluster
     */
    public GrowthPlan(RenderedManifest before, RenderedManifest after, RenderedManifest there) {
        this.after = after;
        this.there = there;
        for (StatefulSetView set : after.statefulSets()) {
            Stream.of(before, there)
                    .flatMap(other -> counterpart(set, other).stream())
                    .forEach(other -> growing.addAll(larger(set, other).keySet()));
        }
    }

    private static Optional<StatefulSetView> counterpart(StatefulSetView set, RenderedManifest in) {
        return Optional.ofNullable(in.objects().get("StatefulSet/" + set.name()))
                .map(StatefulSetView::new);
    }

    private static Map<String, String> larger(StatefulSetView wanted, StatefulSetView present) {
        Map<String, String> old = ClaimTemplates.sizes(present);
        Map<String, String> sizes = ClaimTemplates.sizes(wanted);
        sizes.entrySet()
                .removeIf(size -> !old.containsKey(size.getKey())
                        || !Quantity.of(old.get(size.getKey())).isLessThan(Quantity.of(size.getValue())));
        return sizes;
    }

    public boolean isEmpty() {
        return growing.isEmpty();
    }

    /** The StatefulSets in the cluster that must be replaced. That of the voters is first. */
    List<StatefulSetView> setsToReplace() {
        List<StatefulSetView> sets = Stream.of(after.statefulSet(), after.observers())
                .flatMap(Optional::stream)
                .flatMap(set -> counterpart(set, there).stream())
                .toList();
        return sets.stream().anyMatch(set -> !largerSizes(set).isEmpty()) ? sets : List.of();
    }

    /** The sizes that change in a StatefulSet of the cluster. */
    Map<String, String> largerSizes(StatefulSetView present) {
        return counterpart(present, after)
                .map(wanted -> larger(wanted, present))
                .orElse(Map.of());
    }

    /** The rendered objects with the sizes that the cluster has now: a dry run of the new ones would be refused. */
    public RenderedManifest withPresentSizes() {
        Map<String, Tree> objects = new LinkedHashMap<>(after.objects());
        for (StatefulSetView present : setsToReplace()) {
            Map<String, String> sizes = ClaimTemplates.sizes(present);
            objects.computeIfPresent(
                    "StatefulSet/" + present.name(),
                    (_, set) -> ClaimTemplates.withSizes(new StatefulSetView(set), sizes)
                            .object());
        }
        return new RenderedManifest(objects);
    }

    /** The claims of the templates that grow. Those of removed members count: a member may use them again. */
    List<MemberClaim> claims(List<Tree> all) {
        return claims(all, growing::contains);
    }

    /** The same, and claims whose enlargement an earlier command has requested. */
    List<MemberClaim> watched(List<Tree> all) {
        return Stream.concat(
                        claims(all).stream(),
                        claims(all, template -> !growing.contains(template)).stream()
                                .filter(claim -> !claim.isLargeEnough() && !claim.needsRequest()))
                .filter(claim -> claim.view().isBound())
                .toList();
    }

    private List<MemberClaim> claims(List<Tree> all, Predicate<String> templates) {
        List<MemberClaim> claims = new ArrayList<>();
        after.statefulSet().ifPresent(voters -> {
            claims.addAll(claims(all, templates, voters.name(), voters, voters.replicas()));
            claims.addAll(claims(
                    all,
                    templates,
                    voters.name() + "-observer",
                    after.observers().orElse(voters),
                    after.observers().map(StatefulSetView::replicas).orElse(0)));
        });
        return claims;
    }

    /** A StatefulSet finds its claims by name, whatever their labels are. */
    private static List<MemberClaim> claims(
            List<Tree> all, Predicate<String> templates, String setName, StatefulSetView set, int replicas) {
        return ClaimTemplates.sizes(set).entrySet().stream()
                .filter(size -> templates.test(size.getKey()))
                .flatMap(size -> all.stream()
                        .filter(claim ->
                                nameOf(claim).matches(Pattern.quote(size.getKey() + "-" + setName) + "-[0-9]+"))
                        .map(claim -> new MemberClaim(
                                claim, size.getValue(), ClaimView.of(claim).ordinal() < replicas)))
                .toList();
    }

    /** For the user. */
    List<String> lines(List<MemberClaim> claims) {
        return Stream.concat(
                        claims.stream()
                                .filter(MemberClaim::needsRequest)
                                .map(claim -> "enlarge claim %s: %s → %s%s"
                                        .formatted(
                                                claim.name(),
                                                ClaimTemplates.requested(claim.object()),
                                                claim.wanted(),
                                                claim.isUsed() ? "" : " (its member has no pod)")),
                        setsToReplace().stream()
                                .map(set -> "create StatefulSet %s again with the new size; its pods keep running"
                                        .formatted(set.name())))
                .toList();
    }
}
