package io.arkeeper.member.backup;

import com.sun.management.OperatingSystemMXBean;
import io.arkeeper.core.io.FittedHeap;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The heap that a replay asks for: that of the member, as far as the node has memory. The container's limit is applied
 * when the replay starts, or here if {@link FittedHeap} cannot do that.
 */
public final class ReplayMemory {

    private static final long BESIDE_HEAPS = 384L << 20; // of both JVMs together
    private static final long BUFFERS = 128L << 20;

    private ReplayMemory() {}

    /** Bytes; at least what a small backup needs. */
    public static long available() throws IOException {
        return Math.clamp(spare(), BUFFERS, Runtime.getRuntime().maxMemory() + BUFFERS);
    }

    /** A replay that no operator has asked for must not put the member at risk. */
    static void requireRoom() throws IOException {
        if (spare() < BUFFERS) {
            throw new IOException(
                    "the pod or its node has no memory for a replay beside the member; raise the memory request and limit to twice the heap plus 512Mi, or set backup.verifyHours to 0");
        }
    }

    private static long spare() throws IOException {
        Matcher free =
                Pattern.compile("MemAvailable:\\s*(\\d+) kB").matcher(Files.readString(Path.of("/proc/meminfo")));
        long freeOnNode = free.find() ? Long.parseLong(free.group(1)) << 10 : Long.MAX_VALUE;
        return Math.min(freeOnNode, FittedHeap.isAvailable() ? Long.MAX_VALUE : besideOwnHeap()) - BESIDE_HEAPS;
    }

    private static long besideOwnHeap() {
        long limit =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return limit - Runtime.getRuntime().maxMemory();
    }
}
