package io.arkeeper.member.backup.archive;

import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.LogPiece;
import io.arkeeper.core.backup.Mark;
import io.arkeeper.core.backup.Timeline;
import io.arkeeper.core.backup.TimelineId;
import io.arkeeper.core.history.Position;
import io.arkeeper.member.backup.store.FileTooLarge;
import io.arkeeper.member.backup.store.Listing;
import io.arkeeper.member.backup.store.ObjectStore;
import io.arkeeper.member.storage.ByteSink;
import io.arkeeper.member.storage.LogRecords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The files of one timeline.
 *
 * <pre>
 *   log/FOLDER/AFTER-LAST-TIME         records of ZooKeeper's transaction log
 *   znodes/START/NUMBER                the znodes of a snapshot
 *   snapshots/START-END-TIME-PARTS     its ACLs; written last, so an interrupted snapshot does not exist
 *   marks/ZXID-...                     see {@link Mark}
 * </pre>
 */
public final class TimelineFiles {

    /** Bytes of content after which a file ends; it bounds the memory, and what a failed request repeats. */
    public static final int FILE_BYTES = 4 << 20;

    /** The names of pieces, of which it holds one folder at a time. */
    public interface Pieces {
        Optional<LogPiece> next() throws IOException;
    }

    private final ObjectStore store;
    private final Envelope envelope;
    private final TimelineId id;
    private final String log;
    private final String znodes;
    private final String snapshots;
    private final String marks;

    TimelineFiles(ObjectStore store, Envelope envelope, TimelineId id, String folder) {
        this.store = store;
        this.envelope = envelope;
        this.id = id;
        this.log = folder + "log/";
        this.znodes = folder + "znodes/";
        this.snapshots = folder + "snapshots/";
        this.marks = folder + "marks/";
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

    List<Mark> marks() throws IOException {
        return store.list(marks).stream()
                .flatMap(name -> Mark.parse(name).stream())
                .toList();
    }

    /** A snapshot with the pieces from its start up to a transaction. */
    public Timeline log(ArchivedSnapshot snapshot, long upTo) throws IOException {
        List<LogPiece> all = new ArrayList<>();
        Pieces pieces = pieces(snapshot.start(), upTo);
        for (Optional<LogPiece> piece = pieces.next(); piece.isPresent(); piece = pieces.next()) {
            all.add(piece.get());
        }
        return new Timeline(id, List.of(snapshot), all);
    }

    /** Those with transactions after the one up to the other, folder by folder. They may overlap, or have gaps. */
    public Pieces pieces(long after, long upTo) throws IOException {
        // All folders first: one is complete once the next exists, so pieces that arrive meanwhile cannot look like a
        // gap.
        Iterator<Long> folders = logFolders(after, upTo).iterator();
        Deque<LogPiece> listed = new ArrayDeque<>();
        return () -> {
            while (listed.isEmpty() && folders.hasNext()) {
                piecesIn(folders.next())
                        .filter(piece -> piece.last().zxid() > after && piece.after() < upTo)
                        .forEach(listed::add);
            }
            return Optional.ofNullable(listed.poll());
        };
    }

    private Stream<LogPiece> piecesIn(long folder) throws IOException {
        return store.list(log + name(folder)).stream().flatMap(file -> LogPiece.parse(name(folder) + file).stream());
    }

    /** The newest archived transaction. */
    public Optional<Position> head() throws IOException {
        List<Position> ends = new ArrayList<>();
        for (long folder : logFolders(Long.MAX_VALUE, Long.MAX_VALUE)) {
            piecesIn(folder).map(LogPiece::last).forEach(ends::add);
        }
        return ends.stream().max(Comparator.comparingLong(Position::zxid));
    }

    /** The zxid of {@link #head}; 0 if the timeline has no transaction. */
    public long headZxid() throws IOException {
        return head().map(Position::zxid).orElse(0L);
    }

    /**
     * One folder more than names suggest: a former leader may have begun a folder after its successor did. A listing
     * goes only forwards, so it starts at earlier and earlier snapshots until it has these two.
     */
    private List<Long> logFolders(long after, long upTo) throws IOException {
        List<Long> starts = snapshots().reversed().stream()
                .map(ArchivedSnapshot::start)
                .filter(start -> start <= after)
                .toList();
        for (int back = 1; ; back *= 2) {
            long from = back < starts.size() ? starts.get(back) : 0;
            List<Long> folders = folders(log, from, upTo);
            int earlier =
                    (int) folders.stream().filter(folder -> folder <= after).count();
            if (earlier >= 2 || from == 0) {
                return folders.subList(Math.max(0, earlier - 2), folders.size());
            }
        }
    }

    /** From a zxid on, and before another. */
    private List<Long> folders(String parent, long from, long before) throws IOException {
        List<Long> folders = new ArrayList<>();
        Listing names = store.list(parent, from == 0 ? "" : HexFormat.of().toHexDigits(from - 1));
        for (Optional<String> name = names.next(); name.isPresent(); name = names.next()) {
            if (name.get().matches("[0-7][0-9a-f]{15}")) {
                long folder = HexFormat.fromHexDigitsToLong(name.get());
                if (folder >= before) {
                    break;
                }
                folders.add(folder);
            }
        }
        return folders;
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

    public void add(Mark mark) throws IOException {
        store.create(marks + mark.name(), ByteBuffer.allocate(0));
    }

    /** Bytes of content after which a file ends: fewer than {@link #FILE_BYTES} if the store has refused a size. */
    public int fileBytes() {
        return Math.min(FILE_BYTES, store.largestFile());
    }

    /**
     * Stores znodes as the next part, or cut into several if the store refuses their size.
     *
     * @param parts how many the snapshot has so far
     * @return how many it has now
     */
    public int addZnodes(long start, int parts, ByteSink content) throws IOException {
        int count = parts;
        for (int from = 0; from < content.size(); ) {
            int size = Math.min(content.size() - from, store.largestFile());
            String name = znodes + name(start) + (count + 1);
            byte[] part = from == 0 ? content.array() : Arrays.copyOfRange(content.array(), from, from + size);
            try {
                store.create(name, envelope.seal(name, part, size));
                count++;
                from += size;
            } catch (FileTooLarge e) {
                if (store.largestFile() >= size) {
                    throw e;
                }
            }
        }
        return count;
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

    /** The ACLs and the znodes of a snapshot as one stream. */
    public InputStream open(ArchivedSnapshot snapshot) {
        return new ReadAhead(IntStream.rangeClosed(0, snapshot.parts()).mapToObj(part -> () -> read(snapshot, part)));
    }

    /** The contents of the pieces, in their order. */
    public ReadAhead open(List<LogPiece> pieces) {
        return new ReadAhead(pieces.stream().map(piece -> () -> read(piece)));
    }

    List<Position> transactions(LogPiece piece) throws IOException {
        List<Position> transactions = new ArrayList<>();
        for (LogRecords records = new LogRecords(read(piece)); records.next(); ) {
            transactions.add(records.position());
        }
        return transactions;
    }

    /** See {@link Archive#keyId()}; empty where the snapshot's file is missing or damaged. */
    public Optional<Long> keyId(ArchivedSnapshot snapshot) throws IOException {
        return store.read(snapshots + snapshot.name()).flatMap(Envelope::keyId);
    }

    public boolean hasParts(ArchivedSnapshot snapshot) throws IOException {
        Set<String> names = Set.copyOf(store.list(znodes + name(snapshot.start())));
        return IntStream.rangeClosed(1, snapshot.parts()).allMatch(part -> names.contains(Integer.toString(part)));
    }

    /** Reads all files that the snapshot's end needs. */
    public boolean isIntact(ArchivedSnapshot snapshot) throws IOException {
        Timeline timeline = log(snapshot, snapshot.end().zxid());
        try {
            for (LogPiece piece : timeline.chain(snapshot)) {
                read(piece);
            }
            for (int part = 0; part <= snapshot.parts(); part++) {
                read(snapshot, part);
            }
            return timeline.range(snapshot).isPresent();
        } catch (DamagedBackup e) {
            return false;
        }
    }

    private byte[] content(String name) throws IOException {
        return envelope.open(name, store.read(name).orElseThrow(() -> new DamagedBackup(name + " is missing")));
    }

    /** Deletes the parts of a snapshot. */
    public void deleteZnodes(long start) throws IOException {
        delete(znodes + name(start), _ -> true);
    }

    /**
     * Snapshots go first, so that an interruption leaves none that lacks its files.
     *
     * @param goOn is asked before each folder of the log
     */
    public void deleteBefore(long start, BooleanSupplier goOn) throws IOException {
        for (ArchivedSnapshot snapshot :
                snapshots().stream().filter(each -> each.start() < start).toList()) {
            store.delete(snapshots + snapshot.name());
        }
        for (long folder : folders(znodes, 0, start)) {
            deleteZnodes(folder);
        }
        for (long folder : folders(log, 0, start)) {
            if (!goOn.getAsBoolean()) {
                return;
            }
            // an unfinished file has no zxid, and goes with the timeline
            delete(
                    log + name(folder),
                    file -> LogPiece.parse(name(folder) + file)
                                    .map(piece -> piece.last().zxid())
                                    .orElse(Long.MAX_VALUE)
                            <= start);
        }
        // A step that stays may be the return from an earlier one.
        boolean stepStays = marks().stream().anyMatch(mark -> mark instanceof Mark.ClockStep && mark.zxid() >= start);
        delete(
                marks,
                file -> Mark.parse(file)
                        .map(mark -> mark.zxid() < start && !(stepStays && mark instanceof Mark.ClockStep))
                        .orElse(start == Long.MAX_VALUE));
    }

    /** Several at a time, and ends at the first failure. */
    private void delete(String folder, Predicate<String> which) throws IOException {
        ReadAhead deletions =
                new ReadAhead(store.list(folder).stream().filter(which).map(file -> () -> {
                    store.delete(folder + file);
                    return new byte[0];
                }));
        while (deletions.next().isPresent()) {
            // each call begins another deletion
        }
    }
}
