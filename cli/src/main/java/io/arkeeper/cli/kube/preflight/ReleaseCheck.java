package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.preflight.Check.Fail;
import io.arkeeper.cli.kube.preflight.Check.Ok;
import io.arkeeper.cli.kube.preflight.Check.Warn;
import io.arkeeper.cli.kube.release.HelmRelease;
import java.util.Optional;

/** Checks whether the release exists already, and says what to do about it. */
final class ReleaseCheck {

    private static final String SUBJECT = "release";
    private static final String WITH_ITS_DATA =
            "Its removal deletes its volume claims (claimRetention.whenDeleted=Delete); run `uninstall`, which asks";

    private ReleaseCheck() {}

    static Check of(Requirements needs, ClusterFacts facts) {
        Optional<HelmRelease> release = facts.release();
        if (release.isEmpty()) {
            return new Ok(SUBJECT, "there is no %s yet".formatted(needs.name()));
        }
        String left =
                "%s exists. %s ".formatted(needs.name(), release.get().trouble().orElse(""));
        boolean isSafe = !facts.deletesClaims()
                || new Claims(needs, facts.claims()).ofTheRelease().isEmpty();
        return switch (release.get().remedy()) {
            case NONE ->
                new Ok(
                        SUBJECT,
                        "%s is installed, revision %d of %s"
                                .formatted(
                                        needs.name(),
                                        release.get().revision(),
                                        release.get().chart()));
            case INSTALL ->
                isSafe
                        ? new Warn(SUBJECT, left + "`install` cleans up and continues")
                        : new Fail(SUBJECT, left + WITH_ITS_DATA);
            case UPGRADE -> new Fail(SUBJECT, left + "Its members may serve; run `upgrade` with the same values");
            case UNINSTALL ->
                isSafe
                        ? new Warn(
                                SUBJECT,
                                left + "`uninstall` finishes the removal; `install` does so too, and installs it again")
                        : new Fail(SUBJECT, left + WITH_ITS_DATA);
        };
    }
}
