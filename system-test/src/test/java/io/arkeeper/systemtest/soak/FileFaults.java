package io.arkeeper.systemtest.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.testing.FileDamage;
import io.arkeeper.testing.FileDamage.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Damages the files of a minority, waits until those members have healed, and notices each repair of another one. */
final class FileFaults {

    private static final List<Kind> KINDS = List.of(Kind.BIT, Kind.BIT, Kind.PAGE_OF_ZEROS, Kind.CUT, Kind.MISSING);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final SoakVolumes volumes;
    private final RepairCheck check = new RepairCheck();
    private final Set<Path> damagedFiles = new HashSet<>();

    FileFaults(SoakVolumes volumes) {
        this.volumes = volumes;
    }

    /** The end of a log may go too, so all other voters log what these have first. */
    void damageStopped(TestEnsemble ensemble, List<String> minority, List<String> all, Random pick) throws IOException {
        minority.forEach(ensemble::stop);
        for (String pod : minority) {
            long last = ensemble.files(pod).readForStart().restorable();
            await("all others have logged what %s has".formatted(pod))
                    .atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> haveLogged(
                            ensemble,
                            all.stream()
                                    .filter(other -> !minority.contains(other))
                                    .toList(),
                            last));
        }
        volumes.flush();
        for (String pod : minority) {
            damage(ensemble, pod, false, pick);
        }
        minority.forEach(ensemble.pods()::start);
    }

    private static boolean haveLogged(TestEnsemble ensemble, List<String> pods, long zxid) throws IOException {
        for (String pod : pods) {
            if (ensemble.files(pod).readForStart().restorable() < zxid) {
                return false;
            }
        }
        return true;
    }

    void damageRunning(TestEnsemble ensemble, List<String> minority, Random pick) {
        volumes.flush();
        for (String pod : minority) {
            await("a file of %s is damaged before a purge deletes it".formatted(pod))
                    .atMost(TIMEOUT)
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> damage(ensemble, pod, true, pick), _ -> true);
        }
    }

    /** Hits a file that the next start needs. */
    private FileDamage damage(TestEnsemble ensemble, String pod, boolean isRunning, Random pick) throws IOException {
        DatabaseFiles files = ensemble.files(pod);
        DatabaseState state = files.readForStart();
        List<Path> logs = state.logs().stream()
                .filter(log -> log.records() > 0)
                .map(log -> files.logs().resolve(log.file()))
                .toList();
        Path file = logs.isEmpty() || pick.nextInt(3) == 0
                ? files.snapshots().resolve(state.snapshot().orElseThrow().file())
                : logs.get(pick.nextInt(logs.size()));
        Kind kind = KINDS.get(pick.nextInt(KINDS.size()));
        int used = FileDamage.usedBytes(Files.readAllBytes(file));
        if (isRunning && logs.contains(file)) { // not its end, which the others may not have logged yet
            kind = kind == Kind.CUT || (kind == Kind.PAGE_OF_ZEROS && used < 4 * FileDamage.PAGE) ? Kind.BIT : kind;
            used /= 2;
        }
        FileDamage damage = FileDamage.inflict(kind, file, pick.nextInt(used), pick);
        volumes.flush();
        System.out.printf("%s, %s: %s%n", pod, isRunning ? "running" : "stopped", damage);
        check.damaged(pod, file);
        damagedFiles.add(file);
        return damage;
    }

    /** Call it when all members serve. Damage that is left would add up with the next fault to that of a majority. */
    void awaitHealed(TestEnsemble ensemble) {
        for (String pod : check.damagedInThisStep()) {
            await("the next start of %s needs no damaged file".formatted(pod))
                    .atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(
                            () -> assertThat(ensemble.files(pod).readForStart().damageUpTo(0))
                                    .isEmpty());
            ensemble.awaitHealing(
                    pod, "knows of no damage", report -> report.damage().isEmpty());
        }
    }

    /** Call it after each step; one with damage must have been healed. */
    List<String> violations(TestEnsemble ensemble) {
        return check.endStep(ensemble.running().stream().collect(Collectors.toMap(pod -> pod, ensemble::repairLines)));
    }

    long repairs() {
        return check.repairs();
    }

    /** Such a file stays where no start needs it, until a purge. */
    boolean hasDamaged(Path file) {
        return damagedFiles.contains(file);
    }
}
