package io.arkeeper.cli.kube.state;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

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
        cluster.forEach(
                ApiResource.PODS.path(namespace),
                POD,
                pod -> PodSpec.of(pod)
                        .claimNames()
                        .filter(claim -> names.contains(claim) && !isIgnored.test(Metadata.nameOf(pod)))
                        .forEach(claim -> users.putIfAbsent(claim, "the pod " + Metadata.nameOf(pod))));
        cluster.forEach(
                ApiResource.STATEFUL_SETS.path(namespace),
                SET,
                set -> names.stream()
                        .filter(claim -> uses(new StatefulSetView(set), claim) && !isIgnored.test(Metadata.nameOf(set)))
                        .forEach(claim -> users.putIfAbsent(claim, "the StatefulSet " + Metadata.nameOf(set))));
        return claims.stream()
                .map(claim -> claim.withUser(Optional.ofNullable(users.get(claim.name()))))
                .toList();
    }

    /** A StatefulSet without replicas is only stopped, and its claims hold all its data. */
    private static boolean uses(StatefulSetView set, String claim) {
        int replicas = set.replicas();
        long end = set.firstOrdinal() + (long) replicas;
        return set.podSpec().claimNames().anyMatch(claim::equals)
                || set.claimTemplateNames().stream()
                        .map(template -> template + "-" + set.name() + "-")
                        .filter(prefix -> claim.matches(Pattern.quote(prefix) + "[0-9]{1,9}"))
                        .anyMatch(prefix -> replicas == 0 || Integer.parseInt(claim.substring(prefix.length())) < end);
    }
}
