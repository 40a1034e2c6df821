package io.arkeeper.member.healing;

import io.arkeeper.core.Verdict;
import io.arkeeper.core.healing.RepairKind;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.disk.JoinRecord;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.server.LiveDatabase;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a snapshot from memory when files of the member's next start are gone, because the tree is then the only copy on this
 * member. It deletes nothing and says nothing about the disk, so neither {@code healing.enabled} nor {@code repairsPerWeek} stops it.
 */
public final class MissingFileCheck implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MissingFileCheck.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Healing healing;
    private final MemberContext context;
    private final MemberDisk disk;
    private final JoinRecord notes;
    private final OwnResync resync;
    private final RepairFromMemory repair;
    private final Supplier<Optional<LiveDatabase>> database;
    private final Loop loop = new Loop("missing-file-check", INTERVAL, this::turn);
    private Optional<String> missing = Optional.empty(); // guarded by this

    public MissingFileCheck(Healing healing, MemberDisk disk, Supplier<Optional<LiveDatabase>> database) {
        this.healing = healing;
        this.context = healing.context();
        this.disk = disk;
        this.notes = disk.entry();
        this.resync = new OwnResync(healing, disk);
        this.repair = new RepairFromMemory(healing, resync);
        this.database = database;
    }

    public void start() {
        loop.start();
    }

    private void turn() {
        database.get().ifPresent(this::check);
    }

    /**
     * Call it before the process ends. After a failure of the volume it repeats the snapshot until that succeeds, the others
     * could refill the member, or a stop is asked for.
     */
    public void beforeExit(LiveDatabase ended) {
        boolean othersServed = false;
        while (!check(ended)
                && !context.stop().isGiven()
                && repair.isSafe(ended).yes()) {
            boolean othersServe = resync.ask().afterDamage().yes();
            if (othersServed && othersServe) {
                return; // only the second time, because a member that has failed in the same moment still says that it
                // serves
            }
            othersServed = othersServe;
            String why = "its server has ended, and it stays until it can write a snapshot, because files are missing"
                    + " and its memory may have the only copy of the data; free or repair its volume";
            context.status()
                    .update(now -> now.in(MemberState.STOPPING, why).observing(Optional.empty(), System.nanoTime()));
            context.stop().pause(INTERVAL);
        }
    }

    /** Returns false while a file is known to be missing. */
    private synchronized boolean check(LiveDatabase live) {
        try {
            boolean lacksNote = notes.lacksNoteBesideLog(); // first, so that logs which went with it are found
            find(live);
            if (missing.isPresent()) {
                Verdict repaired = repair(live);
                if (repaired.yes()) {
                    String reason = "it wrote a snapshot from its memory, because " + missing.get();
                    note(Optional.empty());
                    healing.record(RepairKind.FILES_MISSING, reason);
                } else {
                    healing.waitBecause(repaired.reason());
                }
            }
            if (missing.isEmpty()) {
                disk.restoreNotes(live.config());
                if (lacksNote) {
                    notes.restoreNoteBesideLog();
                }
            }
        } catch (IOException | UncheckedIOException | MemberFailure e) {
            if (missing.isPresent()) {
                healing.waitBecause("its volume fails (%s)".formatted(e));
            } else {
                LOG.debug("cannot check for missing files", e);
            }
        }
        return missing.isEmpty();
    }

    private void find(LiveDatabase live) throws IOException {
        List<Path> first = live.missingFiles();
        Optional<String> found = first.isEmpty()
                ? Optional.empty()
                : live.missingFiles().stream()
                        .filter(first::contains)
                        .findFirst()
                        .map(file -> file + (Files.exists(file) ? " was emptied or replaced" : " is missing"));
        if (found.isPresent() && missing.isEmpty()) {
            LOG.error("{}, and its next start needs that file; do not delete or change a member's files", found.get());
        }
        note(found);
    }

    private void note(Optional<String> sentence) {
        missing = sentence;
        healing.missing(sentence);
    }

    private Verdict repair(LiveDatabase live) throws IOException {
        Verdict safe = repair.isSafe(live);
        if (!safe.yes()) {
            return safe;
        }
        long rolledAt = live.rollLog();
        if (!repair.await(() -> live.hasEnded() || live.applied() >= rolledAt) || live.applied() < rolledAt) {
            return RepairFromMemory.NOT_COMMITTED;
        }
        return repair.isSafe(live).yes() && live.replaceMissing(rolledAt) ? safe : RepairFromMemory.CHANGED;
    }

    @Override
    public void close() {
        loop.close();
    }
}
