package io.arkeeper.core.report;

/** How full a member's volume is. Sizes in bytes, snapshots and logs as numbers of files. */
public record DiskUsage(long freeBytes, long totalBytes, int snapshots, int logs) {

    public int usedPercent() {
        return totalBytes == 0 ? 0 : Math.toIntExact(100 - freeBytes * 100 / totalBytes);
    }
}
