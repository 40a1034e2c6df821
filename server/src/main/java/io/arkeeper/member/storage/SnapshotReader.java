package io.arkeeper.member.storage;

import io.arkeeper.core.database.Finding;
import io.arkeeper.core.database.SnapshotContent;
import io.arkeeper.member.storage.DatabaseFiles.Named;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import org.xerial.snappy.SnappyError;

/**
 * Checks one snapshot znode by znode and keeps none of them, so it is quick and needs little heap however large the tree is.
 *
 * <p>It does not check the digest of the tree. A snapshot holds traces of later transactions, so its digest fits only after the
 * logs were replayed.
 */
final class SnapshotReader {

    /** A checksum, and the string "/". */
    static final int SEAL_BYTES = Long.BYTES + Integer.BYTES + 1;

    /** A zxid, a version, and the digest of the tree after that transaction. */
    static final int DIGEST_BYTES = Long.BYTES + Integer.BYTES + Long.BYTES;

    static final int MAGIC = 0x5a4b534e; // "ZKSN"
    private static final int ACL_AND_STAT_BYTES = Long.BYTES + 60;
    private static final int LONGEST_PATH = 1 << 24; // bytes
    private static final byte[] END_MARK = {0, 0, 0, 1, '/'};

    private final Named snapshot;
    private long nodes;
    private long place; // of the part that is being read
    private OptionalLong coveredTo = OptionalLong.empty();

    private SnapshotReader(Named snapshot) {
        this.snapshot = snapshot;
    }

    /** @throws FileSystemException if the file is gone, or may not be read */
    static SnapshotContent read(Named snapshot) throws FileSystemException {
        return read(snapshot, FileBytes::open);
    }

    static SnapshotContent read(Named snapshot, FileBytes.Opener files) throws FileSystemException {
        SnapshotReader reader = new SnapshotReader(snapshot);
        Optional<Finding> finding;
        try (PackedFile file = new PackedFile(snapshot.file(), files)) {
            finding = reader.finding(file);
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            finding = Optional.of(Finding.readError(snapshot.name(), reader.place, e.getMessage()));
        }
        long bytes = snapshot.file().toFile().length();
        return new SnapshotContent(snapshot.name(), snapshot.zxid(), reader.coveredTo, reader.nodes, bytes, finding);
    }

    private Optional<Finding> finding(PackedFile file) throws IOException {
        try {
            read(new SummedInput(file.unpacked()));
            return Optional.empty();
        } catch (IOException | SnappyError e) {
            file.requireReadable();
            byte[] end = lastBytes();
            boolean endsEarly = !(e instanceof Damaged) && file.hasEnded();
            // Versions before 0.5.0 and plain ZooKeeper write to the final name and do not sync it, so a crash leaves
            // these.
            boolean isSealed = Arrays.equals(end, END_MARK)
                    && place < Files.size(snapshot.file()); // the znodes end with that mark too
            if ((endsEarly && !isSealed) || Arrays.equals(end, new byte[END_MARK.length])) {
                return found("it was not written completely, so a start skips it", Finding.Kind.REMARK);
            }
            String what = e instanceof Damaged
                    ? e.getMessage()
                    : endsEarly
                            ? "a length leads beyond its end"
                            : "it cannot be unpacked (%s)".formatted(e.getMessage());
            return found(what, Finding.Kind.DAMAGE);
        }
    }

    private byte[] lastBytes() throws IOException {
        try (InputStream in = Files.newInputStream(snapshot.file())) {
            in.skipNBytes(Math.max(0, Files.size(snapshot.file()) - END_MARK.length));
            return in.readNBytes(END_MARK.length);
        }
    }

    private Optional<Finding> found(String what, Finding.Kind kind) {
        return Optional.of(new Finding(snapshot.name(), place, what, kind));
    }

    private void read(SummedInput in) throws IOException {
        require(in.readInt() == MAGIC, "it does not start with ZKSN");
        in.skip(Integer.BYTES + Long.BYTES);
        in.skip((long) count(in, "sessions") * (Long.BYTES + Integer.BYTES));
        place = in.position();
        for (int lists = count(in, "access control lists"); lists > 0; lists--) {
            in.skip(Long.BYTES);
            for (int entries = count(in, "entries of an access control list"); entries > 0; entries--) {
                in.skip(Integer.BYTES);
                skipBuffer(in, "a scheme");
                skipBuffer(in, "an id");
            }
        }
        for (place = in.position(); readPath(in); place = in.position()) {
            skipBuffer(in, "a znode's data");
            in.skip(ACL_AND_STAT_BYTES);
            nodes++;
        }
        readSeal(in);
        readTrailer(in);
    }

    /** A digest and the last transaction may follow, each with a seal; the writer's version and settings decide. */
    private void readTrailer(SummedInput in) throws IOException {
        int lastZxidBytes = Long.BYTES + SEAL_BYTES;
        int left = in.available(lastZxidBytes + 1);
        if (left > 0 && left != lastZxidBytes) {
            cover(in.readLong());
            in.skip(DIGEST_BYTES - Long.BYTES);
            readSeal(in);
        } else if (left > 0 && !Arrays.equals(lastBytes(), END_MARK) && !PackedFile.isPacked(snapshot.file())) {
            throw new EOFException(); // a part of the digest
        }
        if (in.available(1) > 0) {
            cover(in.readLong());
            readSeal(in);
        }
        place = in.position();
        require(in.available(1) == 0, "unexpected bytes follow");
    }

    private void cover(long zxid) {
        if (zxid > coveredTo.orElse(snapshot.zxid())) {
            coveredTo = OptionalLong.of(zxid);
        }
    }

    private static int count(SummedInput in, String what) throws IOException {
        int count = in.readInt();
        if (count < 0) {
            throw new Damaged("the number of %s is %d".formatted(what, count));
        }
        return count;
    }

    private static void skipBuffer(SummedInput in, String what) throws IOException {
        int length = in.readInt();
        if (length < -1) { // -1 is null
            throw new Damaged("the length of %s is %d".formatted(what, length));
        }
        in.skip(length);
    }

    /** False at the path "/", which ends the znodes; the root has the empty path. */
    private static boolean readPath(SummedInput in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > LONGEST_PATH) {
            throw new Damaged("a path's length is " + length);
        }
        require(length == 0 || in.readByte() == '/', "a path does not begin with /");
        in.skip(length - 1L);
        return length != 1;
    }

    private void readSeal(SummedInput in) throws IOException {
        place = in.position();
        long actual = in.sum();
        require(in.readLong() == actual, "its checksum does not match what is before it");
        require(in.readInt() == 1 && in.readByte() == '/', "its end mark is missing");
    }

    private static void require(boolean condition, String otherwise) throws Damaged {
        if (!condition) {
            throw new Damaged(otherwise);
        }
    }

    private static final class Damaged extends IOException {

        Damaged(String what) {
            super(what);
        }
    }
}
