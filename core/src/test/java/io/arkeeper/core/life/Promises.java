package io.arkeeper.core.life;

import io.arkeeper.core.life.Life.Api;
import io.arkeeper.core.life.Pod.Phase;
import java.util.Comparator;
import java.util.List;

/**
 * Checks that two leaders never both acknowledge writes, and that no leader lacks an acknowledged one. A committed
 * reconfiguration, an election and a recovery count as writes. It sees the whole world, and uses none of the rules.
 *
 * <p>Exactly these histories are excused:
 *
 * <ol>
 *   <li><b>Each copy is lost:</b> no voter's volume has the write any more.
 *   <li><b>A user accepted the loss,</b> by {@code recover}, or by starting the StatefulSet on empty volumes only.
 *   <li><b>A volume went back only behind the last record:</b> the record that the voters could read lacks the write, or
 *       does not name the voter that has it.
 *   <li><b>An old or emptied volume starts while nothing knows better:</b> the API server gives no record of its
 *       ensemble, or no size; and no peer answers with a newer configuration, or serves another ensemble. Peers are the
 *       pods of the values, those of the volume's configuration, and the first three.
 * </ol>
 *
 * <p>After the last two, and after a start on empty volumes, there may be two histories. Then only the promises about
 * volumes of different ensembles still hold, and that all members serve again.
 */
final class Promises implements Cloneable {

    private static final int FEWEST_ASKED = 3;

    private int issued;
    private long acknowledged;
    private Config inForce = Config.NONE;
    private long lastEpoch;
    private int lastEnsemble;
    private boolean isExcused;
    private boolean hasLostVolume;

    Promises copy() {
        try {
            return (Promises) clone();
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    List<Object> state() {
        return List.of(issued, acknowledged, inForce, lastEpoch, lastEnsemble, isExcused, hasLostVolume);
    }

    int entries() {
        return issued;
    }

    long newEntry() {
        if (issued == Long.SIZE) {
            throw new Violation("the members do not come to rest");
        }
        return 1L << issued++;
    }

    void onCommitted(Pod leader) {
        acknowledged |= leader.volume.entries();
        inForce = leader.volume.config();
    }

    void onReplaced(Life life, Pod pod) {
        pod.hasForgotten = true;
        hasLostVolume = true;
        acknowledged &= copiesAt(life, inForce);
    }

    private static long copiesAt(Life life, Config config) {
        long copies = 0;
        for (Pod voter : life.pods) {
            copies |= config.has(voter.ordinal) ? voter.volume.entries() : 0;
        }
        return copies;
    }

    void onRecovered(Life life, Pod source) {
        source.volume = source.volume.logging(source.volume.zxid(), newEntry(), Config.NONE);
        acknowledged = source.volume.entries();
        inForce = source.volume.config();
        life.pods.forEach(pod -> pod.hasForgotten = true);
    }

    private static boolean isPeer(Pod pod, Pod other) {
        return other.ordinal < Math.max(FEWEST_ASKED, pod.servers)
                || pod.volume.config().has(other.ordinal);
    }

    private static boolean isInStatefulSet(Life life, Pod pod) {
        return life.api == Api.ANSWERS && pod.ordinal < life.replicas;
    }

    void onForming(Life life, Pod pod, Config config) {
        for (Pod other : life.pods) {
            boolean isExpected = config.has(other.ordinal) || isInStatefulSet(life, other);
            if (other.volume.holdsData() && (isExpected || (isPeer(pod, other) && pod.hears(other)))) {
                throw new Violation("%s forms a new ensemble while %s holds data", pod, other);
            }
            other.hasForgotten |= pod.hasForgotten && other.volume.hasDatabase(); // it is of the former ensemble now
        }
    }

    void onSettingAside(Life life, Pod pod) {
        Pod other = life.pods.stream()
                .filter(each ->
                        pod.hears(each) && each.serves() && each.volume.holdsDataOfOtherEnsembleThan(pod.volume))
                .max(Comparator.comparingLong(each -> each.volume.config().version()))
                .orElseThrow(() -> new Violation("%s moves its data aside although no other ensemble serves", pod));
        Config own = newestOf(life, pod);
        boolean isListed = (own.voters()
                        & life.set(each ->
                                pod.hears(each) && each.serves() && each.volume.ensemble() == other.volume.ensemble()))
                != 0;
        if (other.volume.config().has(pod.ordinal) || (pod.volume.holdsData() && own.has(pod.ordinal) && isListed)) {
            throw new Violation("%s gives way to the ensemble of %s", pod, other);
        }
    }

    /** A leader of the only history must never stop, let alone move its data aside. */
    void onGivingWay(Pod leader) {
        if (!hasLostVolume) {
            throw new Violation("%s gives way although no volume was lost", leader);
        }
    }

    private static Config newestOf(Life life, Pod pod) {
        Config newest = pod.volume.config();
        for (Pod other : life.pods) {
            boolean isNewer = other.volume.config().version() > newest.version();
            if (isNewer
                    && (isPeer(pod, other) || isInStatefulSet(life, other))
                    && other.volume.hasDatabase()
                    && pod.hears(other)
                    && other.volume.ensemble() == pod.volume.ensemble()) {
                newest = other.volume.config();
            }
        }
        return newest;
    }

    /** Notes which writes the member could learn of: by the record, and by the answers of its peers. */
    void onServerStart(Life life, Pod pod) {
        Volume own = pod.volume;
        pod.couldRead = life.readableRecord().filter(record -> record.ensemble() == own.ensemble());
        boolean ownServes =
                life.set(other -> pod.hears(other) && other.serves() && other.volume.ensemble() == own.ensemble()) != 0;
        for (Pod other : life.pods) {
            if (pod.hears(other) && isPeer(pod, other) && own.holdsData()) {
                if (other.serves() && other.volume.holdsDataOfOtherEnsembleThan(own) && !ownServes) {
                    throw new Violation("%s starts beside the ensemble of %s", pod, other);
                }
            }
        }
    }

    /** Call it with the configuration that the member has taken. */
    void onConfigured(Life life, Pod pod, Config before) {
        Config taken = pod.volume.config();
        pod.ignoredPeer = pod.volume.holdsData() && taken.version() < before.version();
        for (Pod other : life.pods) {
            if (pod.hears(other)
                    && isPeer(pod, other)
                    && other.volume.holdsData()
                    && other.volume.ensemble() == pod.volume.ensemble()
                    && other.volume.config().version() > taken.version()) {
                pod.ignoredPeer = true;
            }
        }
    }

    void onElected(Life life, Pod leader, int voters) {
        isExcused |= formsAgain(life, leader);
        long missing = acknowledged & ~leader.volume.entries();
        if (missing != 0 && !isExcused && (voters & life.set(pod -> !pod.volume.hasDatabase())) != 0) {
            throw new Violation(
                    "%s leads without an acknowledged write", leader); // an empty volume knows that it is one
        }
        if (missing == 0 || isExcused) {
            return;
        }
        boolean hasOldVolume = (voters & life.set(pod -> pod.hasForgotten)) != 0;
        boolean couldKnow = (voters & life.set(pod -> pod.ignoredPeer || (recorded(life, pod) & missing) != 0)) != 0;
        if (hasOldVolume && !couldKnow) {
            isExcused = true;
            return;
        }
        for (Pod other : life.pods) {
            if (other.phase == Phase.LEADING) {
                throw new Violation("%s and %s both lead", other, leader);
            }
        }
        throw new Violation("%s leads without an acknowledged write", leader);
    }

    /** Volumes from before the first election are as good as empty, but give the new ensemble the former one's id. */
    private static boolean formsAgain(Life life, Pod leader) {
        return !leader.volume.holdsData()
                && life.pods.stream()
                        .flatMap(pod -> pod.earlier.stream())
                        .anyMatch(copy -> copy.holdsData() && copy.ensemble() == leader.volume.ensemble())
                && life.set(pod -> pod.volume.holdsData() && leader.volume.hasVoter(pod.ordinal)) == 0;
    }

    private static long recorded(Life life, Pod pod) {
        return pod.couldRead
                .map(record -> record.entries() & copiesAt(life, record.config()))
                .orElse(0L);
    }

    /** A zxid must name one transaction, or a member that returns would get only a diff. */
    void onNewEpoch(Life life, Pod leader, int voters, long epoch) {
        for (Pod pod : life.pods) {
            if ((voters & pod.bit()) != 0
                    && pod.record.filter(read -> read.epoch() >= epoch).isPresent()) {
                throw new Violation("epoch %d is used again, although %s has read the record", epoch, pod);
            }
        }
        boolean isUsed = epoch <= lastEpoch && leader.volume.ensemble() == lastEnsemble;
        if (isUsed && !hasLostVolume) {
            throw new Violation("epoch %d is used again", epoch);
        }
        isExcused |= isUsed;
        lastEpoch = epoch;
        lastEnsemble = leader.volume.ensemble();
    }

    void onSynced(Pod pod, Pod leader) {
        if (pod.volume.hasDatabase() && pod.volume.ensemble() != leader.volume.ensemble() && !hasLostVolume) {
            throw new Violation("%s and %s serve together under different ids", pod, leader);
        }
        pod.hasForgotten = false;
    }

    /** Whether an administrator may have to help. */
    boolean hasLostMajority(Life life) {
        int intact = life.set(pod -> pod.volume.holdsData() && !pod.hasForgotten);
        int lacking = life.set(pod -> pod.volume.holdsData() && !pod.volume.isQuorum(intact));
        return isExcused || !inForce.isQuorum(intact) || lacking != 0;
    }

    boolean hasLostVolume() {
        return hasLostVolume;
    }
}
