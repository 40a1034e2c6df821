package io.arkeeper.member.healing;

import io.arkeeper.core.Verdict;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.healing.RepairKind;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.disk.RoomForCopy;
import io.arkeeper.member.server.LiveDatabase;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.status.StopRequest;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.LastingReadErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reads the files that the member's next start would need, and replaces damaged ones with a snapshot from memory. Damage would
 * otherwise wait for the next power cut, when all members need their files at once.
 */
public final class FileCheck implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FileCheck.class);
    private static final Duration TURN_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final Healing healing;
    private final StopRequest stop;
    private final RepairFromMemory repair;
    private final RoomForCopy room;
    private final DatabaseFiles files;
    private final Supplier<Optional<LiveDatabase>> database;
    private final Loop loop = new Loop("file-check", TURN_INTERVAL, this::turn);

    // Only the loop's thread uses these.
    private long nextNanos;
    private long retryNanos;
    private final LastingReadErrors readErrors = new LastingReadErrors();
    private boolean isCounted; // the present damage has had a repair; further ones for it use no allowance
    private List<Finding> confirmed = List.of();
    private Optional<Path> stray = Optional.empty(); // it may hide other damage, so its removal makes a check due

    /** @param random spreads the members' checks over the day */
    public FileCheck(
            Healing healing, MemberDisk disk, Supplier<Optional<LiveDatabase>> database, RandomGenerator random) {
        this.healing = healing;
        this.stop = healing.context().stop();
        this.repair = new RepairFromMemory(healing, new OwnResync(healing, disk));
        this.room = new RoomForCopy(disk.paths());
        this.files = disk.paths().database();
        this.database = database;
        this.nextNanos =
                System.nanoTime() + (long) (healing.settings().checkInterval().toNanos() * random.nextDouble(0.5, 1));
    }

    public void start() {
        loop.start();
    }

    private void turn() {
        boolean isRefilled = healing.context()
                .status()
                .get()
                .server()
                .filter(ServerView::serving)
                .isPresent();
        if (isRefilled && room.releaseIfLow()) {
            LOG.info("deleted the oldest copy of damaged files, because its volume needs the room");
        }
        Optional<LiveDatabase> live = database.get();
        long now = System.nanoTime();
        boolean isDue = now - nextNanos >= 0 || stray.filter(Files::notExists).isPresent();
        if (live.isEmpty()
                || !(isDue
                        || (!confirmed.isEmpty()
                                && now - retryNanos >= 0
                                && mayRepair(live.get()).yes()))) {
            return;
        }
        Duration interval = healing.settings().checkInterval();
        nextNanos = now + interval.toNanos();
        retryNanos = now + RETRY_INTERVAL.toNanos();
        stray = Optional.empty();
        try {
            check(live.get());
        } catch (IOException e) {
            LOG.atLevel(e instanceof NoSuchFileException ? Level.DEBUG : Level.WARN) // a purge has deleted it
                    .log("the check of its files failed, and is repeated: {}", e.toString());
            readErrors.forget();
            checkAgainSoon();
        }
    }

    private void checkAgainSoon() {
        Duration interval = healing.settings().checkInterval();
        nextNanos = System.nanoTime() + Math.min(interval.toNanos(), RETRY_INTERVAL.toNanos());
    }

    private void check(LiveDatabase live) throws IOException {
        Optional<List<Finding>> verdict = readTwice(live);
        if (verdict.isEmpty()) {
            checkAgainSoon();
            return;
        }
        confirmed = verdict.get();
        isCounted &= !confirmed.isEmpty();
        if (confirmed.stream().anyMatch(finding -> finding.kind() == Finding.Kind.READ_ERROR)) {
            checkAgainSoon(); // it may still pass, also where no repair is allowed
        }
        stray = confirmed.stream()
                .filter(finding -> finding.kind() == Finding.Kind.STRAY_FILE)
                .findFirst()
                .map(files::fileOf);
        Optional<String> damage = confirmed.stream().findFirst().map(this::inWords);
        if (damage.isPresent() && !healing.isDamaged()) {
            LOG.error("a file that its next start needs is damaged: {}", damage.get());
        }
        healing.damaged(damage);
        if (damage.isPresent() && !stop.isGiven()) {
            Verdict repaired = tryRepair(live, damage.get());
            if (repaired.yes()) {
                isCounted = false;
                confirmed = List.of();
                healing.damaged(Optional.empty());
            } else {
                healing.waitBecause(repaired.reason());
            }
        }
    }

    /** The damage that both readings find; empty if they give no verdict. */
    private Optional<List<Finding>> readTwice(LiveDatabase live) throws IOException {
        Optional<List<Finding>> first = read(live);
        if (first.isEmpty() || first.get().isEmpty()) {
            return first;
        }
        stop.pause(TURN_INTERVAL); // a purge, a new epoch or a write in progress can look like damage
        return read(live)
                .map(second -> second.stream()
                        .filter(found -> first.get().stream().anyMatch(found::repeats))
                        .toList());
    }

    /** Empty while a read error may pass, or files are missing, which {@link MissingFileCheck} repairs. */
    private Optional<List<Finding>> read(LiveDatabase live) throws IOException {
        long flushed = live.flushed();
        boolean lackedFiles = !live.missingFiles().isEmpty();
        DatabaseState state = files.readSlowly();
        List<Finding> damage = state.damageUpTo(flushed);
        // A file that cannot be read makes others seem to have gaps, so a new error voids the whole reading.
        boolean isVerdict = readErrors.haveLasted(state.readErrors(), System.nanoTime())
                && !lackedFiles
                && live.missingFiles().isEmpty();
        return Optional.of(damage).filter(_ -> damage.isEmpty() || isVerdict);
    }

    private String inWords(Finding finding) {
        return "%s at byte %d: %s".formatted(files.fileOf(finding), finding.offset(), finding.what());
    }

    private Verdict mayRepair(LiveDatabase live) {
        if (stray.isPresent()) {
            return Verdict.no("that file may be a user's; move it elsewhere");
        }
        Verdict allowed = healing.allowsAnother();
        return isCounted || allowed.yes() ? repair.isSafe(live) : allowed;
    }

    private Verdict tryRepair(LiveDatabase live, String damage) {
        try {
            return repair(live, damage);
        } catch (IOException e) {
            checkAgainSoon();
            return Verdict.no("its volume fails (%s)".formatted(e));
        }
    }

    private Verdict repair(LiveDatabase live, String damage) throws IOException {
        Verdict allowed = mayRepair(live);
        if (!allowed.yes()) {
            return allowed;
        }
        long rolledAt = live.rollLog();
        if (!repair.await(() -> live.applied() >= rolledAt)) {
            return RepairFromMemory.NOT_COMMITTED;
        }
        repair.await(
                () -> live.archived() >= rolledAt); // a backup that is down gets a gap rather than delay the repair
        if (stop.isGiven() || !mayRepair(live).yes() || !live.replace(confirmed, rolledAt)) {
            return RepairFromMemory.CHANGED;
        }
        boolean isFirst = !isCounted;
        if (isFirst) {
            isCounted = true;
            healing.record(
                    RepairKind.DAMAGED_WHILE_RUNNING,
                    "it wrote a snapshot from its memory, because a file was damaged: " + damage);
        }
        Optional<List<Finding>> left = read(live);
        if (left.filter(List::isEmpty).isPresent()) {
            return Verdict.yes("a start would succeed");
        }
        checkAgainSoon();
        nextNanos = isFirst ? System.nanoTime() : nextNanos; // the next turn confirms it, or finds that it was none
        return Verdict.no(left.map(found -> "its files are still damaged: " + inWords(found.getFirst()))
                .orElse("its files cannot be checked now"));
    }

    @Override
    public void close() {
        loop.close();
    }
}
