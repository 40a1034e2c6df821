package io.arkeeper.systemtest.soak;

/**
 * The number of checked operations.
 *
 * @param heard operations with a known outcome, all of them checked
 * @param unheard operations with an unknown outcome
 * @param compareAndSets the compare-and-sets with a known outcome
 * @param refused the number of these that were rejected
 * @param ephemerals ephemeral znodes that disappeared in time while faults happened
 */
record CheckedCounts(
        long heard,
        long unheard,
        long compareAndSets,
        long refused,
        long ephemerals,
        WatchCheck.Counts watches,
        LockCheck.Counts locks) {

    static final CheckedCounts NOTHING =
            new CheckedCounts(0, 0, 0, 0, 0, WatchCheck.Counts.NOTHING, LockCheck.Counts.NOTHING);

    CheckedCounts plus(CheckedCounts other) {
        return new CheckedCounts(
                heard + other.heard,
                unheard + other.unheard,
                compareAndSets + other.compareAndSets,
                refused + other.refused,
                ephemerals + other.ephemerals,
                watches.plus(other.watches),
                locks.plus(other.locks));
    }
}
