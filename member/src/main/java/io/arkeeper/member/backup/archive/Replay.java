package io.arkeeper.member.backup.archive;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.Catalog;
import io.arkeeper.core.backup.LogPiece;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.Position;
import io.arkeeper.core.backup.Timeline;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.database.LogRecords;
import io.arkeeper.member.database.ReplayedTree;
import java.io.IOException;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The tree of one moment without ephemeral nodes: a snapshot and the transactions after it, checked by their digests. */
public final class Replay {

    private final ArchivedSnapshot snapshot;
    private final Moment moment;
    private final ReplayedTree tree;
    private Position reached;
    private long transactions;
    private long digests;

    /** @throws DamagedBackup where a file or a digest does not match */
    public Replay(Archive archive, Timeline timeline, ArchivedSnapshot snapshot, Moment moment) throws IOException {
        TimelineFiles files = archive.files(timeline.id());
        this.snapshot = snapshot;
        this.moment = moment;
        this.reached = new Position(snapshot.start(), Instant.EPOCH);
        this.tree = new ReplayedTree(new ReadAhead(
                IntStream.rangeClosed(0, snapshot.parts()).mapToObj(part -> () -> files.read(snapshot, part))));
        List<LogPiece> chain = timeline.chain(snapshot);
        ReadAhead pieces = new ReadAhead(chain.stream().map(piece -> () -> files.read(piece)));
        for (LogPiece piece : chain) {
            if (moment.equals(new Moment.AtZxid(reached.zxid())) || !apply(piece, next(pieces))) {
                break;
            }
        }
        if (moment instanceof Moment.AtZxid(long zxid) && zxid != reached.zxid() && Zxid.counter(zxid) > 0) {
            throw new InvalidSetting(
                    "no transaction %s was committed; the one before it is %s".formatted(moment, reached));
        }
        tree.endSessions(reached.zxid());
    }

    /**
     * Replays from the newest snapshot that is not damaged.
     *
     * @param say is told of the damaged ones
     */
    public static Replay to(Moment moment, Archive archive, Catalog catalog, Consumer<String> say) throws IOException {
        Catalog.Source source = catalog.sourceOf(moment);
        for (Iterator<ArchivedSnapshot> snapshots = source.snapshots().iterator(); ; ) {
            ArchivedSnapshot snapshot = snapshots.next();
            try {
                say.accept("replaying %s from the snapshot of %s"
                        .formatted(archive, snapshot.end().time()));
                return new Replay(archive, source.timeline(), snapshot, moment);
            } catch (DamagedBackup e) {
                if (!snapshots.hasNext()) {
                    throw e;
                }
                say.accept(e.what());
            }
        }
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
            if (next.zxid() > snapshot.end().zxid() && !moment.includes(next)) {
                return false;
            }
            if (Zxid.follows(reached.zxid(), next.zxid())) {
                check(next, tree.apply(records));
                reached = next;
                transactions++;
            }
        }
        if (reached.zxid() != piece.last().zxid()) {
            throw damaged("transactions are missing in " + piece.name());
        }
        return true;
    }

    private void check(Position transaction, ReplayedTree.Digest digest) throws DamagedBackup {
        if (transaction.zxid() < snapshot.end().zxid() || digest == ReplayedTree.Digest.ABSENT) {
            return;
        }
        if (digest == ReplayedTree.Digest.DIFFERS) {
            throw damaged("after transaction %s, the tree does not have the digest that the leader logged"
                    .formatted(Zxid.text(transaction.zxid())));
        }
        digests++;
    }

    private DamagedBackup damaged(String what) {
        return new DamagedBackup(
                reached.zxid() < snapshot.end().zxid() ? what : "%s; it is good up to %s".formatted(what, reached));
    }

    public ReplayedTree tree() {
        return tree;
    }

    public Position reached() {
        return reached;
    }

    public String sentence() {
        return "%s znodes at %s: %s transactions replayed, %s"
                .formatted(
                        tree.znodes(),
                        reached,
                        transactions,
                        digests == 0 ? "no digest compared because the log has none" : digests + " digests match");
    }
}
