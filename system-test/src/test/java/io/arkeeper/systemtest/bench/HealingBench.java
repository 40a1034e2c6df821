package io.arkeeper.systemtest.bench;

import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Epochs;
import io.arkeeper.core.database.LogContent;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.systemtest.bench.DamagedServers.Outcome;
import io.arkeeper.testing.FileDamage;
import io.arkeeper.testing.FileDamage.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies the same seeded faults to the files of members and of plain ZooKeeper, and counts what becomes of them. */
final class HealingBench {

    private static final List<Kind> KINDS = List.of(Kind.BIT, Kind.BIT, Kind.PAGE_OF_ZEROS, Kind.CUT, Kind.MISSING);
    private static final int HIDDEN_ONCE_IN = 10;

    private HealingBench() {}

    static String report(Path home, Path work, int faults) throws Exception {
        List<String> rows = new ArrayList<>();
        List<String> hidden = new ArrayList<>();
        for (Contender contender : List.of(Contender.ARKEEPER, Contender.PLAIN)) {
            DamagedServers servers = new DamagedServers(contender, home, work);
            String name = contender == Contender.PLAIN ? "plain ZooKeeper" : "members";
            hidden.add(row(
                    "%s, %d wrong values with a valid checksum".formatted(name, faults / HIDDEN_ONCE_IN),
                    count(
                            servers,
                            faults / HIDDEN_ONCE_IN,
                            _ -> files -> VolumeFaults.changeValue(files, DamagedServers.PATH, "wrong"))));
            rows.add(row("%s, %d faults".formatted(name, faults), count(servers, faults, HealingBench::damage)));
        }
        return """
                Three servers with a history of three epochs are killed, and start together after one seeded fault in the files of one: a flipped
                bit, a page of zeros, a cut or a deletion, in the snapshot, a log or an epoch that its start reads. Before the fault, all three have logged every write. A
                server counts as down after %d s, or in a crash loop. Its data are read as soon as it serves.
                In the last two rows, a znode's value is wrong but its checksum is valid, so no check of the files can find it.

                | | right data without a person | a server stays down | wrong data served |
                |---|---|---|---|
                %s
                %s
                """.formatted(DamagedServers.PATIENCE.toSeconds(), String.join("\n", rows), String.join("\n", hidden));
    }

    private static List<Outcome> count(DamagedServers servers, int faults, Function<Random, DamagedServers.Fault> fault)
            throws Exception {
        List<Outcome> outcomes = new ArrayList<>();
        for (int seed = 0; seed < faults; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            outcomes.add(servers.after(random.nextInt(Ensemble.SERVERS), fault.apply(random)));
            System.out.printf("seed %d: %s%n", seed, outcomes.getLast());
        }
        return outcomes;
    }

    /** The servers choose the moments of their snapshots at random, so a seed gives the same kind of file, and not the same bytes. */
    private static DamagedServers.Fault damage(Random random) {
        return files -> {
            DatabaseState state = files.readForStart();
            Kind kind = KINDS.get(random.nextInt(KINDS.size()));
            int place = random.nextInt(10);
            Path file;
            if (place == 0) {
                file = files.snapshots().resolve(random.nextBoolean() ? Epochs.ACCEPTED_FILE : Epochs.CURRENT_FILE);
            } else if (place < 4) {
                file = files.snapshots().resolve(state.snapshot().orElseThrow().file());
            } else {
                List<LogContent> logs =
                        state.logs().stream().filter(log -> log.records() > 0).toList();
                file = files.logs()
                        .resolve(logs.get(random.nextInt(logs.size())).file());
            }
            System.out.println(FileDamage.inflict(kind, file, random));
        };
    }

    private static String row(String what, List<Outcome> outcomes) {
        return Stream.of(Outcome.values())
                .map(outcome -> Integer.toString(Collections.frequency(outcomes, outcome)))
                .collect(Collectors.joining(" | ", "| " + what + " | ", " |"));
    }
}
