package io.arkeeper.cli.operation.adopt.kube;

import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.core.json.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Why the old volumes cannot be moved, as far as that is known while their servers still run.
 *
 * @param old the name of the StatefulSet
 * @param pods those of the namespace that it {@link #needs}
 * @param servers those that run and could be read
 */
record VolumeChecks(String old, OldClaims claims, List<Tree> pods, List<ServerData> servers) {

    static boolean needs(Tree pod, String old, OldClaims claims) {
        return Namespace.isPodOf(old, pod) || claimsOf(pod, claims).findAny().isPresent();
    }

    /** @param voters of the new ensemble */
    List<String> problems(int oldServers, int voters) {
        List<String> problems = new ArrayList<>();
        int claimed = claims.byServer().headMap(oldServers).size();
        if (claimed <= voters / 2) {
            problems.add(("only %d of %d servers have a bound claim, so acknowledged writes may be missing; restore the"
                            + " others, or see \"only one volume is left\" in docs/migrate.md")
                    .formatted(claimed, oldServers));
        }
        servers.forEach(server -> server.folders()
                .filter(folder ->
                        folder.claim().filter(claim -> isOld(claim, claims)).isEmpty())
                .forEach(folder -> problems.add(
                        ("%s keeps data in %s, which is on none of its claims and would be missing; move in without"
                                        + " --volumes, or copy its files as in \"Plain servers\" in docs/migrate.md")
                                .formatted(server.pod(), folder.path()))));
        pods.stream()
                .filter(pod -> !isOfOldSet(pod) && !VolumePod.isOne(pod))
                .forEach(pod -> claimsOf(pod, claims)
                        .limit(1)
                        .forEach(claim -> problems.add(
                                "the pod %s uses %s, and is not of the StatefulSet %s; stop what manages it, and delete it"
                                        .formatted(Metadata.nameOf(pod), claim, old))));
        return problems;
    }

    /** Without any server's word, a stop could delete a folder that is on no claim. */
    List<String> unread() {
        return pods.stream()
                .filter(pod -> servers.isEmpty() && isOfOldSet(pod) && !isMember(pod))
                .filter(pod -> PodView.of(pod).ready() && !PodView.of(pod).deleting())
                .limit(1)
                .map(pod -> ("%s is ready, but where its server keeps its data cannot be read; make sure that dataDir"
                                + " and dataLogDir are on claims, scale %s to 0, and run the same command again")
                        .formatted(Metadata.nameOf(pod), old))
                .toList();
    }

    /** Only for volumes that the members get themselves. */
    List<String> inPlace(StatefulSetView newSet, Predicate<Tree> ignoresFsGroup) {
        List<String> problems = new ArrayList<>();
        claims.all().stream()
                .filter(claim -> servers.stream()
                        .flatMap(ServerData::folders)
                        .anyMatch(folder -> folder.claim().stream().anyMatch(Metadata.nameOf(claim)::equals)
                                && !folder.isWritableIn(newSet)))
                .filter(ignoresFsGroup)
                .limit(1)
                .forEach(claim -> problems.add(VolumePlan.notWritable(Metadata.nameOf(claim))));
        if (servers.stream()
                        .map(server ->
                                server.logs().claim().equals(server.snapshots().claim()))
                        .distinct()
                        .count()
                > 1) {
            problems.add(VolumePlan.MIXED);
        }
        return problems;
    }

    private static boolean isOld(String claim, OldClaims claims) {
        return claims.all().stream().map(Metadata::nameOf).anyMatch(claim::equals);
    }

    private static Stream<String> claimsOf(Tree pod, OldClaims claims) {
        return PodSpec.of(pod).claimNames().filter(claim -> isOld(claim, claims));
    }

    /** Another controller, such as Strimzi's, would create the pod again. */
    private boolean isOfOldSet(Tree pod) {
        return Namespace.isPodOf(old, pod)
                && Metadata.controllerOf(pod).stream()
                        .allMatch(owner -> owner.requiredText("kind").equals("StatefulSet")
                                && owner.requiredText("apiVersion").startsWith("apps/"));
    }

    /** Of another release of this chart, whose folders are known. */
    private static boolean isMember(Tree pod) {
        return Metadata.annotationsOf(pod).has("arkeeper.io/config-checksum");
    }
}
