package io.arkeeper.core.disk;

/**
 * How snapshots and transaction logs share a volume.
 *
 * <p>Two snapshots must fit at once, because the old one is deleted only after the new one was read. A quarter of the
 * capacity is left for the logs between them.
 *
 * @param ownBytes what snapshots, logs and disposable copies take of it now
 */
public record VolumeBudget(DiskSpace space, long ownBytes) {

    private static final int STEPS = 64;
    private static final long LEAST_STEP = 1 << 16; // bytes
    private static final long LARGEST_STEP = 1 << 26;

    /** What other files leave of the volume. A file system that does not tell its size is trusted. */
    private long capacity() {
        return space.totalBytes() <= 0
                ? Long.MAX_VALUE / 2
                : Math.min(space.totalBytes(), space.freeBytes() + ownBytes);
    }

    /**
     * The bytes of one log file. A member checks the space before each. For a learner, the leader reads a file from its
     * beginning, and applies no transaction meanwhile.
     */
    public long step() {
        return Math.clamp(capacity() / STEPS, LEAST_STEP, LARGEST_STEP);
    }

    /**
     * The bytes of log from one snapshot to the next: a twentieth to a tenth of the capacity.
     *
     * @param chance from 0 to 1, so that members do not write their snapshots at the same time
     */
    public long logBetweenSnapshots(double chance) {
        return Math.max(2 * step(), (long) (capacity() * (1 + chance) / 20));
    }

    /** The largest snapshot with which the volume never fills. */
    public long maxSnapshot() {
        return Math.max(0, (capacity() - capacity() / 4 - space.reserve()) / 2);
    }

    /** The bytes of transactions that may wait to be applied. No snapshot holds them, so their log cannot be deleted. */
    public long maxUnapplied() {
        return capacity() / 32;
    }

    /** Whether a member deletes old files. In all these methods, {@code snapshot} is what the next one still needs. */
    public boolean isLow(long snapshot) {
        return spare(snapshot) < capacity() / 4;
    }

    /** Whether it also deletes logs that the backup lacks. */
    public boolean isShort(long snapshot) {
        return spare(snapshot) < capacity() / 10;
    }

    /** Whether the log waits until there is room again. */
    public boolean isTight(long snapshot) {
        return spare(snapshot) < 2 * step();
    }

    public boolean takes(long snapshot) {
        return spare(snapshot) >= 0;
    }

    private long spare(long snapshot) {
        return space.totalBytes() <= 0 ? Long.MAX_VALUE : space.freeBytes() - space.reserve() - snapshot;
    }
}
