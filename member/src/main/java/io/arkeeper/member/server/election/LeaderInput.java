package io.arkeeper.member.server.election;

import java.io.FilterInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The bytes from the leader. Once it has a limit, a read fails if none arrives for that long.
 *
 * <p>It waits in several parts. A pause of this process, or of the machine that it shares with the leader, so counts as
 * one part at most.
 */
public final class LeaderInput extends FilterInputStream {

    private static final int PARTS = 4;

    private final Socket socket;
    private Optional<Duration> limit = Optional.empty(); // used by the reading thread only
    private volatile OptionalLong waitsSince = OptionalLong.empty();

    public LeaderInput(Socket socket) throws IOException {
        super(socket.getInputStream());
        this.socket = socket;
    }

    /** Replaces the socket's timeout. Call it from the thread that reads. */
    public void limitTo(Duration silence) throws IOException {
        if (!limit.equals(Optional.of(silence))) {
            limit = Optional.of(silence);
            socket.setSoTimeout(Math.toIntExact(silence.dividedBy(PARTS).toMillis()));
        }
    }

    /** Since how long the current read, or one that failed, has got nothing. */
    public Duration silence() {
        OptionalLong since = waitsSince;
        return since.isPresent() ? Duration.ofNanos(System.nanoTime() - since.getAsLong()) : Duration.ZERO;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        waitsSince = OptionalLong.of(System.nanoTime());
        for (int part = 1; ; part++) {
            try {
                int read = in.read(into, offset, length);
                waitsSince = OptionalLong.empty();
                return read;
            } catch (SocketTimeoutException e) {
                if (limit.isEmpty()) {
                    throw e;
                }
                if (part == PARTS) {
                    socket.setSoLinger(
                            true, 0); // otherwise closing TLS waits for a write that the leader does not take
                    throw new SocketTimeoutException(
                            "the leader has sent nothing for %d ms; electing again (failover.detectSilence)"
                                    .formatted(silence().toMillis()));
                }
            }
        }
    }
}
