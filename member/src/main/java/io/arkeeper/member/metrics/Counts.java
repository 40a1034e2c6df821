package io.arkeeper.member.metrics;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Counts events, for each combination of the values of some labels. */
public final class Counts {

    private final Map<List<String>, LongAdder> counts = new ConcurrentHashMap<>();

    /** @param labels the labels' values, in the order in which the metric names them */
    public void add(long events, String... labels) {
        List<String> key = List.of(labels);
        LongAdder count = counts.get(key); // computeIfAbsent may lock for a key that is there
        (count == null ? counts.computeIfAbsent(key, _ -> new LongAdder()) : count).add(events);
    }

    Map<List<String>, Long> read() {
        return counts.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, count -> count.getValue().sum()));
    }
}
