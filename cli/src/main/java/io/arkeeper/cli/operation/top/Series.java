package io.arkeeper.cli.operation.top;

import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ActivityApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * The totals of the last hour, the oldest first.
 *
 * @param unanswered the pods whose clients are missing in all points
 */
public record Series(List<Point> points, List<String> unanswered) implements JsonObject {
    private static final long STEP = ActivityApi.BUCKET.toSeconds();

    /**
     * One bucket; a value is empty if no member knows it.
     *
     * @param time its start in seconds since 1970
     * @param members how many have counted; a member forgets its counts when it restarts
     * @param reads per second, like {@code writes}
     * @param latencyMs the mean; empty without requests
     */
    public record Point(
            long time,
            int members,
            Optional<Double> reads,
            Optional<Double> writes,
            Optional<Double> latencyMs,
            Optional<Long> connections,
            Optional<Long> znodes,
            Optional<Long> watches) {}

    static Series of(MemberAnswers members) {
        TreeMap<Long, List<Tree>> byTime = new TreeMap<>();
        for (Tree answer : members.answers().values()) {
            for (Tree bucket : answer.trees("buckets")) {
                byTime.computeIfAbsent(bucket.requiredNumber("to") / 1000 - STEP, _ -> new ArrayList<>())
                        .add(bucket);
            }
        }
        if (byTime.isEmpty()) {
            return new Series(List.of(), members.unanswered());
        }
        long newest = byTime.lastKey();
        // A member that was asked a moment earlier has not ended the newest bucket, and the charts would dip.
        boolean isWhole = byTime.get(newest).size()
                >= byTime.getOrDefault(newest - STEP, List.of()).size();
        long last = isWhole ? newest : newest - STEP;
        long first = Math.max(byTime.firstKey(), last - ActivityApi.KEPT.toSeconds() + STEP);
        return new Series(
                LongStream.iterate(first, time -> time <= last, time -> time + STEP)
                        .mapToObj(time -> point(time, byTime.getOrDefault(time, List.of())))
                        .toList(),
                members.unanswered());
    }

    private static Point point(long time, List<Tree> buckets) {
        long timed = buckets.stream()
                .mapToLong(bucket -> bucket.requiredNumber("reads")
                        + bucket.requiredNumber("writes")
                        - bucket.requiredNumber("unattributed"))
                .sum();
        return new Point(
                time,
                buckets.size(),
                merged(buckets, "reads", Long::sum).map(reads -> (double) reads / STEP),
                merged(buckets, "writes", Long::sum).map(writes -> (double) writes / STEP),
                merged(buckets, "latencyMillis", Long::sum)
                        .filter(_ -> timed > 0)
                        .map(sum -> Rates.rounded((double) sum / timed)),
                merged(buckets, "connections", Long::sum),
                merged(buckets, "znodes", Math::max),
                merged(buckets, "watches", Long::sum));
    }

    private static Optional<Long> merged(List<Tree> buckets, String field, BinaryOperator<Long> merge) {
        return buckets.stream().flatMap(bucket -> bucket.number(field).stream()).reduce(merge);
    }

    /** Columns of the same length, with {@code null} for what is unknown, as charts take them. */
    @Override
    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("times", column(Point::time))
                .put("stepSeconds", STEP)
                .put("reads", column(Point::reads))
                .put("writes", column(Point::writes))
                .put("latencyMs", column(Point::latencyMs))
                .put("connections", column(Point::connections))
                .put("znodes", column(Point::znodes))
                .put("watches", column(Point::watches))
                .put("members", column(Point::members))
                .put("unanswered", unanswered)
                .toMap();
    }

    private <T> List<T> column(Function<Point, T> value) {
        return points.stream().map(value).toList();
    }
}
