package io.arkeeper.systemtest.soak;

import java.util.EnumSet;
import java.util.Set;

/** The faults of an ensemble. Each ends when {@link FaultInjector} heals everything. */
enum Fault {
    KILL_LEADER("kill -9 of the leader", 1, Need.NOTHING),
    KILL_FOLLOWER("kill -9 of a follower", 1, Need.NOTHING),
    KILL_ALL("kill -9 of all at once", 1, Need.NOTHING),
    STOP_LEADER("orderly stop of the leader", 1, Need.NOTHING),
    STOP_FOLLOWER("orderly stop of a follower", 1, Need.NOTHING),
    PAUSE_LEADER("the leader hangs", 1, Need.NOTHING),
    PAUSE_FOLLOWER("a follower hangs", 1, Need.NOTHING),
    WIPE("the disk of one is lost", 3, Need.NOTHING),
    OLD_VOLUME("a volume is put back from an older copy, and the members with all writes start last", 3, Need.NOTHING),
    MOVE("one comes back under another address", 1, Need.NOTHING),
    NO_NAMES("no name resolves", 1, Need.NOTHING),
    ROLL("all are restarted, one after the other", 1, Need.NOTHING),
    CONFIG("a setting changes, and all are restarted, one after the other", 1, Need.NOTHING),
    SCALE("the number of servers changes", 1, Need.NOTHING),
    RESCALE("the number of servers changes, and again before that is done", 1, Need.NOTHING),
    SCALE_TO_ONE("one voter remains while a member is down, and starts last when the others return", 3, Need.NOTHING),
    CUT_LINK("a link is cut", 3, Need.LINKS),
    CUT_ONE_WAY("a link is cut one way", 3, Need.LINKS),
    ISOLATE_LEADER("the leader is cut off from all members and clients", 3, Need.LINKS),
    ISOLATE_FOLLOWER("a follower is cut off from all members and clients", 3, Need.LINKS),
    SILENCE_LEADER("packets from the leader are dropped", 3, Need.LINKS),
    DEAFEN_LEADER("packets to the leader are dropped", 3, Need.LINKS),
    SPLIT_OFF_LEADER("a split with the leader on the small side", 3, Need.LINKS),
    SPLIT_OFF_FOLLOWERS("a split with the leader on the large side", 3, Need.LINKS),
    STALL_TO_LEADER("a follower's bytes to the leader are withheld", 3, Need.LINKS),
    STALL_FROM_LEADER("the leader's bytes to a follower are withheld", 3, Need.LINKS),
    STALL_BETWEEN_FOLLOWERS("a follower's bytes to another follower are withheld", 3, Need.LINKS),
    STALL_FROM_MAJORITY("a majority's bytes to the leader are withheld", 3, Need.LINKS),
    STALL_TO_MAJORITY("the leader's bytes to a majority are withheld", 3, Need.LINKS),
    STALL_FROM_CLIENTS("the clients' bytes to a member are withheld", 3, Need.LINKS),
    STALL_TO_CLIENTS("a member's bytes to its clients are withheld", 3, Need.LINKS),
    LOSE_PACKETS("some packets to a member are dropped", 3, Need.LOSS),
    SLOW_DOWN("what a member sends arrives late", 3, Need.SLOWNESS),
    SLOW_FSYNC_ONE("fsync of one is slow", 1, Need.COMPILER),
    SLOW_FSYNC_ALL("fsync of all is slow", 1, Need.COMPILER),
    HANG_DISK_LEADER("the leader's disk hangs under heavy writes", 3, Need.COMPILER),
    HANG_DISK_FOLLOWER("a follower's disk hangs under heavy writes", 3, Need.COMPILER),
    FILL_ONE("the disk of one is full", 1, Need.DISKS),
    FILL_ALL("all disks are full", 1, Need.DISKS),
    CUT_POWER_LEADER("the leader loses its power", 1, Need.POWER),
    CUT_POWER_FOLLOWER("a follower loses its power", 1, Need.POWER),
    CUT_POWER_ALL("all lose their power at once", 1, Need.POWER),
    DAMAGE_STOPPED("files of a stopped minority are damaged", 3, Need.NOTHING),
    DAMAGE_RUNNING("files of a running minority are damaged", 3, Need.NOTHING),
    CARELESS_GROWTH("a client creates znodes or watches until it is refused", 1, Need.NOTHING),
    CARELESS_LOAD("a client sends too much, or reads no answer", 1, Need.NOTHING);

    /** What a machine must be able to do for a fault. */
    enum Need {
        NOTHING,
        LINKS,
        LOSS,
        SLOWNESS,
        COMPILER,
        DISKS,
        POWER;

        boolean isOfTheNetwork() {
            return this == LINKS || this == LOSS || this == SLOWNESS;
        }
    }

    private static final Set<Fault> OPERATIONS =
            EnumSet.of(WIPE, OLD_VOLUME, DAMAGE_STOPPED, DAMAGE_RUNNING, ROLL, CONFIG, SCALE, RESCALE, SCALE_TO_ONE);
    private static final Set<Fault> OF_THE_LEADER = EnumSet.of(
            KILL_LEADER,
            CUT_POWER_LEADER,
            STOP_LEADER,
            PAUSE_LEADER,
            ISOLATE_LEADER,
            SILENCE_LEADER,
            DEAFEN_LEADER,
            SPLIT_OFF_LEADER,
            SPLIT_OFF_FOLLOWERS,
            STALL_TO_LEADER,
            STALL_FROM_LEADER,
            STALL_BETWEEN_FOLLOWERS,
            STALL_FROM_MAJORITY,
            STALL_TO_MAJORITY,
            HANG_DISK_LEADER,
            HANG_DISK_FOLLOWER);

    private final String words;
    private final int servers;
    private final Need need;

    Fault(String words, int servers, Need need) {
        this.words = words;
        this.servers = servers;
        this.need = need;
    }

    @Override
    public String toString() {
        return words;
    }

    /** The minimum number of servers for which it is possible and can be survived. */
    int servers() {
        return servers;
    }

    Need need() {
        return need;
    }

    /** Whether it happens only to a healthy ensemble: administrators do it, or a second one of its kind would lose data. */
    boolean isOperation() {
        return OPERATIONS.contains(this);
    }

    /** Whether it leaves running only a majority that lacks writes. These members must wait, so a second fault finds no leader. */
    boolean leavesStaleMajority() {
        return this == OLD_VOLUME || this == SCALE_TO_ONE;
    }

    boolean isOfTheLeader() {
        return OF_THE_LEADER.contains(this);
    }

    /** Whether members and clients notice it only by a timeout. */
    boolean isSilent() {
        return need.isOfTheNetwork() || this == PAUSE_LEADER || this == PAUSE_FOLLOWER || need == Need.COMPILER;
    }
}
