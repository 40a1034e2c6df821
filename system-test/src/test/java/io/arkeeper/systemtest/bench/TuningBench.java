package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Ensemble.Setup;
import io.arkeeper.systemtest.bench.LoadReport.Contender;
import io.arkeeper.systemtest.bench.Requests.Round;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Members with other options for the JVM, compared with members without them, in turns from their start on. */
public final class TuningBench {

    private static final int SUBNET = 215; // and the next ones
    private static final int TURNS = 15; // of each of the two phases
    private static final Duration TURN = Duration.ofSeconds(1);

    private TuningBench() {}

    /**
     * Arguments: the member's distribution, an empty directory to work in, the file for the report, and for each
     * ensemble {@code NAME:OPTION OPTION}.
     */
    public static void main(String[] arguments) throws Exception {
        List<String[]> variants = Stream.concat(
                        Stream.of(":"), Stream.of(arguments).skip(3))
                .map(variant -> variant.split(":", 2))
                .toList();
        List<Ensemble> all = new ArrayList<>();
        try {
            for (String[] variant : variants) {
                List<String> options = variant[1].isEmpty() ? List.of() : List.of(variant[1].split(" +"));
                Setup setup = new Setup(Path.of(arguments[0]), Path.of(""), "256m", false, options);
                Path work = Path.of(arguments[1], "ensemble" + all.size());
                all.add(new Ensemble(Contender.ARKEEPER, setup, work, SUBNET + all.size()));
            }
            Map<Integer, List<Round>> first = phase(all);
            Map<Integer, List<Round>> warm = phase(all);
            StringBuilder report = new StringBuilder("""
                    Members with one change, as a ratio to members without it: the mix of "Throughput", medians of %d turns of %d s.

                    | | requests a second, first turns | next turns | their p99 | their processor time |
                    |---|---|---|---|---|
                    """.formatted(TURNS, TURN.toSeconds()));
            for (int i = 1; i < all.size(); i++) {
                report.append(String.format(
                        Locale.ROOT,
                        "| %s | %.2f | %.2f | %.2f | %.2f |%n",
                        variants.get(i)[0],
                        ratio(first, i, Round::perSecond),
                        ratio(warm, i, Round::perSecond),
                        ratio(warm, i, Round::p99),
                        ratio(warm, i, Round::processor)));
            }
            Files.writeString(Path.of(arguments[2]), report);
        } finally {
            for (Ensemble ensemble : all) {
                ensemble.close();
            }
        }
    }

    private static Map<Integer, List<Round>> phase(List<Ensemble> all) throws Exception {
        return Turns.take(TURNS, all, all::indexOf, ensemble -> ensemble.send(Workload.MIX, TURN));
    }

    /** The median of the ratios within each turn. */
    private static double ratio(Map<Integer, List<Round>> rounds, int variant, ToDoubleFunction<Round> figure) {
        List<Round> unchanged = rounds.get(0);
        List<Round> changed = rounds.get(variant);
        return Figures.of(
                        IntStream.range(0, TURNS).boxed().toList(),
                        turn -> figure.applyAsDouble(changed.get(turn)) / figure.applyAsDouble(unchanged.get(turn)))
                .median();
    }
}
