package io.arkeeper.member.backup.store;

/** The size of files that a server is thought to accept. HTTP 413 does not name the limit, so it is found by halving. */
final class SizeLimit {

    private static final int SMALLEST = 4 << 10;
    private static final int FILES_REMEMBERED = 1000; // the limit may have been raised since

    private int bytes = Integer.MAX_VALUE;
    private int filesLeft;

    synchronized int bytes() {
        return bytes;
    }

    synchronized void refused(int size) {
        bytes = Math.max(SMALLEST, Math.min(bytes, size / 2));
        filesLeft = FILES_REMEMBERED;
    }

    synchronized void accepted() {
        if (filesLeft > 0 && --filesLeft == 0) {
            bytes = Integer.MAX_VALUE;
        }
    }
}
