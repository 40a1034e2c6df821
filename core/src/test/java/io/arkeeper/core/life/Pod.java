package io.arkeeper.core.life;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.election.Progress;
import io.arkeeper.core.forming.PeerStatement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** A pod, its volume, and the memory of its process. Each field holds an immutable value. */
final class Pod implements Cloneable {

    enum Phase {
        DOWN,
        ASKING,
        ELECTING,
        FOLLOWING,
        LEADING
    }

    final int ordinal;
    Volume volume = Volume.NEW;
    List<Volume> earlier = List.of();
    int volumes; // tells its proposals apart
    boolean isKeptDown;
    boolean isLate; // it runs, but no other pod hears it, and it hears none

    Phase phase = Phase.DOWN;
    int servers; // in its mounted ConfigMap
    SortedMap<MemberId, PeerStatement> remembered = Collections.emptySortedMap();
    Optional<Noted> record = Optional.empty();
    Map<MemberId, Progress> votes = Map.of();
    int leader;
    long committed; // a zxid, while it leads

    // Only the Promises use these.
    boolean hasForgotten;
    Optional<Noted> couldRead = Optional.empty();
    boolean ignoredPeer;

    Pod(int ordinal) {
        this.ordinal = ordinal;
    }

    Pod copy() {
        try {
            return (Pod) clone();
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    MemberIdentity identity() {
        return new MemberIdentity("ns", "zk", ordinal);
    }

    MemberId id() {
        return MemberId.ofOrdinal(ordinal);
    }

    int bit() {
        return 1 << ordinal;
    }

    boolean runs() {
        return phase != Phase.DOWN;
    }

    boolean serves() {
        return phase == Phase.FOLLOWING || phase == Phase.LEADING;
    }

    boolean hasServer() {
        return serves() || phase == Phase.ELECTING;
    }

    boolean hears(Pod other) {
        return other.runs() && (other.ordinal == ordinal || !(isLate || other.isLate));
    }

    boolean follows(Pod other) {
        return phase == Phase.FOLLOWING && leader == other.ordinal;
    }

    void endProcess() {
        phase = Phase.DOWN;
        servers = 0;
        remembered = Collections.emptySortedMap();
        enter(Phase.DOWN);
    }

    /** A member that has served forgets the record. */
    void enter(Phase next) {
        phase = next;
        record = Optional.empty();
        votes = Map.of();
        couldRead = Optional.empty();
        ignoredPeer = false;
        leader = 0;
        committed = 0;
    }

    List<Object> state() {
        return List.of(
                volume,
                earlier,
                volumes,
                isKeptDown,
                isLate,
                phase,
                servers,
                remembered,
                record,
                votes,
                leader,
                committed,
                hasForgotten,
                couldRead,
                ignoredPeer);
    }

    @Override
    public String toString() {
        return "zk-" + ordinal;
    }
}
