package io.arkeeper.cli.kube.state;

import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.PodView;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.release.HelmRelease.Remedy;
import io.arkeeper.core.report.MemberReport;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Whether members of a release serve, or may have served.
 *
 * <p>Helm's status does not show that: {@code helm install --wait} fails after its timeout, and leaves
 * {@code pending-install} when it is killed. The members start anyway, and clients use them.
 */
public final class ReleaseUse {

    private ReleaseUse() {}

    /** Which member serves, as a sentence without a full stop; empty if none does. */
    public static Optional<String> serving(EnsembleSnapshot now) {
        return now.pods().stream()
                .filter(pod -> !pod.deleting())
                .filter(pod -> pod.ready()
                        || now.member(pod.name())
                                .filter(MemberReport::participates)
                                .isPresent())
                .map(pod -> pod.name() + " serves")
                .findFirst();
    }

    /** Why there may be clients or data, as a sentence without a full stop; empty if no member can have served. */
    public static Optional<String> of(EnsembleSnapshot now) {
        return serving(now)
                .or(() -> now.pods().stream()
                        .filter(PodView::hasRun)
                        .map(pod -> pod.name() + " has run")
                        .findFirst())
                .or(() -> heldData(now));
    }

    /** For members without a pod, such as those of a StatefulSet that was scaled to zero. */
    private static Optional<String> heldData(EnsembleSnapshot now) {
        boolean isOneMissing = now.pods().size() < Math.max(1, now.podNames().size());
        String claims = now.claims().stream()
                .filter(ClaimView::isBound)
                .map(ClaimView::name)
                .collect(Collectors.joining(", "));
        return now.isInstalled() && isOneMissing && !claims.isEmpty()
                ? Optional.of("its pods are down and there may be data in " + claims)
                : Optional.empty();
    }

    /** The command that completes an unfinished change of a release. It never removes a release that is in use. */
    public static Remedy remedy(HelmRelease release, EnsembleSnapshot now) {
        return release.remedy() == Remedy.INSTALL && !release.isUninstalled() && of(now).isPresent()
                ? Remedy.UPGRADE
                : release.remedy();
    }
}
