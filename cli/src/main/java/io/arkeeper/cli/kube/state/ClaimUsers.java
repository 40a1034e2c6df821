package io.arkeeper.cli.kube.state;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.core.json.Tree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the pods and StatefulSets that use volume claims, by their mounts and whatever their labels. */
public record ClaimUsers(Cluster cluster, String namespace) {

    private static final Fields POD = Fields.of("metadata.name", "spec.volumes.persistentVolumeClaim");
    private static final Fields SET = Fields.of(
            "metadata.name",
            "spec.replicas",
            "spec.ordinals",
            "spec.volumeClaimTemplates.metadata.name",
            "spec.template.spec.volumes.persistentVolumeClaim");

    /** These claims, each with one of its users. */
    public List<ClaimView> of(List<ClaimView> claims) {
        return except(_ -> false, claims);
    }

    /** The same without the pods and StatefulSets of some names. */
    public List<ClaimView> except(Predicate<String> isIgnored, List<ClaimView> claims) {
        if (claims.isEmpty()) {
            return claims;
        }
        List<String> names = claims.stream().map(ClaimView::name).toList();
        Map<String, String> users = new HashMap<>();
        cluster.forEach(ApiResource.PODS.path(namespace), POD, pod -> mounted(pod)
                .filter(claim -> names.contains(claim) && !isIgnored.test(ApiResource.nameOf(pod)))
                .forEach(claim -> users.putIfAbsent(claim, "the pod " + ApiResource.nameOf(pod))));
        cluster.forEach(ApiResource.STATEFUL_SETS.path(namespace), SET, set -> names.stream()
                .filter(claim -> uses(set, claim) && !isIgnored.test(ApiResource.nameOf(set)))
                .forEach(claim -> users.putIfAbsent(claim, "the StatefulSet " + ApiResource.nameOf(set))));
        return claims.stream()
                .map(claim -> claim.withUser(Optional.ofNullable(users.get(claim.name()))))
                .toList();
    }

    /** A StatefulSet without replicas is only stopped, and its claims hold all its data. */
    private static boolean uses(Tree set, String claim) {
        Tree spec = set.tree("spec");
        int replicas = spec.number("replicas", 1);
        long end = spec.tree("ordinals").number("start", 0) + (long) replicas;
        return mounted(spec.tree("template")).anyMatch(claim::equals)
                || spec.trees("volumeClaimTemplates").stream()
                        .map(template -> ApiResource.nameOf(template) + "-" + ApiResource.nameOf(set) + "-")
                        .filter(prefix -> claim.matches(Pattern.quote(prefix) + "[0-9]{1,9}"))
                        .anyMatch(prefix -> replicas == 0 || Integer.parseInt(claim.substring(prefix.length())) < end);
    }

    private static Stream<String> mounted(Tree pod) {
        return pod.tree("spec").trees("volumes").stream()
                .flatMap(volume -> volume.tree("persistentVolumeClaim").text("claimName").stream());
    }
}
