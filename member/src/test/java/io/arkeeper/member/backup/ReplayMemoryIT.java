package io.arkeeper.member.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Without the image's script, as on a base without a shell. A heap that is only reserved stands in for a tight limit. */
final class ReplayMemoryIT {

    @Test
    void theScheduledVerificationNeeds512MiBOfTheLimitBesideTheHeap() throws Exception {
        assertThat(outcomeBesideHeap(400)).contains("no memory for a replay");
        assertThat(outcomeBesideHeap(600)).isEmpty();
    }

    private static String outcomeBesideHeap(long mebibytes) throws IOException {
        long limit =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        Process member = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseG1GC",
                        "-Xms16m",
                        "-Xmx%dm".formatted((limit >> 20) - mebibytes),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Check.class.getName())
                .redirectErrorStream(true)
                .start();
        return new String(member.getInputStream().readAllBytes(), UTF_8);
    }

    static final class Check {
        private Check() {}

        static void main() throws IOException {
            ReplayMemory.requireRoom();
        }
    }
}
