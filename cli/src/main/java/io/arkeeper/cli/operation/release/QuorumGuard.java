package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.change.RestartCheck;
import io.arkeeper.cli.kube.change.ScaleCheck;
import io.arkeeper.cli.kube.change.UpgradePlan;
import io.arkeeper.cli.kube.change.VoterRestarts;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.release.HelmRelease;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.text.Plural;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Refuses a change of a release that would cost the quorum, or that the members cannot carry out now. */
record QuorumGuard(ClusterRelease target, EnsembleSnapshot now) {

    /** @throws CommandFailure if the change is not safe */
    void check(RenderedManifest before, RenderedManifest after, UpgradePlan plan, VoterRestarts restarts) {
        int servers = after.statefulSet().map(StatefulSetView::replicas).orElse(0);
        // to the former number; or from parking, where the chart checks the number
        boolean comesBack = now.isParked()
                && plan.scaling().filter(change -> change.from() > 0).isEmpty();
        if (servers == 0 || comesBack) {
            return; // there is no quorum to keep
        }
        if (now.isInstalled() && now.servers() != servers && !isRepair(servers)) {
            refuseScaling(servers);
            refuseExpired();
            refuseRestartsMeanwhile(servers, plan);
            refuseRemovalsWithoutPermission(servers, before);
        }
        if (plan.restarts().isEmpty() && now.isHeld() == restarts.isHeld()) {
            return; // the change starts no restart
        }
        // after a renewal, the hold delays the restarts until the members have loaded it
        if (!plan.restarts().isEmpty()
                && !restarts.pods().isEmpty()
                && servers > 1
                && now.health().hasQuorum()
                && (plan.renewals().isEmpty() || !restarts.isHeld())) {
            refuseExpired();
        }
        // a hold makes it safe to continue an earlier change, which may be why members are down
        boolean continues = plan.restarts().isEmpty()
                || now.release().filter(HelmRelease::isPending).isPresent();
        if (!continues || !restarts.isHeld()) {
            refuseRestarts(restarts);
        }
    }

    /** @throws CommandFailure if members could not connect to each other after a restart or an election */
    void refuseExpired() {
        Optional<String> obstacle = now.restartRule().joinObstacle();
        if (obstacle.isPresent()) {
            throw new CommandFailure(
                    ExitCode.NO_SPARE,
                    "no member of %s can be stopped or added now: %s. First run '%s' without new values to renew the chart's certificates, or renew your own in its Secret. Nothing was changed."
                            .formatted(target.name(), obstacle.get(), target.line("upgrade")));
        }
    }

    private boolean isRepair(int servers) {
        return !now.health().hasQuorum() && ScaleCheck.bringsVotersBack(now, servers);
    }

    private void refuseScaling(int servers) {
        if (ScaleCheck.areVotersUnknown(now)) {
            throw unsafe(ExitCode.NO_QUORUM, servers, "No member answers, so the voters are not known.");
        }
        if (now.config().isPresent() && !now.health().hasQuorum()) {
            throw unsafe(ExitCode.NO_QUORUM, servers, now.sentence());
        }
        Optional<String> obstacle = ScaleCheck.obstacle(now, servers);
        if (obstacle.isPresent()) {
            throw unsafe(ExitCode.BAD_INPUT, servers, obstacle.get() + ".");
        }
    }

    /** Members that stay must not restart while others are being removed. */
    private void refuseRestartsMeanwhile(int servers, UpgradePlan plan) {
        if (plan.restarts().isEmpty()) {
            return;
        }
        String first = plan.restarts().getFirst();
        Optional<String> obstacle = ScaleCheck.obstacle(now, servers, Set.of(first));
        if (obstacle.isPresent()) {
            throw new CommandFailure(
                    ExitCode.NO_SPARE,
                    "%s cannot have %s and restart %s at the same time: %s. Run two commands, one after the other. Nothing was changed."
                            .formatted(target.name(), Plural.of(servers, "voter"), first, obstacle.get()));
        }
    }

    /** A member gives up its vote only if it can ask the API server whether it is being removed. */
    private void refuseRemovalsWithoutPermission(int servers, RenderedManifest before) {
        if (before.statefulSet()
                .filter(set -> set.podSpec().tree().isTrue("automountServiceAccountToken"))
                .isPresent()) {
            return;
        }
        Set<String> removed = now.set().stream()
                .flatMap(set -> set.podNames().stream().skip(servers))
                .collect(Collectors.toSet());
        Optional<String> obstacle = ScaleCheck.obstacle(now, servers, removed);
        if (obstacle.isPresent()) {
            throw new CommandFailure(
                    ExitCode.NO_SPARE,
                    "%s cannot have %s now: without rbac.create members cannot ask whether they are being removed and may stop while they still vote, and %s. Set rbac.create to true first, or remove fewer at once. Nothing was changed."
                            .formatted(target.name(), Plural.of(servers, "voter"), obstacle.get()));
        }
    }

    private void refuseRestarts(VoterRestarts restarts) {
        Optional<String> obstacle = RestartCheck.obstacle(now, restarts);
        if (obstacle.isPresent()) {
            throw new CommandFailure(
                    ExitCode.NO_SPARE,
                    "%s cannot be restarted now: %s. Fix that first (run '%s'). Nothing was changed."
                            .formatted(target.name(), obstacle.get(), target.line("doctor")));
        }
    }

    private CommandFailure unsafe(int exitCode, int servers, String why) {
        return new CommandFailure(
                exitCode,
                "%s cannot have %s now: %s Fix that first (run '%s'). Nothing was changed."
                        .formatted(target.name(), Plural.of(servers, "voter"), why, target.line("doctor")));
    }
}
