package io.arkeeper.core;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The numbers in {@code extraConfig} with which ZooKeeper cannot run. Chart and member refuse them.
 *
 * <p>ZooKeeper parses some keys strictly. For the others it takes its default in place of a value that is no number or is
 * too large for its type, so such a value is accepted here too. So is each key with the prefix {@code zookeeper.}, because
 * ZooKeeper adds that prefix again, and the key has no effect.
 */
public final class NumberKeys {

    /** Both ends belong to it. They are floating point, because Helm has no other type that holds each number. */
    public record Range(double from, double to) {}

    /**
     * Java and Helm read the regular expressions alike.
     *
     * @param syntax what ZooKeeper can parse, as a regular expression
     * @param refused whole numbers with which it fails
     * @param onlyWith other keys, with a regular expression for the values without which ZooKeeper does not use this one
     */
    public record Rule(
            String syntax, List<Range> refused, Map<String, String> onlyWith, String expected, String advice) {

        private Rule onlyWith(String key, String values) {
            return new Rule(syntax, refused, Map.of(key, values), expected, advice);
        }

        private boolean refuses(String value, Map<String, String> all) {
            boolean isUsed = onlyWith.entrySet().stream()
                    .allMatch(other -> all.getOrDefault(other.getKey(), "").matches(other.getValue()));
            return isUsed && (!value.matches(syntax) || (value.matches(WHOLE) && isRefused(Double.parseDouble(value))));
        }

        private boolean isRefused(double number) {
            return refused.stream().anyMatch(range -> range.from() <= number && number <= range.to());
        }
    }

    private static final String WHOLE = "[+-]?[0-9]+";
    private static final String FRACTION =
            "[+-]?(NaN|Infinity|0[xX].+|([0-9]+[.]?[0-9]*|[.][0-9]+)([eE][+-]?[0-9]+)?[fFdD]?)";
    private static final double LONG_LIMIT = 1e19; // the first round number that no long holds
    private static final Range ZERO = new Range(0, 0);
    private static final Range NEGATIVE = below(0);
    private static final Range NOT_POSITIVE = below(1);
    private static final Range BEYOND_ARRAYS =
            new Range(Integer.MAX_VALUE - 7, Integer.MAX_VALUE); // as in ArraysSupport
    private static final String FITS = "a number that fits into the heap";
    private static final String MIN_TIMEOUT = "minSessionTimeout";
    private static final String MAX_TIMEOUT = "maxSessionTimeout";
    private static final String CONNECT_LIMIT = "connectToLearnerMasterLimit";

    private static final Map<String, Rule> RULES = rules();

    private NumberKeys() {}

    private static Map<String, Rule> rules() {
        Map<String, Rule> rules = new TreeMap<>();
        rules.put("snapSizeLimitInKb", lenient("a size other than 0", "use -1 for no limit", ZERO));
        rules.put("maxBatchSize", lenient(FITS, "use 0 for no limit", BEYOND_ARRAYS));
        rules.put("intBufferStartingSizeBytes", size(32, 1024));
        rules.put("messageTracker.BufferSize", size(1, 10));
        rules.put("nio.numSelectorThreads", size(1, 1));
        rules.put("commitProcessor.numWorkerThreads", lenient(FITS, "use the number of CPUs", BEYOND_ARRAYS));
        rules.put("commitProcessor.maxCommitBatchSize", positive(1));
        rules.put("nio.sessionlessCnxnTimeout", lenient("a time other than 0", "use 10000", ZERO));
        rules.put("leader.maxConcurrentSnapSyncs", positive(10));
        rules.put("leader.maxConcurrentDiffSyncs", positive(100));
        rules.put("request_throttler.shutdownTimeout", lenient("0 or more", "use 10000", NEGATIVE));
        rules.put(
                "request_throttle_stall_time",
                lenient("0 or more", "use 100", NEGATIVE)
                        .onlyWith("request_throttle_max_requests", "[+]?0*[1-9][0-9]*"));
        Rule cache = lenient("0 or more", "use 0 for no cache", below(-3)); // a quarter of it is the map's capacity
        rules.put("maxResponseCacheSize", cache);
        rules.put("maxGetChildrenResponseCacheSize", cache);
        rules.put("pathStats.slotCapacity", positive(60));
        rules.put("pathStats.slotDuration", positive(15).onlyWith("pathStats.enabled", "(?i)true"));
        rules.put("pathStats.delay", positive(5).onlyWith("pathStats.enabled", "(?i)true"));

        rules.put("pathStats.sampleRate", fraction("0.1"));
        rules.put("connection_throttle_drop_increase", fraction("0.02"));
        rules.put("connection_throttle_drop_decrease", fraction("0.002"));
        rules.put("connection_throttle_decrease_ratio", fraction("0"));

        rules.put("cnxTimeout", strict("milliseconds, 0 or more", "use 1000", 0, Integer.MAX_VALUE));
        rules.put("electionAlg", strict("3", "remove it", 3, 3));
        rules.put("observerMasterPort", strict("a port up to 65535", "use 0 for none", Integer.MIN_VALUE, 65_535));
        rules.put(MIN_TIMEOUT, anyInt("use -1 for 2 ticks"));
        rules.put(
                MAX_TIMEOUT,
                new Rule(
                        WHOLE,
                        List.of(upTo(-2), ZERO, from(Integer.MAX_VALUE + 1.0)),
                        Map.of(),
                        "milliseconds from 1 to " + Integer.MAX_VALUE,
                        "use -1 for 20 ticks"));
        rules.put(CONNECT_LIMIT, anyInt("use 0 for initTicks"));
        rules.put("clientPortListenBacklog", anyInt("use -1 for the default"));
        rules.put("quorum.cnxn.threads.size", anyInt("use 20"));
        rules.put("multiAddress.reachabilityCheckTimeoutMs", anyInt("use 1000"));
        rules.put("jvm.pause.sleep.time.ms", anyLong(500));
        rules.put("jvm.pause.info-threshold.ms", anyLong(1000));
        rules.put("jvm.pause.warn-threshold.ms", anyLong(10_000));
        return Collections.unmodifiableMap(rules);
    }

    private static Range below(int least) {
        return new Range(Integer.MIN_VALUE, least - 1);
    }

    private static Range upTo(double last) {
        return new Range(-Double.MAX_VALUE, last);
    }

    private static Range from(double first) {
        return new Range(first, Double.MAX_VALUE);
    }

    private static Rule lenient(String expected, String advice, Range... refused) {
        return new Rule(".*", List.of(refused), Map.of(), expected, advice);
    }

    private static Rule positive(int standard) {
        return lenient("1 or more", "use " + standard, NOT_POSITIVE);
    }

    private static Rule size(int least, int standard) {
        return lenient("%s, %s or more".formatted(FITS, least), "use " + standard, below(least), BEYOND_ARRAYS);
    }

    private static Rule fraction(String standard) {
        return new Rule(FRACTION, List.of(), Map.of(), "a decimal number", "use " + standard);
    }

    private static Rule strict(String expected, String advice, double least, double most) {
        return new Rule(WHOLE, List.of(upTo(least - 1), from(most + 1)), Map.of(), expected, advice);
    }

    private static Rule anyInt(String advice) {
        return strict("a whole number up to " + Integer.MAX_VALUE, advice, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    private static Rule anyLong(int standard) {
        return strict("milliseconds", "use " + standard, -LONG_LIMIT, LONG_LIMIT);
    }

    public static Map<String, Rule> all() {
        return RULES;
    }

    /** A sentence for each number with which ZooKeeper cannot run. */
    static List<String> refusals(Map<String, String> given, Duration tick) {
        Map<String, String> values = new TreeMap<>(given);
        values.replaceAll((_, value) -> value.strip());
        List<String> alone = RULES.entrySet().stream()
                .flatMap(rule -> Stream.ofNullable(values.get(rule.getKey()))
                        .filter(value -> rule.getValue().refuses(value, values))
                        .map(_ -> refusal(
                                values,
                                rule.getKey(),
                                rule.getValue().expected(),
                                rule.getValue().advice())))
                .toList();
        if (!alone.isEmpty()) {
            return alone;
        }
        int tickMs = Math.toIntExact(tick.toMillis());
        return Stream.concat(sessionTimeouts(values, tickMs).stream(), connectLimit(values, tickMs).stream())
                .toList();
    }

    private static Optional<String> sessionTimeouts(Map<String, String> values, int tickMs) {
        int givenMin = number(values, MIN_TIMEOUT);
        int givenMax = number(values, MAX_TIMEOUT);
        int min = givenMin == -1 ? 2 * tickMs : givenMin;
        int max = givenMax == -1 ? 20 * tickMs : givenMax;
        if (min <= max) {
            return Optional.empty();
        }
        return Optional.of(
                givenMax == -1
                        ? refusal(
                                values,
                                MIN_TIMEOUT,
                                "at most maxSessionTimeout (%s)".formatted(max),
                                "lower it, or raise maxSessionTimeout")
                        : refusal(
                                values,
                                MAX_TIMEOUT,
                                "at least minSessionTimeout (%s)".formatted(min),
                                "raise it, or lower minSessionTimeout"));
    }

    /** ZooKeeper counts the milliseconds in an int. If that overflows to 0 or less, no follower connects. */
    private static Optional<String> connectLimit(Map<String, String> values, int tickMs) {
        int ticks = number(values, CONNECT_LIMIT);
        return ticks > 0 && ticks * tickMs <= 0
                ? Optional.of(refusal(
                        values,
                        CONNECT_LIMIT,
                        "at most %s ticks".formatted(Integer.MAX_VALUE / tickMs),
                        "use 0 for initTicks"))
                : Optional.empty();
    }

    private static int number(Map<String, String> values, String key) {
        return Integer.parseInt(values.getOrDefault(key, "-1"));
    }

    private static String refusal(Map<String, String> values, String key, String expected, String advice) {
        return new InvalidSetting("extraConfig." + key, "'" + values.get(key) + "'", expected, advice).getMessage();
    }
}
