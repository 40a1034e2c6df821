package io.arkeeper.core.election;

import java.util.Comparator;

/**
 * How far a database has come, in the order of ZooKeeper's election.
 *
 * @param epoch that of the last leader it was in sync with
 * @param zxid its last transaction; -1 for an empty volume, which has no vote
 */
public record Progress(long epoch, long zxid) implements Comparable<Progress> {

    public static final Progress EMPTY = new Progress(-1, -1);

    private static final Comparator<Progress> ORDER =
            Comparator.comparingLong(Progress::epoch).thenComparingLong(Progress::zxid);

    /** An empty volume may still have the epoch of its former data. */
    public Progress {
        epoch = zxid < 0 ? -1 : epoch;
    }

    @Override
    public int compareTo(Progress other) {
        return ORDER.compare(this, other);
    }

    public boolean reaches(Progress other) {
        return compareTo(other) >= 0;
    }
}
