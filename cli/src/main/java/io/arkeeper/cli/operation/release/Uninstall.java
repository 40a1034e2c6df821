package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.release.ChartSecrets;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.release.HelmRelease.Remedy;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.operation.Listener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
     */
    public record Result(
            List<String> deletedClaims, List<String> keptClaims, List<String> otherClaims, List<String> keptSecrets) {}

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /** @return empty if there was neither a release nor a claim */
    public Optional<Result> run() throws InterruptedException {
        EnsembleSnapshot before = target.snapshots().read();
        boolean isThere = before.isInstalled() || before.release().isPresent();
        if (!isThere && before.claims().isEmpty()) {
            return Optional.empty();
        }
        before.release().ifPresent(this::refuseOrAsk);
        ReleaseVolumes volumes =
                new ReleaseVolumes(before.set().flatMap(set -> target.cluster().get(set.path(target.namespace()))));
        List<ClaimView> lost = (request.deleteData() ? before.claims() : before.claimsDeletedWithRelease())
                .stream().filter(volumes::isOfMember).toList();
        List<String> alsoLost = volumes.lostWith(lost);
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
            deleted.addAll(deleteClaims(volumes));
        }
        awaitDeletion(deleted);
        List<ClaimView> left = target.progress().claims();
        return Optional.of(new Result(
                List.copyOf(deleted),
                names(left.stream().filter(volumes::isOfMember)),
                names(left.stream().filter(claim -> !volumes.isOfMember(claim))),
                secrets()));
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
        } else if (before.isInstalled()) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "Helm has no release %s in %s: it was installed without Helm, or you may not read Secrets; remove it the way it was installed"
                            .formatted(target.name(), target.place()));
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

    private List<String> deleteClaims(ReleaseVolumes volumes) {
        List<String> claims = names(target.progress().claims().stream().filter(volumes::isOfMember));
        claims.forEach(claim -> target.cluster().delete(ApiResource.CLAIMS.path(target.namespace(), claim)));
        return claims;
    }

    /** A pod that is created while its old claim is still being deleted stays pending for many seconds. */
    private void awaitDeletion(Set<String> claims) throws InterruptedException {
        List<String> left = awaitNone(
                () -> names(target.progress().claims().stream().filter(claim -> claims.contains(claim.name()))));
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

    private static List<String> names(Stream<ClaimView> claims) {
        return claims.map(ClaimView::name).toList();
    }
}
