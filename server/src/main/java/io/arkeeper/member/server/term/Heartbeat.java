package io.arkeeper.member.server.term;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What a leader promises, as the data of a ping. ZooKeeper's own pings have no data, and its followers ignore it.
 *
 * @param stepsDownAfter the silence of its majority after which it stops serving; empty while it waits as ZooKeeper does
 * @param sentNanos on the leader's clock; present if it answers each {@link Renewal} and records where sessions move
 * @param grantsLeases whether its receipts are good for leases. Those of 0.3.0 are not while it needs an older follower
 */
public record Heartbeat(Optional<Duration> stepsDownAfter, OptionalLong sentNanos, boolean grantsLeases) {

    private static final int PER_LIMIT = 8;
    private static final Duration MIN_PERIOD = Duration.ofMillis(8);

    /** The limit, and a byte that stays 0: members of 0.2.0 would hold connections after a 1, without a receipt. */
    private static final int MIN_LENGTH = Long.BYTES + 1; // later versions may append fields

    private static final int PROBE_FLAG = MIN_LENGTH + Long.BYTES + 1; // its index

    /**
     * At most this passes between heartbeats. What a member knows of the leader's majority is up to three periods old, and the
     * lease of the shortest session must outlast that.
     *
     * @param limit the silence that ends a term
     */
    public static Duration period(Duration limit, Duration shortestSession) {
        Duration period = Collections.min(List.of(limit, shortestSession)).dividedBy(PER_LIMIT);
        return Collections.max(List.of(period, MIN_PERIOD));
    }

    public static Optional<Heartbeat> read(byte @Nullable [] data) {
        if (data == null || data.length < MIN_LENGTH) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(data);
        Optional<Duration> limit =
                Optional.of(Duration.ofMillis(bytes.getLong())).filter(Duration::isPositive);
        boolean hasTime = data.length >= MIN_LENGTH + Long.BYTES;
        OptionalLong sent = hasTime ? OptionalLong.of(bytes.getLong(MIN_LENGTH)) : OptionalLong.empty();
        int flag = MIN_LENGTH + Long.BYTES;
        return Optional.of(new Heartbeat(limit, sent, data.length > flag && data[flag] == 1));
    }

    /**
     * A heartbeat that makes no promise, and is only to be repeated. It can come thousands of times a second, so its answer renews no
     * sessions: each receipt for sessions costs a look at all connections. A member of 0.6.0 takes it for an ordinary one.
     */
    public static byte[] probe(long sentNanos) {
        byte[] ordinary = new Heartbeat(Optional.empty(), OptionalLong.of(sentNanos), true).bytes();
        return ByteBuffer.allocate(PROBE_FLAG + 1).put(ordinary).put((byte) 1).array();
    }

    public static boolean isProbe(byte @Nullable [] data) {
        return data != null && data.length > PROBE_FLAG && data[PROBE_FLAG] == 1;
    }

    public byte[] bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(MIN_LENGTH + (sentNanos.isPresent() ? Long.BYTES + 1 : 0))
                .putLong(stepsDownAfter.orElse(Duration.ZERO).toMillis())
                .put((byte) 0);
        sentNanos.ifPresent(nanos -> bytes.putLong(nanos).put((byte) (grantsLeases ? 1 : 0)));
        return bytes.array();
    }
}
