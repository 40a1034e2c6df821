package io.arkeeper.member.healing;

import io.arkeeper.core.Cause;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.FileKind;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.SnapshotContent;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.healing.RepairKind;
import io.arkeeper.core.healing.SelfResync;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.disk.DiskOrder.OwnRepair;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.server.DamageDiagnosis;
import io.arkeeper.member.status.MemberState;
import io.arkeeper.member.status.StopRequest;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseReport;
import io.arkeeper.member.storage.RepeatedReading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait of a member that cannot load its database. It orders a resync once the others allow one, and keeps reading its files
 * for its report.
 *
 * <p>A log that is still being copied looks like one that a crash has cut short. So the member restarts to serve only if no
 * byte had to be supplied: a read error has passed, or a stray file was moved.
 */
public final class RefusedStart {

    private static final Logger LOG = LoggerFactory.getLogger(RefusedStart.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int PAUSE_FACTOR = 20; // so that reading takes at most 5% of the time
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5); // a volume that hung makes a reading long

    private record Summary(Optional<Finding> obstacle, Optional<SnapshotContent> snapshot, long restorable) {

        Summary(DatabaseState state) {
            this(state.obstacle(), state.snapshot(), state.restorable());
        }
    }

    /** Stays the same if the file is moved to the other folder. */
    private record Stamp(String name, long bytes, FileTime written) {}

    private final Healing healing;
    private final MemberDisk disk;
    private final DatabaseFiles files;
    private final RepeatedReading reading;
    private Optional<Summary> known = Optional.empty();
    private Optional<Set<Stamp>> firstStamps = Optional.empty();
    private Optional<OwnRepair> repair = Optional.empty();
    private boolean needsPerson;
    private long nextReading = System.nanoTime();

    public RefusedStart(Healing healing, MemberDisk disk) {
        this.healing = healing;
        this.disk = disk;
        this.files = disk.paths().database();
        this.reading = new RepeatedReading(files);
    }

    /**
     * Returns once the member has asked for its restart, or was stopped.
     *
     * @param refused the verdict; empty if the load has failed although that allows a start, or was not tried
     */
    public void await(Optional<DatabaseState> refused) {
        repair = healing.droppedRepair();
        needsPerson = refused.isEmpty();
        known = refused.map(Summary::new);
        refused.ifPresent(this::refuse);
        StopRequest stop = healing.context().stop();
        while (!stop.isGiven()) {
            if (System.nanoTime() - nextReading >= 0 && mayStart()) {
                LOG.warn("restarts, because its files can be used again");
                healing.restart();
                return;
            }
            if (repair.filter(this::order).isPresent()) {
                return;
            }
            stop.pause(POLL_INTERVAL);
        }
    }

    private void refuse(DatabaseState state) {
        String damage = new DatabaseReport(state).obstacle(files);
        healing.refusedStart(damage, state.restorable());
        Finding.Kind kind = state.obstacle().orElseThrow().kind();
        needsPerson |= kind != Finding.Kind.READ_ERROR && kind != Finding.Kind.STRAY_FILE;
        repair = Optional.of(new OwnRepair(
                RepairKind.DAMAGED_AT_START,
                "it could not start from its files: " + damage,
                Map.of(),
                kind != Finding.Kind.STRAY_FILE,
                false));
    }

    private boolean order(OwnRepair wanted) {
        try {
            OwnResync resync = new OwnResync(healing, disk);
            SelfResync decision = resync.ask();
            return resync.order(needsPerson ? wanted.withoutStart() : wanted, decision, decision.afterDamage());
        } catch (MemberFailure e) {
            healing.waitBecause(e.getMessage());
            return false;
        }
    }

    private boolean mayStart() {
        long started = System.nanoTime();
        try {
            noteNewBytes();
            Optional<DatabaseState> now = reading.look();
            noteNewBytes();
            if (now.filter(DatabaseState::starts).isPresent() && !needsPerson) {
                return true;
            }
            now.ifPresent(this::report);
        } catch (IOException e) {
            LOG.debug("its files cannot be read now ({})", e.toString());
        } finally {
            long ended = System.nanoTime();
            nextReading = ended + Math.min((ended - started) * PAUSE_FACTOR, LONGEST_PAUSE.toNanos());
        }
        return false;
    }

    /** A person may replace an unreadable log, and a stray file hides that a log is missing. */
    private void noteNewBytes() throws IOException {
        Set<Stamp> now = new HashSet<>();
        for (Path folder : List.of(files.snapshots(), files.logs())) {
            for (Path file : Directories.listIfPresent(folder)) {
                String name = file.getFileName().toString();
                if (FileKind.LOG.isPrefixOf(name) || FileKind.SNAPSHOT.isPrefixOf(name)) {
                    now.add(new Stamp(name, Files.size(file), Files.getLastModifiedTime(file)));
                }
            }
        }
        firstStamps = firstStamps.or(() -> Optional.of(now));
        needsPerson |= !firstStamps.orElseThrow().containsAll(now);
    }

    private void report(DatabaseState state) {
        Optional<Summary> before = known;
        known = Optional.of(new Summary(state));
        boolean isFailedLoad = before.isEmpty() && repair.isEmpty() && state.starts();
        if (known.equals(before) || isFailedLoad) {
            return;
        }
        String reason;
        if (state.starts()) {
            reason = "its files have changed, and allow a start up to %s now; restart it once they are complete"
                    .formatted(Zxid.text(state.restorable()));
            healing.refusedStart(reason, state.restorable());
        } else {
            reason = DamageDiagnosis.ofRefused(files, state);
            refuse(state);
        }
        healing.context().status().enter(MemberState.BROKEN, new Obstacle(Cause.DATABASE_UNREADABLE, reason));
    }
}
