package io.arkeeper.member.healing;

import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.SnapshotContent;
import io.arkeeper.core.healing.RepairKind;
import io.arkeeper.core.healing.SelfResync;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.disk.DiskOrder.OwnRepair;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.status.StopRequest;
import io.arkeeper.member.storage.DatabaseReport;
import io.arkeeper.member.storage.RepeatedReading;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait of a member that cannot load its database. It orders a resync once the others allow one. It also reads its files again,
 * and restarts if their verdict has changed; the next process then serves, or reports the new reason.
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

    private final Healing healing;
    private final MemberDisk disk;
    private final RepeatedReading reading;
    private Optional<Summary> known = Optional.empty();
    private long nextReading = System.nanoTime();

    public RefusedStart(Healing healing, MemberDisk disk) {
        this.healing = healing;
        this.disk = disk;
        this.reading = new RepeatedReading(disk.paths().database());
    }

    /**
     * Returns once the member has asked for its restart, or was stopped.
     *
     * @param refused the verdict; empty if that allows a start, and the load has failed
     */
    public void await(Optional<DatabaseState> refused) {
        known = refused.map(Summary::new);
        Optional<OwnRepair> repair = refused.map(this::report);
        StopRequest stop = healing.context().stop();
        while (!stop.isGiven() && !repair.map(this::order).orElse(false)) {
            if (System.nanoTime() - nextReading >= 0 && hasChanged()) {
                LOG.warn("restarts, because its files have changed or can be read again");
                healing.restart();
                return;
            }
            stop.pause(POLL_INTERVAL);
        }
    }

    private OwnRepair report(DatabaseState state) {
        String damage = new DatabaseReport(state).obstacle(disk.paths().database());
        healing.refusedStart(damage, state.restorable());
        boolean hasStrayFile = state.obstacle()
                .filter(found -> found.kind() == Finding.Kind.STRAY_FILE)
                .isPresent();
        return new OwnRepair(
                RepairKind.DAMAGED_AT_START,
                "it could not start from its files: " + damage,
                Map.of(),
                !hasStrayFile,
                false);
    }

    private boolean order(OwnRepair repair) {
        try {
            OwnResync resync = new OwnResync(healing, disk);
            SelfResync decision = resync.ask();
            return resync.order(repair, decision, decision.afterDamage());
        } catch (MemberFailure e) {
            healing.waitBecause(e.getMessage());
            return false;
        }
    }

    private boolean hasChanged() {
        long started = System.nanoTime();
        try {
            Optional<Summary> now = reading.read().map(Summary::new);
            known = known.or(() -> now);
            return now.isPresent() && !now.equals(known);
        } catch (IOException e) {
            LOG.debug("its files cannot be read now ({})", e.toString());
            return false;
        } finally {
            long ended = System.nanoTime();
            nextReading = ended + Math.min((ended - started) * PAUSE_FACTOR, LONGEST_PAUSE.toNanos());
        }
    }
}
