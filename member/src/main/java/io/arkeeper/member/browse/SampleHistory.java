package io.arkeeper.member.browse;

import io.arkeeper.core.data.Subtree;
import io.arkeeper.core.data.Subtrees;
import io.arkeeper.member.browse.Census.Sampled;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The samples of subtrees of the last hour. Older samples lie further apart, so there are fewer than a hundred. */
final class SampleHistory {

    static final Duration LONGEST_PAUSE = Duration.ofMinutes(5); // between samples

    private static final Duration KEPT = Duration.ofHours(1).plus(LONGEST_PAUSE);
    private static final long NEAREST_MILLIS = 10_000;
    private static final long FARTHEST_MILLIS = 120_000;

    private record Sample(Instant at, List<Sampled> subtrees) {}

    private final List<Sample> samples = new ArrayList<>();

    synchronized void add(Instant now, List<Sampled> subtrees) {
        samples.removeIf(old -> old.at().isBefore(now.minus(KEPT)) || !old.at().isBefore(now)); // a clock can go back
        samples.add(new Sample(now, subtrees));
        for (int i = samples.size() - 2; i > 0; i--) {
            Instant later = samples.get(i + 1).at();
            long allowed = Math.clamp(Duration.between(later, now).toMillis() / 5, NEAREST_MILLIS, FARTHEST_MILLIS);
            if (Duration.between(samples.get(i - 1).at(), later).toMillis() <= allowed) {
                samples.remove(i);
            }
        }
    }

    synchronized int size() {
        return samples.size();
    }

    /** Compares the samples that are nearest to the two times. Without one near {@code to}, the lists are empty. */
    synchronized Map<String, Object> between(Instant from, Instant to) {
        Optional<Sample> last = nearest(samples, to)
                .filter(sample -> Duration.between(sample.at(), to).abs().compareTo(LONGEST_PAUSE) <= 0
                        || (sample.at().isAfter(from) && sample.at().isBefore(to)));
        if (last.isEmpty()) {
            return Map.of();
        }
        Sample end = last.get();
        Optional<Sample> start = nearest(
                samples.stream().filter(one -> one.at().isBefore(end.at())).toList(), from);
        Map<String, Subtree> earlier = new HashMap<>();
        end.subtrees().forEach(one -> earlier.put(one.size().path(), one.first()));
        start.ifPresent(sample ->
                sample.subtrees().forEach(one -> earlier.put(one.size().path(), one.size())));
        Map<String, Subtree> shown = new HashMap<>();
        Map<String, Long> sizes = new HashMap<>();
        Map<String, Long> growth = new HashMap<>();
        for (Sampled one : end.subtrees()) {
            Subtree size = one.size();
            sizes.put(size.path(), size.weight());
            shown.put(size.path(), start.isPresent() ? size.since(earlier.get(size.path())) : size);
            if (start.isPresent()) {
                growth.put(size.path(), size.weight() - earlier.get(size.path()).weight());
            }
        }
        return new Subtrees(
                        Optional.of(start.orElse(end).at()),
                        Optional.of(end.at()),
                        causes(sizes, shown),
                        causes(growth, shown))
                .toMap();
    }

    private static List<Subtree> causes(Map<String, Long> amounts, Map<String, Subtree> subtrees) {
        return Causes.of(amounts).stream().map(subtrees::get).toList();
    }

    private static Optional<Sample> nearest(List<Sample> among, Instant time) {
        return among.stream()
                .min(Comparator.comparing(
                        sample -> Duration.between(sample.at(), time).abs()));
    }
}
