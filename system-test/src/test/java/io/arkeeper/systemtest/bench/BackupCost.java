package io.arkeeper.systemtest.bench;

import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.config.BackupSettings;
import io.arkeeper.systemtest.bench.BackupCostReport.Target;
import io.arkeeper.systemtest.bench.BackupCostReport.Turn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.apache.commons.io.FileUtils;

/**
 * Measures writes with a backup beside writes without one. Two equal ensembles can differ by as much as the backup costs,
 * so each run starts new ones, in another order.
 *
 * @param disk for the logs and one backup; each run deletes it
 * @param memory an empty directory on a tmpfs
 * @param keys the Secret with the encryption key
 */
record BackupCost(Path home, Path disk, Path memory, Path keys) {
    private static final int SUBNET = 215; // and the next three
    private static final int SESSIONS = 21; // as many at each member, whichever leads
    private static final int TURNS = 16;
    private static final Duration TURN = Duration.ofSeconds(2);
    private static final Duration WARM_UP = Duration.ofSeconds(20); // for each kind of data
    // A turn then begins with as much to archive as it leaves.
    private static final Duration LEAD_IN = Duration.ofMillis(300);
    private static final Map<String, Workload> DATA = new TreeMap<>(Map.of(
            "JSON", Workload.TEXT_WRITES.from(SESSIONS, 20), "random bytes", Workload.WRITES.from(SESSIONS, 20)));

    private record Candidate(Target target, Ensemble ensemble, Optional<Archive> archive) {

        Turn turn(Workload workload) throws Exception {
            ensemble.send(workload, LEAD_IN);
            return new Turn(ensemble.send(workload, TURN), archive.isPresent() ? lag(archive.get()) : 0);
        }

        /** A backup that falls behind would look cheap. */
        private static double lag(Archive archive) throws IOException {
            Instant newest = archive.files(archive.newestTimeline().orElseThrow())
                    .head()
                    .orElseThrow()
                    .time();
            return Duration.between(newest, Instant.now()).toMillis() / 1e3;
        }
    }

    String measure(int runs) throws Exception {
        BackupCostReport report = new BackupCostReport();
        List<Target> order = Arrays.asList(Target.values());
        Random random = new Random(1);
        for (int run = 0; run < runs; run++) {
            Collections.shuffle(order, random);
            run(order, report);
            System.out.printf("after run %d:%n%s", run + 1, report.table());
        }
        return """
                Writes of 1 KiB saturate the processors, which three members share with the clients and the target. The
                backup is encrypted. Each of %d runs starts an ensemble for each target and one without a backup, warms them
                up, and gives each %d turns of %d s. Ratios are means of the runs, with their standard error. The lag is the
                worst at the end of a turn. The S3 endpoint discards the files. No verification runs meanwhile.

                """.formatted(runs, TURNS, TURN.toSeconds()) + report.table();
    }

    private void run(List<Target> order, BackupCostReport report) throws Exception {
        List<Candidate> all = new ArrayList<>();
        try (DiscardingBucket bucket = new DiscardingBucket(disk.resolve("s3"))) {
            for (Target target : order) {
                all.add(start(target, bucket));
            }
            for (Workload workload : DATA.values()) {
                for (Candidate each : all) {
                    each.ensemble().send(workload, WARM_UP);
                }
            }
            for (var data : DATA.entrySet()) {
                report.add(
                        data.getKey(), Turns.take(TURNS, all, Candidate::target, each -> each.turn(data.getValue())));
            }
        } finally {
            for (Candidate each : all) {
                each.ensemble().close();
            }
            FileUtils.deleteDirectory(disk.toFile());
            FileUtils.cleanDirectory(memory.toFile());
        }
    }

    private Candidate start(Target target, DiscardingBucket bucket) throws IOException {
        Map<String, String> environment = new TreeMap<>(
                switch (target) {
                    case NONE -> Map.of();
                    case MEMORY -> folder(memory);
                    case DISK -> folder(disk.resolve("backup"));
                    case S3 -> bucket.environment();
                });
        environment.put("ARKEEPER_BACKUP_KEYS", keys.toString());
        BackupSettings settings = BackupSettings.read(environment);
        return new Candidate(
                target,
                new Ensemble(
                        LoadReport.Contender.ARKEEPER,
                        new Ensemble.Setup(home, disk, "512m", false, List.of(), environment),
                        disk.resolve("ensemble-" + target),
                        SUBNET + List.of(Target.values()).indexOf(target)),
                settings.target().map(place -> Archive.at(place, settings.s3(), new Keys(settings.keys(), List.of()))));
    }

    private static Map<String, String> folder(Path path) {
        return Map.of("ARKEEPER_BACKUP_TARGET", "file://" + path);
    }
}
