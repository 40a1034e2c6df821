package io.arkeeper.member.storage;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.io.Directories;
import io.arkeeper.member.storage.DatabaseFiles.Named;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.Adler32;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;

/**
 * Frees space inside transaction logs, on a volume that has none for a snapshot. Data that a later transaction has
 * replaced or deleted become a hole of zeros, so a replay of the whole log still ends with the same tree.
 *
 * <p>A hole and its record's checksum cannot be written at once. So the name of an empty file, which takes no space, says
 * which hole is being made. No server may start while that file exists: earlier states in the log are wrong.
 */
final class LogHoles {

    private static final String MARK = "compacting-";
    private static final int BLOCK = 4096;
    private static final int PREFIX = LogRecords.PREFIX_BYTES;
    private static final int TYPE_AT = 28; // in a TxnHeader
    private static final int WRITE_ONLY = 1; // O_WRONLY
    private static final int PUNCH = 3; // FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE

    record Hole(Named log, long record, long start, long bytes) {}

    private final DatabaseFiles files;

    LogHoles(DatabaseFiles files) {
        this.files = files;
    }

    /** All holes that can be made, and those that an interrupted run has made. */
    List<Hole> find(DataTree last) throws IOException {
        List<Hole> holes = new ArrayList<>();
        for (Named log : files.listLogs()) {
            try (FileChannel in = FileChannel.open(log.file())) {
                for (LogRecords records = new LogRecords(in, LogRecords.HEADER_BYTES); records.next(); ) {
                    long at = records.offset();
                    for (ByteBuffer data : replaced(records, last)) {
                        long start = Math.ceilDiv(at + PREFIX + data.position(), BLOCK) * BLOCK;
                        long end = (at + PREFIX + data.limit()) / BLOCK * BLOCK;
                        if (end > start) {
                            holes.add(new Hole(log, at, start, end - start));
                        }
                    }
                }
            }
        }
        return holes;
    }

    /** Where the transaction has data that the last tree does not have. */
    private static List<ByteBuffer> replaced(LogRecords records, DataTree last) throws IOException {
        ByteBuffer txn = ByteBuffer.wrap(records.transaction());
        long zxid = records.position().zxid();
        int type = txn.position(TYPE_AT).getInt();
        if (type != OpCode.multi) {
            return replaced(type, txn, zxid, last).stream().toList();
        }
        List<ByteBuffer> found = new ArrayList<>();
        for (int left = txn.getInt(); left > 0; left--) {
            int operation = txn.getInt();
            int length = Math.max(0, txn.getInt());
            replaced(operation, txn.duplicate(), zxid, last).ifPresent(found::add);
            txn.position(txn.position() + length);
        }
        return List.copyOf(found);
    }

    private static Optional<ByteBuffer> replaced(int type, ByteBuffer txn, long zxid, DataTree last) {
        return switch (type) {
            case OpCode.setData, OpCode.create, OpCode.create2, OpCode.createContainer, OpCode.createTTL -> {
                byte[] path = new byte[txn.getInt()]; // each of these begins with path and data
                txn.get(path);
                DataNode node = last.getNode(new String(path, UTF_8));
                int length = Math.max(0, txn.getInt());
                yield Optional.of(txn.limit(txn.position() + length))
                        .filter(_ -> node == null || node.stat.getMzxid() > zxid);
            }
            default -> Optional.empty();
        };
    }

    void make(Hole hole) throws IOException {
        Path mark = files.logs()
                .resolve(MARK + "%d-%d-%d-%d".formatted(hole.log.zxid(), hole.record, hole.start, hole.bytes));
        Optional<Path> earlier = mark(files);
        if (earlier.isPresent()) {
            Files.move(earlier.get(), mark, StandardCopyOption.ATOMIC_MOVE);
        } else {
            Files.createFile(mark);
        }
        Directories.force(files.logs());
        Path log = hole.log.file();
        if (!punch(log, hole)) {
            if (earlier.isEmpty()) {
                Files.delete(mark);
            }
            throw new IOException("the file system cannot free space inside " + log);
        }
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(hole.record + Long.BYTES);
            byte[] txn = new byte[file.readInt()];
            file.readFully(txn);
            Adler32 sum = new Adler32();
            sum.update(txn);
            file.seek(hole.record);
            file.writeLong(sum.getValue());
            file.getFD().sync();
        }
    }

    /** Completes the hole that an interrupted run has begun. */
    void resume() throws IOException {
        Optional<Path> mark = mark(files);
        if (mark.isPresent()) {
            long[] numbers = Arrays.stream(mark.get().getFileName().toString().split("-"))
                    .skip(1)
                    .mapToLong(Long::parseLong)
                    .toArray();
            Optional<Named> log = files.listLogs().stream()
                    .filter(each -> each.zxid() == numbers[0])
                    .findFirst();
            if (log.isPresent()) {
                make(new Hole(log.get(), numbers[1], numbers[2], numbers[3]));
            }
        }
    }

    /** Exists from the first hole until the logs are deleted. */
    static Optional<Path> mark(DatabaseFiles files) throws IOException {
        if (!Files.isDirectory(files.logs())) {
            return Optional.empty();
        }
        return Directories.list(files.logs()).stream()
                .filter(file -> file.getFileName().toString().startsWith(MARK))
                .findFirst();
    }

    /** Java has no method for it. */
    private static boolean punch(Path log, Hole hole) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int file = (int) function("open", ADDRESS, JAVA_INT).invoke(arena.allocateFrom(log.toString()), WRITE_ONLY);
            int result = (int) function("fallocate", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG)
                    .invoke(file, PUNCH, hole.start, hole.bytes);
            function("close", JAVA_INT).invoke(file);
            return result == 0;
        } catch (Throwable e) {
            throw new IOException("fallocate cannot be called", e);
        }
    }

    @SuppressWarnings("restricted") // the program is started with --enable-native-access
    private static MethodHandle function(String name, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, arguments));
    }
}
