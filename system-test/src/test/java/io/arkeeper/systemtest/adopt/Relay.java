package io.arkeeper.systemtest.adopt;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Forwards the old servers' ports from other loopback addresses, until the link is cut. */
public final class Relay implements AutoCloseable {

    private final Queue<Closeable> open = new ConcurrentLinkedQueue<>();
    private final OldEnsemble old;
    private volatile boolean cut;

    public Relay(OldEnsemble old) throws IOException {
        this.old = old;
        for (int id : old.ids()) {
            for (int port : List.of(OldEnsemble.QUORUM_PORT, OldEnsemble.ELECTION_PORT)) {
                ServerSocket listener = new ServerSocket(port, 50, InetAddress.ofLiteral(relayed(old.address(id))));
                open.add(listener);
                Thread.startVirtualThread(() -> accept(listener, InetAddress.ofLiteral(old.address(id))));
            }
        }
    }

    private static String relayed(String addresses) {
        return addresses.replace("127.0.212.", "127.0.213.");
    }

    /** For {@code --servers}. */
    public String servers() {
        return relayed(old.servers());
    }

    /** Drops all bytes from now on. */
    public void cut() {
        cut = true;
    }

    private void accept(ServerSocket listener, InetAddress server) {
        try (listener) {
            while (true) {
                Socket caller = listener.accept();
                open.add(caller);
                Socket called = connect(caller, server);
                open.add(called);
                Thread.startVirtualThread(() -> forward(caller, called));
                Thread.startVirtualThread(() -> forward(called, caller));
            }
        } catch (IOException e) {
            // the relay or the server has ended
        }
    }

    /** A server that has ended must not look like one that hangs. */
    private static Socket connect(Socket caller, InetAddress server) throws IOException {
        try {
            return new Socket(server, caller.getLocalPort());
        } catch (IOException e) {
            caller.close();
            throw e;
        }
    }

    private void forward(Socket from, Socket to) {
        byte[] bytes = new byte[8192];
        try (to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
                to.getOutputStream().write(bytes, 0, cut ? 0 : length);
            }
        } catch (IOException e) {
            // one side has closed
        }
    }

    @Override
    public void close() throws IOException {
        for (Closeable each : open) {
            each.close();
        }
    }
}
