package io.arkeeper.cli.kube.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Connects to whichever address of a name accepts first. The JDK's sockets and its HTTP client try only one. */
final class HostAddresses {

    private static final Duration ATTEMPT_DELAY = Duration.ofMillis(250); // RFC 8305, section 5

    private HostAddresses() {}

    /** False for an unknown name, which the first request reports. */
    static boolean areSeveral(String host) {
        try {
            return InetAddress.getAllByName(host).length > 1;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /**
     * The attempts overlap, so that an unresponsive address does not cost each connection its timeout.
     *
     * @throws IOException that of the attempt which failed last, if all fail
     */
    static Socket connect(String host, int port, int timeoutMillis) throws IOException {
        List<Socket> unused = new ArrayList<>();
        List<Callable<Socket>> attempts = new ArrayList<>();
        for (InetAddress address : InetAddress.getAllByName(host)) {
            Duration delay = ATTEMPT_DELAY.multipliedBy(attempts.size());
            Socket socket = new Socket();
            unused.add(socket);
            attempts.add(() -> {
                Thread.sleep(delay);
                socket.connect(new InetSocketAddress(address, port), timeoutMillis);
                socket.setTcpNoDelay(true);
                return socket;
            });
        }
        // An interrupt ends the connect of a virtual thread, so closing the executor does not wait for the others.
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Socket first = threads.invokeAny(attempts);
            unused.remove(first);
            return first;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            for (Socket socket : unused) {
                socket.close();
            }
        }
    }
}
