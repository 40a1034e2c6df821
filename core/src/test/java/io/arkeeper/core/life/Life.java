package io.arkeeper.core.life;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.life.Pod.Phase;
import io.arkeeper.core.membership.Scale;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A release at one moment, and what users and faults do to it. {@link Members} has what its members do. */
final class Life {

    enum Api {
        ANSWERS,
        IS_DOWN,
        REFUSES
    }

    final List<Pod> pods;
    final Promises promises;
    int servers;
    int replicas;
    Api api = Api.ANSWERS;
    Optional<Noted> record = Optional.empty();

    private Life(List<Pod> pods, Promises promises) {
        this.pods = pods;
        this.promises = promises;
    }

    /** @param most the largest size that it is ever scaled to */
    static Life installed(int servers, int most) {
        Life life = new Life(new ArrayList<>(), new Promises());
        for (int ordinal = 0; ordinal < most; ordinal++) {
            life.pods.add(new Pod(ordinal));
        }
        life.scaleByValues(servers);
        return life;
    }

    /** As with {@code rbac.create=false}, and so without a record. */
    Life withoutPermissions() {
        api = Api.REFUSES;
        return this;
    }

    Life copy() {
        Life copy = new Life(new ArrayList<>(pods), promises.copy());
        copy.pods.replaceAll(Pod::copy);
        copy.servers = servers;
        copy.replicas = replicas;
        copy.api = api;
        copy.record = record;
        return copy;
    }

    /** All that tells this state from others. */
    List<Object> state() {
        return List.of(pods.stream().map(Pod::state).toList(), promises.state(), servers, replicas, api, record);
    }

    Pod pod(int ordinal) {
        return pods.get(ordinal);
    }

    int set(Predicate<Pod> which) {
        int set = 0;
        for (Pod pod : pods) {
            set |= which.test(pod) ? pod.bit() : 0;
        }
        return set;
    }

    Scale scale() {
        return switch (api) {
            case ANSWERS -> new Scale.Replicas(replicas);
            case IS_DOWN -> new Scale.Unanswered("no answer");
            case REFUSES -> new Scale.Unknown("no permission");
        };
    }

    Optional<Noted> readableRecord() {
        return api == Api.ANSWERS ? record : Optional.empty();
    }

    SortedMap<MemberId, PeerStatement> answersTo(Pod asking, Collection<MemberId> asked) {
        SortedMap<MemberId, PeerStatement> answers = new TreeMap<>();
        for (MemberId id : asked) {
            if (id.ordinal() != asking.ordinal) {
                answers.put(
                        id,
                        id.ordinal() < pods.size() && asking.hears(pod(id.ordinal()))
                                ? answer(pod(id.ordinal()))
                                : new PeerStatement.Silent("no answer"));
            }
        }
        return answers;
    }

    private static PeerStatement answer(Pod pod) {
        Volume volume = pod.volume;
        return new PeerStatement.Answered(
                volume.content(), pod.servers, volume.config().ifAny(), pod.serves(), Volume.id(volume.ensemble()));
    }

    void scaleByValues(int size) {
        servers = size;
        scaleByKubectl(size);
    }

    void scaleByKubectl(int size) {
        pods.subList(Math.min(replicas, size), pods.size()).forEach(pod -> pod.isKeptDown = false);
        replicas = size;
    }

    /** Helm deletes the record with the release, and keeps the volumes. */
    void reinstall(int size) {
        pods.forEach(this::stop);
        record = Optional.empty();
        scaleByValues(size);
    }

    void stop(Pod pod) {
        pod.endProcess();
        endTermsWithoutQuorum();
    }

    void setLate(Pod pod, boolean isLate) {
        pod.isLate = isLate;
        endTermsWithoutQuorum();
    }

    /** Gives a pod an empty volume, or an earlier state of one. */
    void replaceVolume(Pod pod, Volume other) {
        stop(pod);
        pod.volume = other;
        pod.volumes++;
        promises.onReplaced(this, pod);
    }

    /** A shortened history may lack that copy. */
    void putBack(Pod pod, int copy) {
        if (copy < pod.earlier.size()) {
            replaceVolume(pod, pod.earlier.get(copy));
        }
    }

    /** Makes each volume's present state one that can be put back. */
    void copyVolumes() {
        for (Pod pod : pods) {
            if (pod.volume.content() != DiskContent.EMPTY && !pod.earlier.contains(pod.volume)) {
                List<Volume> states = new ArrayList<>(pod.earlier);
                states.add(pod.volume);
                pod.earlier = List.copyOf(states);
            }
        }
    }

    @Override
    public String toString() {
        return pods.stream()
                .map(pod -> "%n%s %s %s".formatted(pod, pod.phase, pod.volume))
                .collect(Collectors.joining("", "servers=%d, %s".formatted(servers, record), ""));
    }

    void endTermsWithoutQuorum() {
        for (Pod leader : pods) {
            int following = set(pod -> pod.follows(leader) && pod.hears(leader));
            if (leader.phase == Phase.LEADING && !leader.volume.isQuorum(following | leader.bit())) {
                leader.enter(Phase.ELECTING);
            }
            for (Pod pod : pods) {
                if (pod.follows(leader) && (leader.phase != Phase.LEADING || !pod.hears(leader))) {
                    pod.enter(Phase.ELECTING);
                }
            }
        }
    }
}
