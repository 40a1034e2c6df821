package io.arkeeper.member.backup.archive;

/**
 * Keeps the heap of a long read small. Files that were read ahead reach the old generation, and the serial collector
 * lets that grow to the heap's limit before it collects there. The pod's memory is shared with the member.
 */
final class GarbageLimit {
    private static final long MIN_BYTES = 80 << 20; // more than the young generation

    private long limit = MIN_BYTES;

    /** Collects when the used heap has doubled, so that the cost stays low with many live objects. */
    void check() {
        if (used() > limit) {
            System.gc();
            limit = Math.max(MIN_BYTES, 2 * used());
        }
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
