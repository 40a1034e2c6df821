package io.arkeeper.member.metrics;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.zookeeper.metrics.Gauge;
import org.apache.zookeeper.metrics.MetricsContext.DetailLevel;

/** ZooKeeper's metrics with the keys and the types of numbers that its default provider gives to {@code mntr}. */
final class MntrValues {

    private static final List<String> PERCENTILES = List.of("p50_", "p95_", "p99_", "p999_");

    // Clients choose the names of znodes, and Telegraf drops the whole answer for one key with such a character.
    private static final Pattern UNREADABLE = Pattern.compile("^[.-]|[^\\w.-]");

    // They come first, because collectd reads only 4,096 bytes. ZooKeeper has the same kind of map, and so this order.
    private final Map<String, Gauge> gauges = new ConcurrentHashMap<>();
    private final Map<String, Consumer<Map<String, Number>>> others = new ConcurrentHashMap<>();

    void gauge(String name, Gauge gauge) {
        if (!isOwn(name)) {
            gauges.put(name, gauge);
        }
    }

    /** @param numbers by their keys; a single number has an empty key */
    void numbers(String name, Supplier<Map<String, ? extends Number>> numbers) {
        if (!isOwn(name)) {
            others.put(
                    name,
                    values -> numbers.get()
                            .forEach((key, number) ->
                                    values.put(keyed(key, name), Objects.requireNonNullElse(number, 0))));
        }
    }

    void summaries(String name, DetailLevel detail, Map<String, Distribution> set) {
        others.put(name, values -> set.forEach((key, one) -> summarize(keyed(key, name), detail, one, values)));
    }

    void remove(String name) {
        gauges.remove(name);
        others.remove(name);
    }

    /** The caller may change the map. */
    Map<String, Number> read() {
        Map<String, Number> values = new LinkedHashMap<>();
        gauges.forEach((name, gauge) -> values.computeIfAbsent(name, _ -> gauge.get()));
        others.values().forEach(other -> other.accept(values));
        gauges.keySet().forEach(name -> values.putIfAbsent(name, 0)); // ZooKeeper omits these, but 0.4.0 printed them
        return values;
    }

    private static boolean isOwn(String name) {
        return name.startsWith("arkeeper_");
    }

    private static String keyed(String key, String name) {
        String readable = UNREADABLE
                .matcher(key.replace('/', '_'))
                .replaceAll(found -> "_%x_".formatted(found.group().codePointAt(0)));
        return key.isEmpty() ? name : readable + "_" + name;
    }

    private static void summarize(String name, DetailLevel detail, Distribution numbers, Map<String, Number> values) {
        long count = numbers.count();
        long sum = numbers.sum();
        BigDecimal average =
                BigDecimal.valueOf(sum).divide(BigDecimal.valueOf(Math.max(1, count)), 4, RoundingMode.HALF_UP);
        values.put("avg_" + name, average.doubleValue());
        values.put("min_" + name, count == 0 ? 0 : numbers.min());
        values.put("max_" + name, count == 0 ? 0 : numbers.max());
        values.put("cnt_" + name, count);
        values.put("sum_" + name, sum);
        if (detail == DetailLevel.ADVANCED) {
            double[] quantiles = numbers.quantiles(0.5, 0.95, 0.99, 0.999);
            for (int i = 0; i < quantiles.length; i++) {
                values.put(PERCENTILES.get(i) + name, Math.round(quantiles[i])); // 0 for NaN
            }
        }
    }
}
