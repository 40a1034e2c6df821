package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.Fields;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.ChartSecrets;
import io.arkeeper.cli.kube.release.ExtraObjects;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.release.HelmRelease.Remedy;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.kube.state.ClaimUsers;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.operation.Listener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Removes a release. Deletes data only if the user has agreed to that. */
public record Uninstall(ClusterRelease target, Listener listener, Request request) {

    /**
     * @param deleteData whether the members' volume claims are deleted, too
     * @param isConfirmed whether the user has agreed in advance; to a loss of data only with {@code deleteData}
     */
    public record Request(boolean deleteData, boolean isConfirmed, Duration timeout) {}

    /**
     * The names of what was deleted and of what stays.
     *
     * @param keptClaims the members' claims that stay
     * @param otherClaims claims with the labels of the release that are no member's volume
     * @param keptSecrets the Secrets with private keys that the chart created
     * @param keptPasswords the Secret with the applications' passwords, if there is one
     */
    public record Result(
            List<String> deletedClaims,
            List<String> keptClaims,
            List<String> otherClaims,
            List<String> keptSecrets,
            List<String> keptPasswords) {}

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /** @return empty if there was neither a release nor a claim */
    public Optional<Result> run() throws InterruptedException {
        EnsembleSnapshot before = target.snapshots().read();
        boolean isThere = before.isInstalled() || before.release().isPresent();
        if (!isThere && before.claims().isEmpty()) {
            return Optional.empty();
        }
        FluxOwner.warn(target, listener, "delete it");
        if (before.isInstalled() && before.release().isEmpty()) {
            throw new ReleaseGuard(target)
                    .withoutRelease(
                            ExitCode.BAD_INPUT,
                            "remove its objects from Git, and let your tool prune them; '%s --delete-data' then deletes the volume claims that are left"
                                    .formatted(target.line("uninstall")));
        }
        before.release().ifPresent(this::refuseOrAsk);
        Optional<ExtraObjects> extras = before.release()
                .map(release -> RenderedManifest.of(release.manifest()).extras());
        ReleaseVolumes volumes = new ReleaseVolumes(
                before.set()
                        .flatMap(set -> target.cluster().get(set.path(target.namespace())))
                        .map(StatefulSetView::new),
                extras.stream()
                        .flatMap(all -> all.ofKind("StatefulSet").stream())
                        .map(Metadata::nameOf)
                        .toList());
        List<ClaimView> lost = (request.deleteData() ? before.claims() : before.claimsDeletedWithRelease())
                .stream().filter(volumes::isOfMember).toList();
        Predicate<String> isRemoved = object -> before.sets().stream()
                        .anyMatch(set -> set.name().equals(object))
                || before.pod(object).filter(pod -> isThere || pod.deleting()).isPresent();
        refuseUsed(lost, isRemoved, "Nothing was changed.");
        List<String> alsoLost = new ArrayList<>(volumes.lostWith(lost));
        extras.stream()
                .flatMap(all -> all.holdingData().stream())
                .forEach(id -> alsoLost.add("%s of extraObjects, with all that it holds".formatted(id)));
        boolean isAgreed = request.deleteData() ? request.isConfirmed() : lost.isEmpty() && alsoLost.isEmpty();
        if (!isAgreed) {
            confirm(names(lost.stream()), alsoLost);
        }
        remove(before);
        listener.note((isThere ? "%s was removed from %s." : "%s was not installed in %s.")
                .formatted(target.name(), target.place()));
        alsoLost.forEach(loss -> listener.note("Deleted %s.".formatted(loss)));
        Set<String> deleted = new LinkedHashSet<>(names(lost.stream()));
        deleted.addAll(names(before.claims().stream().filter(ClaimView::deleting))); // an earlier run deleted these
        if (request.deleteData()) {
            deleted.addAll(deleteClaims(lost, volumes));
        }
        awaitDeletion(deleted);
        List<ClaimView> left = Stream.concat(before.claims().stream(), target.progress().claims().stream())
                .filter(claim -> !deleted.contains(claim.name()))
                .toList();
        return Optional.of(new Result(
                List.copyOf(deleted),
                names(left.stream().filter(volumes::isOfMember)),
                names(left.stream().filter(claim -> !volumes.isOfMember(claim))),
                secrets(),
                passwords(before, volumes)));
    }

    /** A removal does not disturb another removal, but it disturbs any other change. */
    private void refuseOrAsk(HelmRelease release) {
        ReleaseGuard guard = new ReleaseGuard(target);
        guard.refuseOtherChart(release, "uninstall");
        new GrowthSteps(target, release).refuseInterrupted();
        if (release.mayBeUnderWay() && release.remedy() != Remedy.UNINSTALL && !request.isConfirmed()) {
            listener.require(guard.underWay(release) + " This command removes it anyway.");
        }
    }

    private void confirm(List<String> claims, List<String> alsoLost) {
        List<String> losses = new ArrayList<>(alsoLost);
        if (!claims.isEmpty()) {
            losses.addFirst(String.join(", ", claims)
                    + (request.deleteData() ? "" : " (claimRetention.whenDeleted is Delete)"));
        }
        String typed = listener.ask("This deletes the data of %s in %s permanently: %s.%nType its name to continue: "
                .formatted(
                        target.name(),
                        target.place(),
                        losses.isEmpty() ? "there are no volume claims" : String.join("; ", losses)));
        if (!typed.equals(target.name().text())) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "the name typed is '%s', expected '%s'; nothing was deleted%s"
                            .formatted(
                                    typed,
                                    target.name(),
                                    request.isConfirmed()
                                            ? "; to delete without being asked, use --delete-data with --yes"
                                            : ""));
        }
    }

    /** Uninstalls the release, and waits until its pods have stopped. */
    private void remove(EnsembleSnapshot before) throws InterruptedException {
        new ReleaseGuard(target).refuseChangeSince(before.release(), "uninstall");
        if (before.release().isPresent()) {
            target.uninstall();
        }
        List<String> left = awaitNone(() -> {
            List<String> pods =
                    target.progress().pods().stream().map(PodView::name).toList();
            listener.progress(pods.stream().map(pod -> pod + ": stopping").toList());
            return pods;
        });
        if (!left.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.TOO_LATE,
                    "after %d s these pods still exist: %s; run the same command again to continue"
                            .formatted(request.timeout().toSeconds(), String.join(", ", left)));
        }
    }

    /** Kubernetes would accept the deletion, and carry it out when the pod that uses the claim ends. */
    private void refuseUsed(List<ClaimView> claims, Predicate<String> isRemoved, String consequence) {
        List<String> used = new ClaimUsers(target.cluster(), target.namespace())
                .except(isRemoved, claims).stream()
                        .flatMap(claim -> claim.user().map(user -> user + " uses " + claim.name()).stream())
                        .toList();
        if (!used.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "%s; a claim that is in use is not deleted. %s".formatted(String.join(", ", used), consequence));
        }
    }

    /** @param known before the removal; without its StatefulSet, a claim is found only if it has the labels */
    private List<String> deleteClaims(List<ClaimView> known, ReleaseVolumes volumes) {
        List<ClaimView> claims = Stream.concat(
                        known.stream(), target.progress().claims().stream().filter(volumes::isOfMember))
                .toList();
        refuseUsed(claims, _ -> false, "No claim was deleted.");
        List<String> deleted = names(claims.stream());
        deleted.forEach(claim -> target.cluster().delete(ApiResource.CLAIMS.path(target.namespace(), claim)));
        return deleted;
    }

    /** A pod that is created while its old claim is still being deleted stays pending for many seconds. */
    private void awaitDeletion(Set<String> claims) throws InterruptedException {
        List<String> left = awaitNone(() -> names(target
                .cluster()
                .list(
                        ApiResource.CLAIMS.path(target.namespace()),
                        Fields.of("metadata.name"),
                        claim -> claims.contains(ClaimView.of(claim).name()))
                .stream()
                .map(ClaimView::of)));
        if (!left.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.TOO_LATE,
                    "after %d s Kubernetes has not yet deleted %s; something still uses them, run 'kubectl describe pvc' to see what"
                            .formatted(request.timeout().toSeconds(), String.join(", ", left)));
        }
    }

    /** @return the objects that are left after the timeout */
    private List<String> awaitNone(Supplier<List<String>> objects) throws InterruptedException {
        return new Wait(request.timeout(), POLL_INTERVAL).lastRead(objects, List::isEmpty);
    }

    /** Clients may trust the CA for a long time, so its key is not deleted here. */
    private List<String> secrets() {
        return ClusterFailure.unlessForbidden(
                        () -> ChartSecrets.namesOf(target.name().text(), target.namespace(), target.cluster()))
                .orElse(List.of()); // a user without access to Secrets cannot have created them
    }

    /** That Secret has no labels of the release, and is named after the voters' StatefulSet. */
    private List<String> passwords(EnsembleSnapshot before, ReleaseVolumes volumes) {
        Stream<String> ofClaims = before.claims().stream()
                .filter(volumes::isOfMember)
                .map(claim -> claim.name().replaceFirst("^[^-]+-(.+)-[0-9]+$", "$1"));
        return ClusterFailure.unlessForbidden(() -> Stream.concat(
                                before.set().map(EnsembleSet::name).stream(), ofClaims)
                        .distinct()
                        .map(set -> set + "-applications")
                        .filter(secret -> target.cluster()
                                .get(ApiResource.SECRETS.path(target.namespace(), secret))
                                .isPresent())
                        .toList())
                .orElse(List.of());
    }

    private static List<String> names(Stream<ClaimView> claims) {
        return claims.map(ClaimView::name).distinct().toList();
    }
}
