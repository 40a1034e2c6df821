package io.arkeeper.member.backup.archive;

import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.LogPiece;
import io.arkeeper.core.backup.Position;
import io.arkeeper.core.backup.Timeline;
import io.arkeeper.core.backup.TimelineId;
import io.arkeeper.member.backup.store.ObjectStore;
import io.arkeeper.member.database.ByteSink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The files of one timeline.
 *
 * <pre>
 *   log/FOLDER/AFTER-LAST-TIME         records of ZooKeeper's transaction log
 *   znodes/START/NUMBER                the znodes of a snapshot
 *   snapshots/START-END-TIME-PARTS     its ACLs; written last, so an interrupted snapshot does not exist
 * </pre>
 */
public final class TimelineFiles {

    /** Bytes of content after which a file ends; it bounds the memory, and what a failed request repeats. */
    public static final int FILE_BYTES = 4 << 20;

    private final ObjectStore store;
    private final Envelope envelope;
    private final TimelineId id;
    private final String log;
    private final String znodes;
    private final String snapshots;

    TimelineFiles(ObjectStore store, Envelope envelope, TimelineId id, String folder) {
        this.store = store;
        this.envelope = envelope;
        this.id = id;
        this.log = folder + "log/";
        this.znodes = folder + "znodes/";
        this.snapshots = folder + "snapshots/";
    }

    public TimelineId id() {
        return id;
    }

    /** The oldest first. */
    public List<ArchivedSnapshot> snapshots() throws IOException {
        return store.list(snapshots).stream()
                .flatMap(name -> ArchivedSnapshot.parse(name).stream())
                .toList();
    }

    /** All snapshots, and at least the pieces after a transaction. */
    public Timeline list(long after) throws IOException {
        List<ArchivedSnapshot> all = snapshots();
        return new Timeline(id, all, piecesAfter(after));
    }

    /** The newest archived transaction. */
    public Optional<Position> head() throws IOException {
        return piecesAfter(Long.MAX_VALUE).stream().map(LogPiece::last).max(Comparator.comparingLong(Position::zxid));
    }

    /** Lists one folder more than names suggest: a former leader may have begun a folder after its successor did. */
    private List<LogPiece> piecesAfter(long zxid) throws IOException {
        List<Long> folders = folders(log);
        int earlier = (int) folders.stream().filter(folder -> folder <= zxid).count();
        List<LogPiece> pieces = new ArrayList<>();
        // the newest first, so that pieces that arrive meanwhile cannot look like a gap
        for (long folder :
                folders.subList(Math.max(0, earlier - 2), folders.size()).reversed()) {
            store.list(log + name(folder))
                    .forEach(file -> LogPiece.parse(name(folder) + file).ifPresent(pieces::add));
        }
        return pieces;
    }

    private List<Long> folders(String parent) throws IOException {
        return store.list(parent).stream()
                .filter(name -> name.matches("[0-7][0-9a-f]{15}"))
                .map(HexFormat::fromHexDigitsToLong)
                .toList();
    }

    private static String name(long folder) {
        return HexFormat.of().toHexDigits(folder) + "/";
    }

    public void add(LogPiece piece, ByteSink records) throws IOException {
        create(log + piece.name(), records);
    }

    public void add(ArchivedSnapshot snapshot, ByteSink acls) throws IOException {
        create(snapshots + snapshot.name(), acls);
    }

    /** @param number from 1 */
    public void addZnodes(long start, int number, ByteSink part) throws IOException {
        create(znodes + name(start) + number, part);
    }

    private void create(String name, ByteSink content) throws IOException {
        store.create(name, envelope.seal(name, content.array(), content.size()));
    }

    public byte[] read(LogPiece piece) throws IOException {
        return content(log + piece.name());
    }

    /** @param number 0 for the ACLs, then the parts */
    public byte[] read(ArchivedSnapshot snapshot, int number) throws IOException {
        return content(number == 0 ? snapshots + snapshot.name() : znodes + name(snapshot.start()) + number);
    }

    boolean isIntact(ArchivedSnapshot snapshot) throws IOException {
        try {
            for (int part = 0; part <= snapshot.parts(); part++) {
                read(snapshot, part);
            }
            return true;
        } catch (DamagedBackup e) {
            return false;
        }
    }

    private byte[] content(String name) throws IOException {
        return envelope.open(name, store.read(name).orElseThrow(() -> new DamagedBackup(name + " is missing")));
    }

    /** Deletes the parts of a snapshot. */
    public void deleteZnodes(long start) throws IOException {
        for (String part : store.list(znodes + name(start))) {
            store.delete(znodes + name(start) + part);
        }
    }

    /** Snapshots go first, so that an interruption leaves none that lacks its files. */
    void deleteBefore(long start) throws IOException {
        for (ArchivedSnapshot snapshot :
                snapshots().stream().filter(each -> each.start() < start).toList()) {
            store.delete(snapshots + snapshot.name());
        }
        for (long folder : folders(znodes).stream().filter(each -> each < start).toList()) {
            deleteZnodes(folder);
        }
        for (long folder : folders(log).stream().filter(each -> each < start).toList()) {
            for (String file : store.list(log + name(folder))) {
                // an unfinished file has no zxid, and goes with the timeline
                if (LogPiece.parse(name(folder) + file)
                                .map(piece -> piece.last().zxid())
                                .orElse(Long.MAX_VALUE)
                        <= start) {
                    store.delete(log + name(folder) + file);
                }
            }
        }
    }
}
