package io.arkeeper.systemtest.bench;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** The results of several rounds in ascending order. */
record Figures(List<Double> sorted) {

    static <T> Figures of(List<T> rounds, ToDoubleFunction<T> figure) {
        return new Figures(rounds.stream().mapToDouble(figure).sorted().boxed().toList());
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
