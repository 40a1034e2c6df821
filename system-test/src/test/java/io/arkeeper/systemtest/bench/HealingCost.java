package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Requests.Round;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * Measures writes while members read their files for the daily check, beside members that do not. Two equal ensembles can differ
 * by as much as that costs, so each run starts new ones.
 */
record HealingCost(Path home, Path work) {

    private static final int SUBNET = 215; // and the next ones
    private static final int TURNS = Integer.getInteger("bench.turns", 100);
    private static final Duration TURN =
            Duration.ofMillis(300); // the others are frozen meanwhile, for less than a tick
    private static final Duration WARM_UP = Duration.ofSeconds(45);
    private static final Workload WRITES = Workload.WRITES.from(21, 20); // as many sessions at each member

    private enum Side {
        BETWEEN_CHECKS,
        READING
    }

    String measure(int runs) throws Exception {
        List<Map<Side, List<Round>>> all = new ArrayList<>();
        Random random = new Random(1);
        for (int run = 0; run < runs; run++) {
            all.add(run(random));
        }
        Figures ratios = Figures.of(
                all,
                run -> Figures.paired(run.get(Side.READING), run.get(Side.BETWEEN_CHECKS), Round::perSecond)
                        .median());
        return String.format(Locale.ROOT, """
                Writes of 1 KiB saturate the CPUs. While all three members read their files, as each does once a day, they write
                %.3f ± %.3f times as much as members between two checks. That is the mean of %d runs of paired turns, with its
                standard error.
                """, ratios.mean(), ratios.standardError(), runs);
    }

    /** An ensemble is frozen outside its turn, because its reading would slow the others down too. */
    private Map<Side, List<Round>> run(Random random) throws Exception {
        Map<Side, Ensemble> ensembles = new EnumMap<>(Side.class);
        try {
            for (Side side : shuffled(random)) {
                ensembles.put(side, start(side));
                ensembles.get(side).send(WRITES, WARM_UP);
                ensembles.get(side).purge();
            }
            for (Ensemble each : ensembles.values()) {
                each.signal("STOP");
            }
            List<Side> order = shuffled(random);
            return Turns.take(TURNS, _ -> order, side -> side, side -> turn(ensembles.get(side)));
        } finally {
            for (Ensemble each : ensembles.values()) {
                each.signal("CONT");
                each.close();
            }
        }
    }

    private static Round turn(Ensemble ensemble) throws Exception {
        ensemble.signal("CONT");
        Round round = ensemble.send(WRITES, TURN);
        ensemble.signal("STOP");
        return round;
    }

    private Ensemble start(Side side) throws IOException {
        return new Ensemble(
                Contender.ARKEEPER,
                new Ensemble.Setup(
                        home,
                        "512m",
                        false,
                        Map.of(),
                        side == Side.READING ? List.of("healing.checkSeconds=1") : List.of()),
                work.resolve("cost-" + side),
                SUBNET + List.of(Side.values()).indexOf(side));
    }

    private static List<Side> shuffled(Random random) {
        List<Side> order = new ArrayList<>(List.of(Side.values()));
        Collections.shuffle(order, random);
        return order;
    }
}
