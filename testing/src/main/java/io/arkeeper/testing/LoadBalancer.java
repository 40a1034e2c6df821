package io.arkeeper.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A TCP load balancer in front of one port of this machine. It forgets an idle connection without telling either side,
 * and closes it when the next bytes arrive.
 */
public final class LoadBalancer implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final AtomicLong carried = new AtomicLong();
    private final int target;
    private final Duration longestIdle;

    public LoadBalancer(int target, Duration longestIdle) throws IOException {
        this.target = target;
        this.longestIdle = longestIdle;
        Thread.ofPlatform().daemon().start(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** In both directions of all connections. */
    public long carriedBytes() {
        return carried.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                AtomicLong lastUse = new AtomicLong(System.nanoTime());
                Thread.ofPlatform().daemon().start(() -> carry(client, server, lastUse));
                Thread.ofPlatform().daemon().start(() -> carry(server, client, lastUse));
            }
        } catch (IOException e) {
            // The load balancer is closed.
        }
    }

    private void carry(Socket from, Socket to, AtomicLong lastUse) {
        byte[] bytes = new byte[8 << 10];
        try (from;
                to) {
            for (int count; (count = from.getInputStream().read(bytes)) >= 0; ) {
                long now = System.nanoTime();
                if (now - lastUse.getAndSet(now) > longestIdle.toNanos()) {
                    return;
                }
                carried.addAndGet(count);
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException e) {
            // One of the two is closed.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
