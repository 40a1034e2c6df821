package io.arkeeper.systemtest.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Perms;

/** The records of zookeeper.jute that the loads need. ZooKeeper's archives would take more CPU time. */
final class Wire {

    static final int STAT_BYTES = 6 * Long.BYTES + 5 * Integer.BYTES;
    static final int MULTI_HEADER_BYTES = 2 * Integer.BYTES + 1;
    static final byte[] EMPTY = {};

    private static final int VERSION_IN_STAT = 4 * Long.BYTES;
    private static final int ANY_VERSION = -1;

    private Wire() {}

    static void create(ByteBuffer out, String path, byte[] data, CreateMode mode) {
        text(out, path).putInt(data.length).put(data).putInt(1).putInt(Perms.ALL);
        text(text(out, "world"), "anyone").putInt(mode.toFlag());
    }

    static void setData(ByteBuffer out, String path, byte[] data) {
        text(out, path).putInt(data.length).put(data).putInt(ANY_VERSION);
    }

    static void delete(ByteBuffer out, String path) {
        text(out, path).putInt(ANY_VERSION);
    }

    /** For {@code getData}, {@code exists}, and both kinds of {@code getChildren}. */
    static void read(ByteBuffer out, String path, boolean watches) {
        text(out, path).put((byte) (watches ? 1 : 0));
    }

    /** Precedes each operation of a {@code multi}. */
    static ByteBuffer operation(ByteBuffer out, int type) {
        return out.putInt(type).put((byte) 0).putInt(-1);
    }

    static void endOfMulti(ByteBuffer out) {
        out.putInt(-1).put((byte) 1).putInt(-1);
    }

    static ByteBuffer text(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return out.putInt(bytes.length).put(bytes);
    }

    static String text(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }

    /** Reads a Stat, and returns the version of the data. */
    static int version(ByteBuffer in) {
        int version = in.getInt(in.position() + VERSION_IN_STAT);
        skip(in, STAT_BYTES);
        return version;
    }

    static void skip(ByteBuffer in, int bytes) {
        in.position(in.position() + bytes);
    }
}
