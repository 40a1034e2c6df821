package io.arkeeper.core.life;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.election.Progress;
import io.arkeeper.core.election.RecordGuard;
import io.arkeeper.core.life.Pod.Phase;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * ZooKeeper, reduced to elections, logs and configurations. One proposal is outstanding at a time; several would be
 * committed or lost together. Each step returns whether it has changed anything.
 */
record Quorum(Rules rules) {

    /** An electing server learns the others' votes, and each newer configuration that comes with one. */
    boolean hear(Life life, Pod pod) {
        if (pod.phase != Phase.ELECTING) {
            return false;
        }
        Volume before = pod.volume;
        for (Pod other : life.pods) {
            boolean isInTouch = pod.volume.hasVoter(other.ordinal)
                    || (other.phase == Phase.ELECTING && other.volume.hasVoter(pod.ordinal));
            Config theirs = other.volume.config();
            if (isInTouch
                    && other.hasServer()
                    && pod.hears(other)
                    && theirs.version() > pod.volume.config().version()
                    && !other.volume.holdsDataOfOtherEnsembleThan(pod.volume)
                    && (other.volume.hasDatabase() || !pod.volume.holdsData())) {
                pod.volume = pod.volume.with(theirs);
            }
        }
        Map<MemberId, Progress> heard = pod.votes;
        if (pod.record.isPresent()) {
            Map<MemberId, Progress> votes = new HashMap<>(pod.votes);
            life.pods.stream()
                    .filter(other -> electsWith(pod, other))
                    .forEach(other -> votes.put(other.id(), other.volume.progress()));
            pod.votes = Map.copyOf(votes);
        }
        return !pod.volume.equals(before) || !pod.votes.equals(heard);
    }

    private static boolean electsWith(Pod pod, Pod other) {
        return other.phase == Phase.ELECTING
                && pod.hears(other)
                && pod.volume.hasVoter(other.ordinal)
                && other.volume.config().equals(pod.volume.config())
                && !other.volume.holdsDataOfOtherEnsembleThan(pod.volume);
    }

    static Optional<RecordGuard> guard(Pod pod) {
        return pod.record.map(record -> new RecordGuard(record.real(), pod.votes));
    }

    private boolean votesFor(Pod pod, Pod candidate) {
        Progress own = pod.volume.progress();
        Progress proposed = candidate.volume.progress();
        return electsWith(candidate, pod)
                && (pod.volume.hasDatabase() || rules.letsEmptyVolumesVote())
                && proposed.reaches(own)
                && guard(pod).map(guard -> rules.counts(guard, own, proposed)).orElse(true);
    }

    /** Any quorum that agrees is enough, because ZooKeeper does not wait for a better vote. */
    boolean elect(Life life, Pod leader) {
        if (leader.phase != Phase.ELECTING || !leader.volume.hasVoter(leader.ordinal) || !votesFor(leader, leader)) {
            return false;
        }
        int voters = life.set(pod -> votesFor(pod, leader));
        if (!leader.volume.isQuorum(voters)) {
            return false;
        }
        long epoch = Zxid.epoch(leader.volume.config().version()) + 1;
        for (Pod pod : life.pods) {
            if ((voters & pod.bit()) != 0) {
                long used = guard(pod).flatMap(rules::usedEpoch).orElse(0L);
                epoch = Math.max(epoch, Math.max(used, pod.volume.acceptedEpoch()) + 1);
            }
        }
        life.promises.onElected(life, leader, voters);
        life.promises.onNewEpoch(life, leader, voters, epoch);
        Volume own = leader.volume.inTerm(epoch, life.promises.newEntry());
        Config config = own.proposed().exists() ? own.proposed() : own.config();
        own = own.with(config.version() == 0 ? new Config(epoch << Integer.SIZE, config.voters()) : config);
        leader.volume = own;
        for (Pod pod : life.pods) {
            if ((voters & pod.bit()) != 0) {
                sync(life, pod, leader);
            }
        }
        leader.enter(Phase.LEADING);
        commit(life, leader);
        return true;
    }

    private static void sync(Life life, Pod pod, Pod leader) {
        life.promises.onSynced(pod, leader);
        pod.volume = leader.volume;
        pod.enter(Phase.FOLLOWING);
        pod.leader = leader.ordinal;
    }

    boolean follow(Life life, Pod pod) {
        if (pod.phase != Phase.ELECTING) {
            return false;
        }
        for (Pod leader : life.pods) {
            if (leader.phase == Phase.LEADING
                    && pod.hears(leader)
                    && pod.volume.config().equals(leader.volume.config())
                    && pod.volume.acceptedEpoch() <= leader.volume.epoch()
                    && !pod.volume.holdsDataOfOtherEnsembleThan(leader.volume)) {
                sync(life, pod, leader);
                commitIfAcknowledged(life, leader);
                return true;
            }
        }
        return false;
    }

    static boolean isProposing(Pod leader) {
        return leader.committed != leader.volume.zxid();
    }

    /** A client's write. */
    boolean write(Life life, Pod leader) {
        return leader.phase == Phase.LEADING && propose(life, leader, 0);
    }

    /** @param voters of a new configuration; none for a write */
    boolean propose(Life life, Pod leader, int voters) {
        if (isProposing(leader)) {
            return false;
        }
        long zxid = Math.max(leader.volume.zxid(), Zxid.endOf(leader.volume.epoch() - 1) + 1) + 1;
        Config proposed = voters == 0 ? Config.NONE : new Config(zxid, voters);
        leader.volume = leader.volume.logging(zxid, life.promises.newEntry(), proposed);
        commitIfAcknowledged(life, leader);
        life.endTermsWithoutQuorum();
        return true;
    }

    /** A follower logs the proposal, or learns of its commit. */
    boolean replicate(Life life, Pod pod) {
        Pod leader = life.pod(pod.leader);
        if (pod.phase != Phase.FOLLOWING || pod.volume.equals(leader.volume)) {
            return false;
        }
        pod.volume = leader.volume;
        commitIfAcknowledged(life, leader);
        return true;
    }

    private static void commitIfAcknowledged(Life life, Pod leader) {
        int holders = life.set(pod -> pod.follows(leader) && pod.volume.zxid() == leader.volume.zxid());
        if (isProposing(leader) && leader.volume.isQuorum(holders | leader.bit())) {
            commit(life, leader);
        }
    }

    private static void commit(Life life, Pod leader) {
        Volume own = leader.volume;
        leader.volume = own.proposed().exists() ? own.with(own.proposed()) : own;
        leader.committed = own.zxid();
        life.promises.onCommitted(leader);
        if (!leader.volume.config().has(leader.ordinal)) {
            leader.enter(Phase.ELECTING);
        }
        life.endTermsWithoutQuorum();
    }
}
