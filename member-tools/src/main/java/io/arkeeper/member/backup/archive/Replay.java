package io.arkeeper.member.backup.archive;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.LogPiece;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.Outline;
import io.arkeeper.core.backup.Timeline;
import io.arkeeper.core.backup.TimelineId;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.history.Position;
import io.arkeeper.member.storage.LogRecords;
import io.arkeeper.member.storage.LoggedDigests;
import io.arkeeper.member.storage.LoggedDigests.Verdict;
import io.arkeeper.member.storage.ReplayedTree;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The tree of one moment without ephemeral nodes: a snapshot and the transactions after it, checked by their digests. */
public final class Replay {

    private final TimelineId timeline;
    private final ArchivedSnapshot snapshot;
    private final long upTo;
    private final ReplayedTree tree;
    private Position reached;
    private long transactions;
    private Position good; // the last transaction before an unexplained mismatch
    private final long treeDigest; // with the ephemeral nodes

    /**
     * A mismatch of the digests does not end it, because it may end again.
     *
     * @param timeline with the pieces from the snapshot up to the transaction
     * @throws DamagedBackup where a file is missing or does not match
     */
    private Replay(Archive archive, Timeline timeline, ArchivedSnapshot snapshot, long upTo) throws IOException {
        if (timeline.reach(snapshot) < Math.max(upTo, snapshot.end().zxid())) {
            throw new DamagedBackup("transactions after %s are missing in %s"
                    .formatted(
                            Zxid.text(timeline.reach(snapshot)), timeline.id().name()));
        }
        TimelineFiles files = archive.files(timeline.id());
        this.timeline = timeline.id();
        this.snapshot = snapshot;
        this.upTo = upTo;
        this.reached = new Position(snapshot.start(), Instant.EPOCH);
        this.good = reached;
        this.tree = new ReplayedTree(files.open(snapshot));
        List<LogPiece> chain = timeline.chain(snapshot);
        ReadAhead pieces = files.open(chain);
        for (LogPiece piece : chain) {
            if (reached.zxid() == upTo || !apply(piece, next(pieces))) {
                break;
            }
        }
        if (upTo != reached.zxid() && Zxid.counter(upTo) > 0) {
            throw new InvalidSetting(
                    "no transaction %s was committed; the one before it is %s".formatted(Zxid.text(upTo), reached));
        }
        this.treeDigest = tree.treeDigest();
        tree.endSessions(reached.zxid());
    }

    /**
     * @param timeline with the pieces from the snapshot up to the transaction
     * @throws DamagedBackup where a file is missing, or a file or a digest does not match
     */
    public static Replay of(Archive archive, Timeline timeline, ArchivedSnapshot snapshot, long upTo)
            throws IOException {
        Replay replay = new Replay(archive, timeline, snapshot, upTo);
        if (replay.mismatch().isPresent()) {
            throw new DigestMismatch(replay.mismatch().get(), snapshot);
        }
        return replay;
    }

    /**
     * Checks one snapshot and the log after it, and returns the {@link #sentence}. The snapshot may have been taken after a wrong
     * prediction that is still carried on. Then an older snapshot explains the mismatch, and leads to the same tree.
     */
    public static String verify(Archive archive, Outline timeline, ArchivedSnapshot snapshot, long upTo)
            throws IOException {
        Outcome own = outcome(archive, timeline, snapshot, upTo);
        Outcome witness = own;
        Iterator<ArchivedSnapshot> older = timeline.snapshotsFor(upTo).stream()
                .filter(each -> each.start() < snapshot.start())
                .iterator();
        try {
            while (witness.mismatch().isPresent() && !witness.hadMatch() && older.hasNext()) {
                witness = outcome(archive, timeline, older.next(), upTo);
            }
        } catch (DamagedBackup e) {
            witness = own; // damage in older files is not this snapshot's
        }
        if (witness.mismatch().isPresent() || witness.treeDigest() != own.treeDigest()) {
            throw new DigestMismatch(own.mismatch().orElseThrow(), snapshot);
        }
        return witness.sentence();
    }

    /** A replay without its tree, so that the heap holds one tree at a time. */
    private record Outcome(Optional<String> mismatch, boolean hadMatch, long treeDigest, String sentence) {}

    private static Outcome outcome(Archive archive, Outline timeline, ArchivedSnapshot snapshot, long upTo)
            throws IOException {
        Replay replay = new Replay(archive, archive.files(timeline.id()).log(snapshot, upTo), snapshot, upTo);
        return new Outcome(
                replay.mismatch(), replay.tree.digests().matches() > 0, replay.treeDigest, replay.sentence());
    }

    /**
     * Replays from the newest snapshot that is not damaged. Damage that two snapshots share is in the log, which all
     * older ones need too.
     *
     * @param say is told of the damaged ones
     */
    public static Replay to(Moment moment, Archive archive, Catalog catalog, Consumer<String> say) throws IOException {
        Catalog.Source source = catalog.sourceOf(moment);
        TimelineFiles files = archive.files(source.timeline().id());
        List<DamagedBackup> damage = new ArrayList<>();
        for (ArchivedSnapshot snapshot : source.timeline().snapshotsFor(source.zxid())) {
            Timeline log = damage.isEmpty() ? source.log() : files.log(snapshot, source.zxid());
            if (log.reach(snapshot) < source.zxid()) {
                break;
            }
            try {
                say.accept(replaying(archive, snapshot));
                return of(archive, log, snapshot, source.zxid());
            } catch (DamagedBackup e) {
                if (!damage.isEmpty() && damage.getLast().what().equals(e.what())) {
                    break;
                }
                say.accept(e.what());
                damage.add(e);
            }
        }
        throw damage.stream() // the user can accept a mismatch
                .filter(DigestMismatch.class::isInstance)
                .findFirst()
                .orElseGet(damage::getLast);
    }

    /** As {@link #to}. If no snapshot leads to the logged digest, it returns the newest replay with a {@link #mismatch}. */
    public static Replay despiteMismatch(Moment moment, Archive archive, Catalog catalog, Consumer<String> say)
            throws IOException {
        try {
            return to(moment, archive, catalog, say);
        } catch (DigestMismatch e) {
            Catalog.Source source = catalog.sourceOf(moment);
            say.accept(replaying(archive, e.snapshot()) + " again");
            Timeline log = archive.files(source.timeline().id()).log(e.snapshot(), source.zxid());
            return new Replay(archive, log, e.snapshot(), source.zxid());
        }
    }

    private static String replaying(Archive archive, ArchivedSnapshot snapshot) {
        return "replaying %s from the snapshot of %s"
                .formatted(archive, snapshot.end().time());
    }

    private byte[] next(ReadAhead pieces) throws IOException {
        try {
            return pieces.next().orElseThrow();
        } catch (DamagedBackup e) {
            throw damaged(e.what());
        }
    }

    /** Whether the moment includes the whole piece. */
    private boolean apply(LogPiece piece, byte[] content) throws IOException {
        for (LogRecords records = new LogRecords(content); records.next(); ) {
            Position next = records.position();
            if (next.zxid() > upTo) {
                return false;
            }
            if (Zxid.follows(reached.zxid(), next.zxid())) {
                tree.apply(records, snapshot.end().zxid());
                reached = next;
                good = tree.digests().verdict() instanceof Verdict.Differs ? good : next;
                transactions++;
            }
        }
        if (reached.zxid() != piece.last().zxid()) {
            throw damaged("transactions are missing in " + piece.name());
        }
        return true;
    }

    /** Says since when the tree lacks the logged digests, unless a wrong prediction of the leader explains that. */
    public Optional<String> mismatch() {
        return tree.digests().verdict() instanceof Verdict.Differs(long since)
                ? Optional.of(
                        withGoodPart("after transaction %s, the tree does not have the digest that the leader logged"
                                .formatted(Zxid.text(since))))
                : Optional.empty();
    }

    private DamagedBackup damaged(String what) {
        return new DamagedBackup(withGoodPart(what));
    }

    private String withGoodPart(String what) {
        return good.zxid() < snapshot.end().zxid() ? what : "%s; it is good up to %s".formatted(what, good);
    }

    public ReplayedTree tree() {
        return tree;
    }

    public TimelineId timeline() {
        return timeline;
    }

    public Position reached() {
        return reached;
    }

    public String sentence() {
        LoggedDigests digests = tree.digests();
        String compared = switch (digests.verdict()) {
            case Verdict.NotCompared() -> "no digest compared because the log has none";
            case Verdict.Agrees() -> digests.matches() + " digests match";
            case Verdict.Remark(long first) ->
                "%s digests match and %s do not, first at %s. That is no damage: each mismatch ended again, or is a known wrong prediction of the leader"
                        .formatted(digests.matches(), digests.mismatches(), Zxid.text(first));
            case Verdict.Differs _ ->
                "%s digests match and %s do not".formatted(digests.matches(), digests.mismatches());
        };
        return "%s znodes at %s: %s transactions replayed, %s"
                .formatted(tree.znodes(), reached, transactions, compared);
    }
}
