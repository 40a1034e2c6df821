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

    private final InputStream in;
    private final Adler32 sum = new Adler32();
    private byte[] bytes = new byte[1 << 12];
    private int size;

    /** @param in knows how many bytes are available */
    public LogRecords(InputStream in) {
        this.in = in;
    }

    /** Whether another complete and intact record was read. */
    public boolean next() throws IOException {
        if (in.readNBytes(bytes, 0, PREFIX_BYTES) < PREFIX_BYTES) {
            return false;
        }
        int length = ByteBuffer.wrap(bytes).getInt(Long.BYTES);
        if (length < SHORTEST || (length > bytes.length && length > in.available())) {
            return false;
        }
        size = PREFIX_BYTES + length + 1;
        if (size > bytes.length) {
            bytes = Arrays.copyOf(bytes, size);
        }
        if (in.readNBytes(bytes, PREFIX_BYTES, length + 1) <= length || bytes[size - 1] != RECORD_END) {
            return false;
        }
        sum.reset();
        sum.update(bytes, PREFIX_BYTES, length);
        return sum.getValue() == ByteBuffer.wrap(bytes).getLong(0);
    }

    public Position position() {
        ByteBuffer record = ByteBuffer.wrap(bytes);
        return new Position(record.getLong(ZXID_AT), Instant.ofEpochMilli(record.getLong(ZXID_AT + Long.BYTES)));
    }

    int size() {
        return size;
    }

    void copyTo(ByteSink out) {
        out.write(bytes, 0, size);
    }

    byte[] transaction() {
        return Arrays.copyOfRange(bytes, PREFIX_BYTES, size - 1);
    }
}
