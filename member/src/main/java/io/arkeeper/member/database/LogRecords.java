package io.arkeeper.member.database;

import io.arkeeper.core.backup.Position;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.zip.Adler32;

/** Reads records in the format of {@link LogReader} one after another, without parsing their transactions. */
public final class LogRecords {

    private static final int PREFIX_BYTES = Long.BYTES + Integer.BYTES;
    private static final int ZXID_AT = PREFIX_BYTES + Long.BYTES + Integer.BYTES; // behind session and cxid
    private static final int SHORTEST = 32; // a TxnHeader
    private static final int RECORD_END = 0x42;
    private static final int READ_BYTES = 128 << 10; // stays in the processor's cache

    private final InputStream in;
    private final Adler32 sum = new Adler32();
    private ByteBuffer buffer;
    private int start; // of the present record
    private int size;

    /** @param in knows how many bytes are available; it is read ahead */
    LogRecords(InputStream in) {
        this.in = in;
        this.buffer = ByteBuffer.allocate(READ_BYTES).limit(0);
    }

    public LogRecords(byte[] records) {
        this.in = InputStream.nullInputStream();
        this.buffer = ByteBuffer.wrap(records);
    }

    /** Whether another complete and intact record was read. */
    public boolean next() throws IOException {
        start += size;
        size = 0;
        if (!has(PREFIX_BYTES)) {
            return false;
        }
        int length = buffer.getInt(start + Long.BYTES);
        if (length < SHORTEST
                || !has(PREFIX_BYTES + (long) length + 1)
                || buffer.get(start + PREFIX_BYTES + length) != RECORD_END) {
            return false;
        }
        size = PREFIX_BYTES + length + 1;
        sum.reset();
        sum.update(buffer.array(), start + PREFIX_BYTES, length);
        return sum.getValue() == buffer.getLong(start);
    }

    /** Whether the buffer has this many bytes of the present record, if necessary after it was filled again. */
    private boolean has(long bytes) throws IOException {
        int present = buffer.limit() - start;
        if (bytes <= present) {
            return true;
        }
        if (bytes - present > in.available()) {
            return false;
        }
        byte[] next = bytes > buffer.capacity() ? new byte[Math.toIntExact(bytes)] : buffer.array();
        System.arraycopy(buffer.array(), start, next, 0, present);
        buffer = ByteBuffer.wrap(next, 0, present + in.readNBytes(next, present, next.length - present));
        start = 0;
        return bytes <= buffer.limit();
    }

    public Position position() {
        return new Position(
                buffer.getLong(start + ZXID_AT), Instant.ofEpochMilli(buffer.getLong(start + ZXID_AT + Long.BYTES)));
    }

    int size() {
        return size;
    }

    void copyTo(ByteSink out) {
        out.write(buffer.array(), start, size);
    }

    byte[] transaction() {
        return Arrays.copyOfRange(buffer.array(), start + PREFIX_BYTES, start + size - 1);
    }
}
