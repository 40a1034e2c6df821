package io.arkeeper.member.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The heap that a replay asks for: that of the member, as far as the node has memory. The container's limit is applied
 * when the replay starts, see {@link io.arkeeper.core.SecondJvm}.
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
                    "the node has no memory for a replay beside the member; raise resources.requests.memory to twice the heap plus 512Mi, or set backup.verifyHours to 0");
        }
    }

    private static long spare() throws IOException {
        Matcher free =
                Pattern.compile("MemAvailable:\\s*(\\d+) kB").matcher(Files.readString(Path.of("/proc/meminfo")));
        return free.find() ? (Long.parseLong(free.group(1)) << 10) - BESIDE_HEAPS : Long.MAX_VALUE;
    }
}
