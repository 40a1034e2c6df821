package io.arkeeper.member.backup;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
/** The heap that a replay may use beside the member. Beyond the container's limit, the kernel would kill the member. */
public final class ReplayMemory {

    private static final long BESIDE_HEAPS = 384L << 20; // of both JVMs together
    private static final long BUFFERS = 128L << 20;

    private ReplayMemory() {}

    /** Bytes. */
    public static long available() throws IOException {
        long limit = ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class).getTotalMemorySize();
        Matcher free = Pattern.compile("MemAvailable:\\s*(\\d+) kB").matcher(Files.readString(Path.of("/proc/meminfo")));
        return of(Runtime.getRuntime().maxMemory(), limit, free.find() ? Long.parseLong(free.group(1)) << 10 : limit);
    }

    /** @param limit of the container, or the node's memory */
    static long of(long memberHeap, long limit, long freeOnNode) {
        return Math.clamp(Math.min(limit - memberHeap, freeOnNode) - BESIDE_HEAPS, BUFFERS, memberHeap + BUFFERS);
    }
}
