package io.arkeeper.member.server.election;

import io.arkeeper.member.server.hold.Renewal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a leader promises, as the data of a ping. ZooKeeper's own pings have no data, and its followers ignore it.
 *
 * @param stepsDownAfter the silence of its majority after which it stops serving; empty while it waits as ZooKeeper does
 * @param sentNanos on the leader's clock; present if it answers each {@link Renewal} and records where sessions move
 */
public record Heartbeat(Optional<Duration> stepsDownAfter, OptionalLong sentNanos) {

    private static final int PER_LIMIT = 8;

    /** The limit, and a byte that stays 0: members of 0.2.0 would hold connections after a 1, without a receipt. */
    private static final int MIN_LENGTH = Long.BYTES + 1; // later versions may append fields

    /**
     * The time between two heartbeats. A leader that is cut off steps down up to two periods after its followers have left,
     * which must be before its successor can expire a session of two ticks.
     *
     * @param limit the silence that ends a term
     */
    public static Duration period(Duration limit, Duration tick) {
        return Collections.min(List.of(limit.dividedBy(PER_LIMIT), tick.dividedBy(2)));
    }

    public static Optional<Heartbeat> read(byte[] data) {
        if (data == null || data.length < MIN_LENGTH) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(data);
        Optional<Duration> limit =
                Optional.of(Duration.ofMillis(bytes.getLong())).filter(Duration::isPositive);
        boolean hasTime = data.length >= MIN_LENGTH + Long.BYTES;
        return Optional.of(
                new Heartbeat(limit, hasTime ? OptionalLong.of(bytes.getLong(MIN_LENGTH)) : OptionalLong.empty()));
    }

    public byte[] bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(MIN_LENGTH + (sentNanos.isPresent() ? Long.BYTES : 0))
                .putLong(stepsDownAfter.orElse(Duration.ZERO).toMillis())
                .put((byte) 0);
        sentNanos.ifPresent(bytes::putLong);
        return bytes.array();
    }
}
