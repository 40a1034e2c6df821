package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.helm.HelmReleases.HelmFailure;
import io.arkeeper.cli.kube.preflight.CertificateClocks;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.core.InvalidSettings;
import java.util.Optional;

/** Applies a planned change with Helm, unless another change came first. */
record ReleaseChange(ClusterRelease target, PlannedChange planned) {

    /** @return false if another change came first; nothing was changed then */
    boolean carryOut() throws InterruptedException {
        BaseRevision base = planned.base();
        if (new ReleaseGuard(target).hasChangedSince(Optional.of(base.newest()))) {
            return false;
        }
        target.connection().kubeconfig().documentForHelm(); // a login that cannot be renewed fails before any change
        base.unlock(target);
        new GrowthSteps(target, base.release()).request(planned.growth());
        new CertificateClocks(target.cluster(), target.namespace()).markDue(planned.premature());
        return applyAfter(base.release().revision(), planned.restarts().isHeld());
    }

    /** Applies the planned values as the next revision; false if another change came first. */
    boolean applyAfter(int revision, boolean isHeld) {
        try (PinnedChart pinned = PinnedChart.of(target.installation().chart(), revision + 1, isHeld)) {
            target.helm(pinned.directory()).upgrade(target.name().text(), target.namespace(), planned.values());
            return true;
        } catch (HelmFailure e) {
            if (e.isConcurrentChange()) {
                return false;
            }
            throw e;
        } catch (InvalidSettings e) {
            if (target.snapshots().release().map(HelmRelease::revision).equals(Optional.of(revision))) {
                throw e;
            }
            return false; // the pinned chart has refused
        }
    }
}
