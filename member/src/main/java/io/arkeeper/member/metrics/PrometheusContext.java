package io.arkeeper.member.metrics;

import io.arkeeper.member.metrics.Family.Kind;
import io.arkeeper.member.metrics.Family.Sample;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.metrics.Counter;
import org.apache.zookeeper.metrics.CounterSet;
import org.apache.zookeeper.metrics.Gauge;
import org.apache.zookeeper.metrics.GaugeSet;
import org.apache.zookeeper.metrics.MetricsContext;
import org.apache.zookeeper.metrics.Summary;
import org.apache.zookeeper.metrics.SummarySet;

/** What ZooKeeper's classes count with. Each instrument is made once, gauges again at every election. */
final class PrometheusContext implements MetricsContext {

    private static final List<String> LABEL = List.of("key"); // the label of ZooKeeper's own provider
    // ZooKeeper has a series for the name of each znode below the root, and never removes one.
    private static final int MAX_KEYS = 200;
    private static final int MAX_KEY_LENGTH = 1000;
    private static final String OTHER_KEYS = "/other"; // no znode has a slash in its name

    private final Metrics metrics;
    private final MntrValues mntr = new MntrValues();
    private final Map<String, Object> instruments = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Distribution>> distributions = new ConcurrentHashMap<>();

    PrometheusContext(Metrics metrics) {
        this.metrics = metrics;
    }

    MntrValues mntr() {
        return mntr;
    }

    /** Ends a period of all quantiles. */
    void endPeriod() {
        distributions.values().forEach(set -> set.values().forEach(Distribution::endPeriod));
    }

    @Override
    public MetricsContext getContext(String name) {
        return this;
    }

    @Override
    public Counter getCounter(String name) {
        return once(Counter.class, name, () -> {
            LongAdder count = new LongAdder();
            metrics.counter(name, name, count::sum);
            mntr.numbers(name, () -> Map.of("", count.sum()));
            return new Counter() {
                @Override
                public void add(long delta) {
                    count.add(delta);
                }

                @Override
                public long get() {
                    return count.sum();
                }
            };
        });
    }

    @Override
    public CounterSet getCounterSet(String name) {
        return once(CounterSet.class, name, () -> {
            Counts counts = metrics.counts(name, name, LABEL.getFirst());
            mntr.numbers(
                    name,
                    () -> counts.read().entrySet().stream()
                            .collect(Collectors.toMap(count -> count.getKey().getFirst(), Map.Entry::getValue)));
            return (key, delta) -> counts.add(delta, key);
        });
    }

    @Override
    public void registerGauge(String name, Gauge gauge) {
        mntr.gauge(name, gauge);
        metrics.gauge(name, name, () -> orZero(gauge.get()));
    }

    @Override
    public void unregisterGauge(String name) {
        mntr.remove(name);
        metrics.remove(name);
    }

    @Override
    public void registerGaugeSet(String name, GaugeSet gauges) {
        mntr.numbers(name, gauges::values);
        metrics.gauge(
                name,
                name,
                LABEL,
                () -> gauges.values().entrySet().stream()
                        .collect(
                                Collectors.toMap(gauge -> List.of(gauge.getKey()), gauge -> orZero(gauge.getValue()))));
    }

    @Override
    public void unregisterGaugeSet(String name) {
        mntr.remove(name);
        metrics.remove(name);
    }

    private static Number orZero(Number value) {
        return value == null ? 0 : value;
    }

    @Override
    public Summary getSummary(String name, DetailLevel detail) {
        return once(
                Summary.class, name, () -> summaries(name, detail).computeIfAbsent("", _ -> new Distribution())::add);
    }

    @Override
    public SummarySet getSummarySet(String name, DetailLevel detail) {
        return once(SummarySet.class, name, () -> {
            Map<String, Distribution> set = summaries(name, detail);
            return (key, value) -> {
                Distribution known = set.get(key); // computeIfAbsent may lock for a key that is there
                (known == null ? set.computeIfAbsent(bounded(key, set), _ -> new Distribution()) : known).add(value);
            };
        });
    }

    private static String bounded(String key, Map<String, Distribution> set) {
        return set.size() < MAX_KEYS && key.length() <= MAX_KEY_LENGTH ? key : OTHER_KEYS;
    }

    /** By the value of the label; a summary without one has an empty key. */
    private Map<String, Distribution> summaries(String name, DetailLevel detail) {
        Map<String, Distribution> set = new ConcurrentHashMap<>();
        distributions.put(name, set);
        mntr.summaries(name, detail, set);
        double[] shares = detail == DetailLevel.ADVANCED ? new double[] {0.5, 0.9, 0.99} : new double[] {0.5};
        metrics.register(
                name,
                () -> new Family(
                        name,
                        Kind.SUMMARY,
                        name,
                        set.entrySet().stream()
                                .flatMap(one -> samples(
                                        one.getKey().isEmpty() ? List.of() : List.of(LABEL.getFirst(), one.getKey()),
                                        one.getValue(),
                                        shares))
                                .toList()));
        return set;
    }

    private static Stream<Sample> samples(List<String> labels, Distribution distribution, double... shares) {
        double[] quantiles = distribution.quantiles(shares);
        Stream.Builder<Sample> samples = Stream.builder();
        for (int i = 0; i < shares.length; i++) {
            samples.add(new Sample(
                    "",
                    Stream.concat(labels.stream(), Stream.of("quantile", Double.toString(shares[i])))
                            .toList(),
                    quantiles[i]));
        }
        return samples.add(new Sample("_count", labels, distribution.count()))
                .add(new Sample("_sum", labels, distribution.sum()))
                .build();
    }

    private <T> T once(Class<T> type, String name, Supplier<T> maker) {
        return type.cast(instruments.computeIfAbsent(name, _ -> maker.get()));
    }
}
