package io.arkeeper.core.life;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.identity.SameEnsembleCheck;
import io.arkeeper.core.life.Life.Api;
import io.arkeeper.core.life.Pod.Phase;
import io.arkeeper.core.recovery.DiskReport;
import io.arkeeper.core.recovery.DiskSummary;
import io.arkeeper.core.recovery.OperatorChoices;
import io.arkeeper.core.recovery.RecoveryPlan;
import io.arkeeper.core.recovery.Unapplied;
import io.arkeeper.core.start.Starting;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Ends all faults, and checks that all members serve again. It helps only as the manual says, and only after a loss. */
record Administrator(Members members) {

    void requireServiceAfterTheFaults(Life life) {
        life.api = Api.ANSWERS;
        for (Pod pod : life.pods) {
            pod.isKeptDown = false;
            pod.isLate = false;
        }
        life.scaleByValues(life.replicas);
        members.settle(life);
        for (int attempt = 0; !allServe(life); attempt++) {
            if (attempt > 2 * life.pods.size() || !help(life)) {
                throw new Violation("not all members serve after the faults have ended: %s", life);
            }
            members.settle(life);
        }
    }

    private static boolean allServe(Life life) {
        int wanted = (1 << life.replicas) - 1;
        return life.set(pod -> pod.serves() && pod.volume.config().voters() == wanted) == wanted
                && Integer.bitCount(life.set(pod -> pod.phase == Phase.LEADING)) == 1;
    }

    private boolean help(Life life) {
        int needed = life.set(pod -> life.set(other -> other.volume.hasVoter(pod.ordinal)) != 0);
        if (needed >= 1 << life.replicas) { // it was scaled down before the leader could remove the voters
            life.scaleByValues(life.pods.size());
            return true;
        }
        return life.promises.hasLostVolume()
                && (resync(life) || (life.promises.hasLostMajority(life) && (recover(life) || startAnew(life))));
    }

    /** {@code member resync}, for a volume of another ensemble, or of a history that the others have forgotten. */
    private static boolean resync(Life life) {
        for (Pod pod : life.pods.reversed()) {
            boolean hasRival = Volume.id(pod.volume.ensemble())
                    .filter(own -> SameEnsembleCheck.hasRival(
                            pod.identity(), own, life.answersTo(pod, Starting.possibleVoters())))
                    .isPresent();
            boolean isLockedOut =
                    life.set(leader -> leader.phase == Phase.LEADING && hasForgottenHistory(pod, leader)) != 0;
            if (pod.runs() && !pod.serves() && (hasRival || isLockedOut)) {
                life.replaceVolume(pod, Volume.SET_ASIDE);
                return true;
            }
        }
        return false;
    }

    private static boolean hasForgottenHistory(Pod pod, Pod leader) {
        Config own = pod.volume.config();
        Config led = leader.volume.config();
        return pod.volume.hasDatabase()
                && (pod.volume.acceptedEpoch() > leader.volume.epoch()
                        || (own.version() == led.version() && !own.equals(led)));
    }

    /** {@code recover --from BEST --accept-loss}, with {@code --lost} for each pod that does not run. As the command demands, what the user has declared lost never returns. */
    boolean recover(Life life) {
        SortedMap<String, DiskReport> reports = new TreeMap<>();
        life.pods.forEach(pod -> reports.put(pod.toString(), report(pod)));
        Set<String> lost =
                life.pods.stream().filter(pod -> !pod.runs()).map(Pod::toString).collect(Collectors.toSet());
        Optional<Pod> best = life.pods.stream()
                .filter(pod -> pod.runs() && pod.volume.holdsData())
                .max(Comparator.comparing(pod -> pod.volume.progress()));
        OperatorChoices choices = new OperatorChoices(best.map(Pod::toString), true, lost);
        if (!(RecoveryPlan.of(reports, choices, new Unapplied(Map.of(), Optional.empty()))
                instanceof RecoveryPlan.Reform reform)) {
            return false;
        }
        Pod source = best.orElseThrow();
        for (Pod pod : life.pods) {
            if (pod != source && (!pod.runs() || pod.volume.holdsData())) {
                life.replaceVolume(pod, pod.runs() ? Volume.SET_ASIDE : Volume.NEW);
            }
        }
        life.stop(source);
        life.pods.forEach(pod -> pod.earlier = pod.earlier.stream()
                .filter(copy ->
                        copy.acceptedEpoch() <= reform.epoch() && copy.config().version() < Zxid.endOf(reform.epoch()))
                .filter(copy -> source.volume.progress().reaches(copy.progress()))
                .toList());
        long epoch = life.readableRecord()
                .filter(record -> record.ensemble() == source.volume.ensemble())
                .map(record -> Math.max(record.epoch(), reform.epoch()))
                .orElse(reform.epoch());
        source.volume = source.volume.accepting(epoch).with(new Config(Zxid.endOf(epoch), source.bit()));
        life.promises.onRecovered(life, source);
        return true;
    }

    private static DiskReport report(Pod pod) {
        Volume volume = pod.volume;
        if (!pod.runs()) {
            return new DiskReport.Silent("no answer");
        }
        if (!volume.holdsData()) {
            return new DiskReport.Empty();
        }
        DiskSummary disk = new DiskSummary(
                pod.id(),
                pod.toString(),
                true,
                volume.acceptedEpoch(),
                volume.epoch(),
                volume.zxid(),
                volume.zxid(),
                Optional.empty(),
                volume.config().ifAny(),
                Optional.empty(),
                Volume.id(volume.ensemble()),
                false,
                false);
        return new DiskReport.Holds(
                disk,
                pod.serves(),
                Quorum.guard(pod)
                        .flatMap(guard -> guard.obstacle(volume.config().real()))
                        .isPresent(),
                volume.proposed().ifAny());
    }

    private static boolean startAnew(Life life) {
        if (life.set(pod -> pod.runs() && pod.volume.holdsData()) != 0) {
            return false;
        }
        life.pods.forEach(pod -> life.replaceVolume(pod, Volume.NEW));
        return true;
    }
}
