package io.arkeeper.member.metrics;

import io.arkeeper.core.disk.DiskSpace;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The room on the member's volumes. */
public final class DiskMetrics {

    private DiskMetrics() {}

    public static void register(Metrics metrics, Supplier<List<DiskSpace>> spaces) {
        gauge(metrics, "arkeeper_disk_free_bytes", "Bytes free on a volume", spaces, DiskSpace::freeBytes);
        gauge(metrics, "arkeeper_disk_total_bytes", "Bytes of a volume", spaces, DiskSpace::totalBytes);
        gauge(
                metrics,
                "arkeeper_disk_low",
                "1 where a volume is almost full, otherwise 0",
                spaces,
                space -> space.isLow() ? 1 : 0);
    }

    private static void gauge(
            Metrics metrics,
            String name,
            String help,
            Supplier<List<DiskSpace>> spaces,
            Function<DiskSpace, Number> value) {
        metrics.gauge(
                name,
                help,
                List.of("volume"),
                () -> spaces.get().stream().collect(Collectors.toMap(space -> List.of(space.volume()), value)));
    }
}
