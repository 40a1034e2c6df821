package io.arkeeper.systemtest.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Measures several candidates in turns, so that the machine's noise affects all alike. */
final class Turns {

    private Turns() {}

    interface Measurement<T, F> {
        F of(T candidate) throws Exception;
    }

    /** Each turn starts with another candidate, so that none always follows the same one. */
    static <T, K, F> Map<K, List<F>> take(int turns, List<T> all, Function<T, K> key, Measurement<T, F> measurement)
            throws Exception {
        return take(turns, turn -> rotated(all, turn), key, measurement);
    }

    /** @param order the candidates of each turn */
    static <T, K, F> Map<K, List<F>> take(
            int turns, IntFunction<List<T>> order, Function<T, K> key, Measurement<T, F> measurement) throws Exception {
        Map<K, List<F>> found = new LinkedHashMap<>();
        for (int turn = 0; turn < turns; turn++) {
            for (T next : order.apply(turn)) {
                F figure = measurement.of(next);
                System.out.printf("  turn %d, %s: %s%n", turn + 1, key.apply(next), figure);
                found.computeIfAbsent(key.apply(next), _ -> new ArrayList<>()).add(figure);
            }
        }
        return found;
    }

    private static <T> List<T> rotated(List<T> all, int first) {
        List<T> order = new ArrayList<>(all);
        Collections.rotate(order, -first);
        return order;
    }
}
