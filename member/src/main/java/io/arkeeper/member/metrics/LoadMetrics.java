package io.arkeeper.member.metrics;

import io.arkeeper.core.report.LoadReport;
import io.arkeeper.core.report.LoadReport.SequenceCounter;
import io.arkeeper.core.report.Overload.Kind;
import io.arkeeper.core.report.TreeSize;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How near its clients have brought a member to its limits. The gauges are absent until the database is loaded. */
public final class LoadMetrics {

    private LoadMetrics() {}

    /** @param overloads how often each limit was reached since the process started */
    public static void register(
            Metrics metrics,
            Supplier<Optional<TreeSize>> size,
            Supplier<Optional<LoadReport>> load,
            ToLongFunction<Kind> overloads) {
        gauge(metrics, "arkeeper_tree_bytes", "Heap that the znodes take", size, TreeSize::treeBytes);
        gauge(
                metrics,
                "arkeeper_tree_limit_bytes",
                "Heap that the znodes may take",
                size,
                tree -> limit(tree.treeLimitBytes()));
        gauge(metrics, "arkeeper_stored_bytes", "Size of an uncompressed snapshot", size, TreeSize::storedBytes);
        gauge(
                metrics,
                "arkeeper_stored_limit_bytes",
                "Largest snapshot that the volume has room for",
                size,
                tree -> limit(tree.storedLimitBytes()));
        gauge(
                metrics,
                "arkeeper_large_znodes",
                "Znodes that are nearly too large for clients, at most 10",
                load,
                report -> report.largeZnodes().size());
        gauge(
                metrics,
                "arkeeper_unenforced_quotas",
                "Hard quotas that are not enforced, at most 10",
                load,
                report -> report.unenforcedQuotas().size());
        metrics.gauge(
                "arkeeper_sequence_counter_used_ratio",
                "The used part of the highest sequence counter, from three quarters on",
                List.of("parent"),
                () -> load.get().stream()
                        .flatMap(report -> report.sequenceCounters().stream().limit(1))
                        .collect(Collectors.toMap(high -> List.of(high.path()), SequenceCounter::usedRatio)));
        metrics.counter(
                "arkeeper_overloads_total",
                "Times that a client reached a limit",
                List.of("kind"),
                () -> Stream.of(Kind.values())
                        .collect(Collectors.toMap(kind -> List.of(kind.label()), overloads::applyAsLong)));
    }

    private static double limit(Optional<Long> bytes) {
        return bytes.map(Long::doubleValue).orElse(Double.POSITIVE_INFINITY);
    }

    private static <T> void gauge(
            Metrics metrics, String name, String help, Supplier<Optional<T>> source, Function<T, Number> value) {
        metrics.gauge(
                name,
                help,
                List.of(),
                () -> source.get()
                        .map(known -> Map.of(List.<String>of(), value.apply(known)))
                        .orElse(Map.of()));
    }
}
