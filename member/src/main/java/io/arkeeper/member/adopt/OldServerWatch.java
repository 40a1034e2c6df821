package io.arkeeper.member.adopt;

import io.arkeeper.core.adopt.OldServer;
import io.arkeeper.core.report.OldState;
import io.arkeeper.member.common.Loop;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** Keeps a connection to an old server's election port, which tells its state and closes when its process ends. */
final class OldServerWatch implements AutoCloseable {
    private static final Duration ASK = Duration.ofMillis(100);
    private static final Duration ASK_IN_ELECTION = Duration.ofMillis(20); // to reach the next leader before clients
    private static final Duration RECONNECT = Duration.ofMillis(50);
    private static final Duration RECONNECT_SLOWLY = Duration.ofSeconds(1); // it logs each connection that it rejects
    private static final int REJECTIONS = 4; // a process that starts or ends causes fewer

    private final OldServer server;
    private final OldConnector connector;
    private final long ownId;
    private final Loop loop;
    private volatile OldState state;
    private volatile Optional<OldVote> vote = Optional.empty();
    private volatile Optional<String> rejection = Optional.empty();
    private volatile boolean closed;
    private int rejections;

    OldServerWatch(OldServer server, OldConnector connector, long followingId, OldState first) {
        this.server = server;
        this.connector = connector;
        this.ownId = followingId > server.id() ? followingId : server.id() + followingId; // it closes lower ones
        this.state = first;
        this.loop = new Loop(
                "old-server-" + server.id(), () -> rejection.isEmpty() ? RECONNECT : RECONNECT_SLOWLY, this::watch);
    }

    void start() {
        loop.start();
    }

    private void watch() {
        boolean connected = false;
        try (Socket socket = new Socket()) {
            connector.connect(socket, server, server.electionPort());
            connected = true;
            state = OldState.SILENT;
            ask(connector.authenticate(
                    socket,
                    server,
                    ByteBuffer.allocate(Long.BYTES).putLong(ownId).array()));
        } catch (IOException e) {
            if (connected) {
                disconnected(e);
            } else {
                notConnected(e);
            }
        }
    }

    private void ask(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        while (!closed) {
            socket.getOutputStream().write(OldVote.question());
            do {
                vote = Optional.of(OldVote.read(in));
                state = vote.get().state();
                forgetRejections();
            } while (hasMore(socket, in)); // on a new connection a server first repeats its last answer
        }
    }

    /** Pauses by reading, so that the end of the connection is seen at once. */
    private boolean hasMore(Socket socket, DataInputStream in) throws IOException {
        int timeout = socket.getSoTimeout();
        socket.setSoTimeout(Math.toIntExact((state == OldState.LOOKING ? ASK_IN_ELECTION : ASK).toMillis()));
        try {
            in.mark(1);
            in.readByte();
            in.reset();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } finally {
            socket.setSoTimeout(timeout);
        }
    }

    private void disconnected(IOException cause) {
        if (cause instanceof SocketTimeoutException) {
            state = OldState.SILENT;
        } else if (state != OldState.SILENT) {
            state = OldState.CLOSED;
        } else if (++rejections >= REJECTIONS) {
            rejection = Optional.of(Objects.requireNonNullElse(cause.getMessage(), "it closes the connection"));
        }
    }

    private void notConnected(IOException cause) {
        if (cause instanceof ConnectException) {
            state = OldState.STOPPED;
        } else {
            state = state.hasEnded() ? OldState.CLOSED : OldState.UNREACHABLE;
        }
        forgetRejections();
    }

    private void forgetRejections() {
        rejections = 0;
        rejection = Optional.empty();
    }

    OldServer server() {
        return server;
    }

    OldState state() {
        return state;
    }

    /** Its last answer, however old. */
    Optional<OldVote> vote() {
        return vote;
    }

    /** Why it closes each connection without an answer. */
    Optional<String> rejection() {
        return rejection;
    }

    @Override
    public void close() {
        closed = true;
        loop.close();
    }
}
