package io.arkeeper.member.repair;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.election.EnsembleRecord;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.forming.PeerStatement.Silent;
import io.arkeeper.core.identity.SameEnsembleCheck;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import io.arkeeper.core.recovery.ApplyFailure;
import io.arkeeper.core.recovery.CopyList;
import io.arkeeper.core.recovery.CopyList.Copy;
import io.arkeeper.core.recovery.RecoveryOrder;
import io.arkeeper.core.recovery.RepairRoom;
import io.arkeeper.core.recovery.Resync;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.start.Starting;
import io.arkeeper.member.adopt.MemberAdoption;
import io.arkeeper.member.config.Versions;
import io.arkeeper.member.disk.DiskOrder;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.disk.RoomForRepair;
import io.arkeeper.member.peers.PeerReport;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.storage.DatabaseReport;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Accepts orders for the member's volume. They are stored and carried out at the next start, before anything else. The
 * member first checks its peers and its volume again, because what the command saw may be outdated.
 */
public final class Repair {

    private static final Verdict ADOPTING =
            Verdict.no("it takes over an old ensemble; continue with 'arkeeper adopt', or add --abort to that");

    private final MemberContext context;
    private final Supplier<Optional<MemberDisk>> disk;
    private final Supplier<Optional<MemberAdoption>> adoption;
    private final Supplier<Optional<ApplyFailure>> applyFailure;
    private final Supplier<Optional<EnsembleRecord>> record;

    /** @param disk is empty until the volume is locked, and present from then on */
    public Repair(
            MemberContext context,
            Supplier<Optional<MemberDisk>> disk,
            Supplier<Optional<MemberAdoption>> adoption,
            Supplier<Optional<ApplyFailure>> applyFailure,
            Supplier<Optional<EnsembleRecord>> record) {
        this.record = record;
        this.context = context;
        this.disk = disk;
        this.adoption = adoption;
        this.applyFailure = applyFailure;
    }

    /** The state of the database on its volume. Reads all of it. */
    public Map<String, Object> disk() throws IOException {
        Optional<EnsembleConfig> config = context.status().get().config();
        return new FieldWriter()
                .put("name", context.self().podName())
                .put("configVersion", config.map(EnsembleConfig::version).map(Zxid::text))
                .put("config", config.map(EnsembleConfig::lines))
                .put(
                        "proposed",
                        context.status()
                                .get()
                                .server()
                                .flatMap(ServerView::proposed)
                                .map(MemberReport::fieldsOf))
                .putAll(state().map(DatabaseReport::new)
                        .map(DatabaseReport::fields)
                        .orElse(Map.of()))
                .toMap();
    }

    private Optional<DatabaseState> state() throws IOException {
        if (disk.get().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(disk.get().orElseThrow().paths().database().read());
    }

    /** @param inFavourOf the pod from which the ensemble is formed again; empty while there is a quorum */
    public Verdict resync(String inFavourOf) {
        if (disk.get().isEmpty()) {
            return notCheckedYet();
        }
        SortedMap<MemberId, PeerReport> peers = context.reports();
        Verdict verdict = adoption()
                .map(report -> inFavourOf.isEmpty()
                                && report.phase() == AdoptionPhase.FOLLOWING
                                && report.old().hasLeader()
                        ? Verdict.yes("moves its data aside, and copies them from the old leader again")
                        : ADOPTING)
                .orElseGet(() -> inFavourOf.isEmpty() ? withQuorum(peers) : withoutQuorum(inFavourOf, peers));
        return verdict.yes()
                ? tooManyCopies().orElseGet(() -> {
                    disk.get()
                            .orElseThrow()
                            .orders()
                            .give(new DiskOrder.Resync(UUID.randomUUID().toString(), Instant.now()));
                    return verdict;
                })
                : verdict;
    }

    private Optional<Verdict> tooManyCopies() {
        return disk.get()
                .map(own -> new RoomForRepair(own.paths()).mayAddCopy())
                .filter(room -> !room.yes());
    }

    /** The copies of earlier data on its volumes, and why it would refuse another. */
    public Map<String, Object> copies() throws IOException {
        List<Copy> copies =
                disk.get().isPresent() ? disk.get().orElseThrow().copies().list() : List.of();
        return new CopyList(
                        copies.stream().map(Repair::inSeconds).toList(),
                        tooManyCopies().map(Verdict::reason))
                .toMap();
    }

    /**
     * What its volumes have room for; empty before they are locked.
     *
     * @param isChosen whether the ensemble is to be formed again from its volume; it then reads the whole database
     */
    public Optional<RepairRoom> room(boolean isChosen) throws IOException {
        if (disk.get().isEmpty()) {
            return Optional.empty();
        }
        RoomForRepair room = new RoomForRepair(disk.get().orElseThrow().paths());
        return Optional.of(isChosen ? room.foreseeRecovery(state().orElseThrow()) : room.foresee());
    }

    private static Copy inSeconds(Copy copy) {
        return new Copy(copy.name(), copy.at().truncatedTo(ChronoUnit.SECONDS), copy.bytes(), copy.folders());
    }

    private Optional<AdoptionReport> adoption() {
        return adoption.get().map(MemberAdoption::report).filter(AdoptionReport::isPending);
    }

    private static Verdict notCheckedYet() {
        return Verdict.no("it has not checked its volume yet; try again");
    }

    private Verdict withQuorum(SortedMap<MemberId, PeerReport> peers) {
        if (hasRival()) {
            return Verdict.yes("another ensemble has a quorum without it");
        }
        Map<MemberId, MemberId> serving = new TreeMap<>();
        peers.forEach((id, peer) ->
                peer.leader().filter(leader -> peer.statement().serves()).ifPresent(leader -> serving.put(id, leader)));
        Optional<EnsembleConfig> known = peers.values().stream()
                .map(PeerReport::statement)
                .filter(PeerStatement::serves)
                .flatMap(statement -> ((Answered) statement).config().stream())
                .max(Comparator.comparingLong(EnsembleConfig::version));
        boolean leads =
                context.status().get().server().filter(ServerView::leads).isPresent();
        Verdict verdict = Resync.judge(context.self().id(), known, serving, leads);
        String silence = silence(peers);
        return verdict.yes() || leads || silence.isEmpty()
                ? verdict
                : Verdict.no("%s (%s)".formatted(verdict.reason(), silence));
    }

    /** Two ensembles with a quorum each wait for this choice, so neither needs to serve. The values may name neither. */
    private boolean hasRival() {
        return context.status()
                .get()
                .ensemble()
                .filter(own -> SameEnsembleCheck.hasRival(
                        context.self(), own, context.questions().ask(Starting.possibleVoters())))
                .isPresent();
    }

    private String silence(SortedMap<MemberId, PeerReport> peers) {
        return peers.entrySet().stream()
                .filter(peer -> !peer.getValue().statement().serves())
                .map(peer -> "%s: %s"
                        .formatted(
                                context.self().podName(peer.getKey()),
                                peer.getValue().statement() instanceof Silent silent
                                        ? silent.reason()
                                        : "it does not serve"))
                .collect(Collectors.joining("; "));
    }

    private Verdict withoutQuorum(String inFavourOf, SortedMap<MemberId, PeerReport> peers) {
        return servingMember(peers)
                .orElseGet(() -> Verdict.yes("moves its data aside, and syncs from %s".formatted(inFavourOf)));
    }

    private Optional<Verdict> servingMember(SortedMap<MemberId, PeerReport> peers) {
        if (context.status().get().serves()) {
            return Optional.of(Verdict.no("it serves as part of a quorum, so there is nothing to recover"));
        }
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue().statement().serves())
                .findFirst()
                .map(peer -> Verdict.no("%s serves as part of a quorum, so there is nothing to recover"
                        .formatted(context.self().podName(peer.getKey()))));
    }

    /** @param body a {@link RecoveryOrder} */
    public Verdict recover(String body) throws IOException {
        RecoveryOrder order;
        try {
            order = Tree.strict(JSON.std.mapFrom(body)).as(RecoveryOrder.class);
        } catch (IOException e) {
            return Verdict.no("the order is not JSON (%s); run 'arkeeper recover'".formatted(e.getMessage()));
        } catch (UnusableContent e) {
            return Verdict.no("the order cannot be used (%s); run 'arkeeper recover'".formatted(e.getMessage()));
        }
        if (disk.get().isEmpty()) {
            return notCheckedYet();
        }
        List<Long> skipped = applyFailure
                .get()
                .filter(_ -> context.status().get().cause() == Cause.TRANSACTION_FAILED)
                .map(ApplyFailure::zxids)
                .orElse(List.of());
        if (order.skip() != skipped.size()) {
            return Verdict.no(
                    "it cannot apply %d of its transactions, which the order does not skip; run 'arkeeper recover' of version %s"
                            .formatted(skipped.size(), Versions.arkeeper()));
        }
        return adoption()
                .map(_ -> ADOPTING)
                .or(() -> servingMember(context.reports()))
                .orElseGet(() -> reform(order, skipped));
    }

    /** The lost volumes may have come further than those that the command has seen. */
    private long usedEpoch(RecoveryOrder order) {
        return record.get()
                .filter(known -> context.status().get().ensemble().equals(Optional.of(known.ensemble())))
                .map(known -> Math.max(known.epoch(), order.epoch()))
                .orElse(order.epoch());
    }

    private Verdict reform(RecoveryOrder order, List<Long> skipped) {
        DatabaseState state;
        RepairRoom room;
        try {
            state = state().orElseThrow();
            room = new RoomForRepair(disk.get().orElseThrow().paths()).foreseeRecovery(state);
        } catch (IOException e) {
            return Verdict.no("its volume cannot be read (%s); see the node's log".formatted(e));
        }
        String found = Zxid.text(state.restorable());
        if (!(state.starts() || state.isRecoverable()) || !found.equals(order.restorable())) {
            return Verdict.no("its data reaches %s, expected %s; run 'arkeeper recover' again"
                    .formatted(found, order.restorable()));
        }
        if (!state.starts() && !order.damaged()) {
            return Verdict.no("its database is damaged, which the order does not accept; run 'arkeeper recover' again");
        }
        return tooManyCopies()
                .or(() -> room.refusal().or(room::recoveryRefusal).map(Verdict::no))
                .orElseGet(() -> {
                    OptionalLong lastGood = state.starts() ? OptionalLong.empty() : OptionalLong.of(state.restorable());
                    disk.get()
                            .orElseThrow()
                            .orders()
                            .give(new DiskOrder.Reform(order.id(), Instant.now(), usedEpoch(order), skipped, lastGood));
                    return Verdict.yes("copies its database, then forms the ensemble again");
                });
    }
}
