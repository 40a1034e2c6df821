package io.arkeeper.member.metrics;

import io.arkeeper.core.report.ApplicationsReport.Refusal;
import io.arkeeper.core.report.ApplicationsReport.State;
import io.arkeeper.member.server.applications.RefusalLog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The applications as this member enforces them. No label has a path or a client, because every pod can read the metrics. */
public final class ApplicationMetrics {

    private final Metrics metrics;
    private final Supplier<List<State>> states;

    private ApplicationMetrics(Metrics metrics, Supplier<List<State>> states) {
        this.metrics = metrics;
        this.states = states;
    }

    /**
     * @param states none unless the member serves
     * @param refusals how many there were since the process started
     */
    public static void register(
            Metrics metrics, Supplier<List<State>> states, ToLongFunction<RefusalLog.Kind> refusals) {
        ApplicationMetrics all = new ApplicationMetrics(metrics, states);
        all.gauge("znodes", "Znodes below an application's path", state -> Optional.of(state.znodes()));
        all.gauge(
                "znodes_limit",
                "Znodes that its quota allows",
                state -> state.application().maxZnodes());
        all.gauge("bytes", "Paths and data of an application's znodes", state -> Optional.of(state.bytes()));
        all.gauge(
                "bytes_limit",
                "Bytes that its quota allows",
                state -> state.application().maxBytes());
        all.gauge(
                "enforced",
                "1 if this member enforces the application, 0 if it only reports",
                state -> Optional.of(state.application().reportOnly() ? 0L : 1L));
        metrics.counter(
                "arkeeper_application_refusals_total",
                "Requests and watch events that were refused because of an application, or would have been",
                List.of("application", "reason", "enforced"),
                () -> all.refusals(refusals));
    }

    /** After a change of its path, an application's name also has a removed entry, which gives way to the declared one. */
    private void gauge(String name, String help, Function<State, Optional<Long>> value) {
        metrics.gauge("arkeeper_application_" + name, help, List.of("application"), () -> {
            Map<List<String>, Long> values = new HashMap<>();
            states.get().stream()
                    .sorted(Comparator.comparing(state -> !state.application().removed()))
                    .forEach(state -> values.compute(
                            List.of(state.application().name()),
                            (_, _) -> value.apply(state).orElse(null)));
            return values;
        });
    }

    /** Each count begins at 0, because Prometheus sees no increase in a first sample. */
    private Map<List<String>, Long> refusals(ToLongFunction<RefusalLog.Kind> totals) {
        Map<List<String>, Long> values = new HashMap<>();
        for (State state : states.get()) {
            String name = state.application().name();
            for (String reason : List.of(Refusal.READ, Refusal.CHANGE, Refusal.QUOTA, Refusal.ACL)) {
                for (boolean enforced : List.of(true, false)) {
                    values.put(
                            List.of(name, reason, Boolean.toString(enforced)),
                            totals.applyAsLong(new RefusalLog.Kind(name, reason, enforced)));
                }
            }
        }
        return values;
    }
}
