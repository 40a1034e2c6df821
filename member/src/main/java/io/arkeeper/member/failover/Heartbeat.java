package io.arkeeper.member.failover;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/**
 * What a leader promises, as the data of a ping. ZooKeeper's own pings have no data, and its followers ignore it.
 *
 * @param stepsDownAfter the silence of its majority after which it stops serving; empty while it waits as ZooKeeper does
 * @param recordsMoves whether it commits a transaction for each session that connects again
 */
public record Heartbeat(Optional<Duration> stepsDownAfter, boolean recordsMoves) {

    /** How many are sent within the limit for silence. */
    public static final int PER_LIMIT = 8;

    private static final int LENGTH = Long.BYTES + 1; // later versions may append fields

    public static Optional<Heartbeat> read(byte[] data) {
        if (data == null || data.length < LENGTH) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(data);
        Optional<Duration> limit =
                Optional.of(Duration.ofMillis(bytes.getLong())).filter(Duration::isPositive);
        return Optional.of(new Heartbeat(limit, bytes.get() == 1));
    }

    public byte[] bytes() {
        return ByteBuffer.allocate(LENGTH)
                .putLong(stepsDownAfter.orElse(Duration.ZERO).toMillis())
                .put((byte) (recordsMoves ? 1 : 0))
                .array();
    }
}
