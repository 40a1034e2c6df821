package io.arkeeper.member.healing;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Epochs;
import io.arkeeper.core.healing.Peer;
import io.arkeeper.core.healing.RepairKind;
import io.arkeeper.core.healing.SelfResync;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.member.disk.AdoptionNote;
import io.arkeeper.member.disk.DiskOrder;
import io.arkeeper.member.disk.DiskOrder.OwnRepair;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.disk.RestoreFiles;
import io.arkeeper.member.disk.RoomForCopy;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberState;
import io.arkeeper.member.storage.LineageFile;
import io.arkeeper.member.storage.UnreadableNote;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resync that a member orders by itself. Like one that a user orders, it is stored and carried out at the next start, when no
 * server has the files open. The member decides twice: before it stops, and again just before it moves a file.
 */
public final class OwnResync {

    private static final Logger LOG = LoggerFactory.getLogger(OwnResync.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int CONFIRMATION_ATTEMPTS =
            15; // a restarted pod may need some seconds to resolve the others' names
    private static final Verdict SOUND_AGAIN = Verdict.no("its files allow a start again"); // and a quorum has the data

    private final Healing healing;
    private final MemberContext context;
    private final MemberDisk disk;

    public OwnResync(Healing healing, MemberDisk disk) {
        this.healing = healing;
        this.context = healing.context();
        this.disk = disk;
    }

    SelfResync ask() {
        Map<MemberId, Peer> peers = new TreeMap<>();
        context.reports().forEach((id, report) -> report.forHealing().ifPresent(peer -> peers.put(id, peer)));
        return new SelfResync(context.self().id(), context.status().get().ensemble(), peers);
    }

    /** Stores the order and asks for the restart, unless something speaks against it. Returns whether it did. */
    boolean order(OwnRepair repair, SelfResync decision, Verdict ofOthers) {
        Optional<Verdict> refusal = Stream.<Supplier<Verdict>>of(
                        healing::allowsAnother,
                        this::isFreeOfCommands,
                        () -> ofOthers,
                        () -> room(decision.storedBytes()))
                .map(Supplier::get)
                .filter(verdict -> !verdict.yes())
                .findFirst();
        if (refusal.isPresent()) {
            healing.waitBecause(refusal.get().reason());
            return false;
        }
        if (!disk.orders()
                .giveIfNone(new DiskOrder.Resync(UUID.randomUUID().toString(), Instant.now(), Optional.of(repair)))) {
            return false; // a user's order has come first, and restarts the member too
        }
        LOG.warn("restarts to take a full copy from the leader, because {}; {}", repair.reason(), ofOthers.reason());
        healing.restart();
        return true;
    }

    private Verdict room(long treeBytes) {
        RoomForCopy room = new RoomForCopy(disk.paths());
        return healing.lackedRoom() ? room.foreseeWithOldFiles(treeBytes) : room.foresee(treeBytes);
    }

    /** Whether no {@code restore} or {@code adopt} is in progress on this volume. */
    Verdict isFreeOfCommands() {
        RestoreFiles restore = new RestoreFiles(disk.paths());
        if (restore.expected().isPresent() || restore.begun().isPresent()) {
            return Verdict.no("a restore is in progress");
        }
        return AdoptionNote.read(disk.paths())
                        .filter(note -> note.phase() != AdoptionPhase.SWITCHED)
                        .isPresent()
                ? Verdict.no("it takes over an old ensemble")
                : Verdict.yes("no command is in progress");
    }

    /** At the next start: checks again, and moves the data aside. It can be repeated after an interruption. */
    public void carryOut(DiskOrder.Resync order, OwnRepair repair) {
        if (!repair.isConfirmed()) {
            Verdict verdict = confirm(repair);
            if (!verdict.yes()) {
                LOG.warn("keeps its data after all: {}", verdict.reason());
                if (verdict.equals(SOUND_AGAIN)) {
                    disk.orders().forget();
                } else {
                    drop(repair);
                }
                return;
            }
            disk.orders().give(new DiskOrder.Resync(order.id(), Instant.now(), Optional.of(repair.confirmed())));
            healing.record(
                    repair.kind(),
                    "it moved its data aside to take a full copy from the leader, because " + repair.reason());
        }
        disk.repair().resync(context.self(), repair.isDisposable());
    }

    /** Forgets the order, although no quorum has confirmed it. */
    public void drop(OwnRepair repair) {
        if (!repair.mayStart()
                && !repair.isConfirmed()
                && new RestoreFiles(disk.paths()).begun().isEmpty()) {
            healing.dropped(repair);
        }
        disk.orders().forget();
    }

    private Verdict confirm(OwnRepair repair) {
        context.status().enter(MemberState.CHECKING_DISK, "asks the other members before it moves its data aside");
        Optional<Epochs> ofSoundFiles;
        try {
            ofSoundFiles = repair.kind() == RepairKind.DAMAGED_AT_START ? epochsOfSoundFiles() : Optional.empty();
        } catch (IOException e) {
            return Verdict.no("its files cannot be read (%s)".formatted(e));
        }
        for (int attempt = 1; ; attempt++) {
            Verdict allowed = healing.allowsAnother().yes() ? isFreeOfCommands() : healing.allowsAnother();
            if (!allowed.yes()) {
                return allowed;
            }
            SelfResync decision = ask();
            Verdict verdict = judge(repair, decision);
            if (verdict.yes()
                    && ofSoundFiles
                            .filter(epochs -> !locksOut(decision, epochs))
                            .isPresent()) {
                return SOUND_AGAIN;
            }
            if (verdict.yes()) {
                Verdict room = new RoomForCopy(disk.paths()).make(decision.storedBytes());
                if (!room.yes()) {
                    healing.lackRoom();
                    return room;
                }
                verdict = judge(repair, ask()); // making room can take a while
                if (verdict.yes()) {
                    return verdict;
                }
            }
            if (attempt == CONFIRMATION_ATTEMPTS || context.stop().isGiven()) {
                return verdict;
            }
            context.stop().pause(POLL_INTERVAL);
        }
    }

    private Optional<Epochs> epochsOfSoundFiles() throws IOException {
        try {
            return Optional.of(disk.paths().database().readForStart())
                    .filter(DatabaseState::starts)
                    .map(DatabaseState::epochs);
        } catch (UnreadableNote e) {
            return Optional.empty(); // the earlier verdict stands
        }
    }

    /** The one damage that the files do not show, see {@link EpochCheck}. */
    private static boolean locksOut(SelfResync decision, Epochs epochs) {
        return decision.locksOut(epochs.accepted().orElse(0), epochs.current().orElse(0));
    }

    private Verdict judge(OwnRepair repair, SelfResync decision) {
        try {
            return repair.kind() == RepairKind.DATA_DIFFERED
                    ? decision.fromAgreeing(
                            repair.majority(), LineageFile.read(disk.paths().snapshots()))
                    : decision.afterDamage();
        } catch (IOException e) {
            return Verdict.no("its epochs cannot be read (%s)".formatted(e));
        }
    }
}
