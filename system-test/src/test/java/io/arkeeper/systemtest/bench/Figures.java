package io.arkeeper.systemtest.bench;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The results of several rounds in ascending order. */
record Figures(List<Double> sorted) {

    static <T> Figures of(List<T> rounds, ToDoubleFunction<T> figure) {
        return new Figures(rounds.stream().mapToDouble(figure).sorted().boxed().toList());
    }

    /** Each round's figure, divided by that of the other side's round in the same turn. */
    static <T> Figures paired(List<T> rounds, List<T> others, ToDoubleFunction<T> figure) {
        return of(
                IntStream.range(0, rounds.size()).boxed().toList(),
                turn -> figure.applyAsDouble(rounds.get(turn)) / figure.applyAsDouble(others.get(turn)));
    }

    double median() {
        return sorted.get(sorted.size() / 2);
    }

    double mean() {
        return sorted.stream().mapToDouble(each -> each).average().orElseThrow();
    }

    /** Of the mean; not a number for a single result. */
    double standardError() {
        double mean = mean();
        return Math.sqrt(of(sorted, each -> Math.pow(each - mean, 2)).mean() / (sorted.size() - 1));
    }

    double worst() {
        return sorted.getLast();
    }
}
