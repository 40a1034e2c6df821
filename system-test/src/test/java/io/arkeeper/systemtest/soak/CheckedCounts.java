package io.arkeeper.systemtest.soak;

/**
 * The number of checked operations.
 *
 * @param heard operations with a known outcome, all of them checked
 * @param unheard operations with an unknown outcome
 * @param compareAndSets the compare-and-sets with a known outcome
 * @param refused the number of these that were rejected
 * @param ephemerals ephemeral znodes that disappeared in time while faults happened
 * @param excused stale reads after a {@code sync} that are no violation
 */
record CheckedCounts(long heard, long unheard, long compareAndSets, long refused, long ephemerals, long excused) {

    static final CheckedCounts NOTHING = new CheckedCounts(0, 0, 0, 0, 0, 0);

    CheckedCounts plus(CheckedCounts other) {
        return new CheckedCounts(
                heard + other.heard,
                unheard + other.unheard,
                compareAndSets + other.compareAndSets,
                refused + other.refused,
                ephemerals + other.ephemerals,
                excused + other.excused);
    }
}
