package org.apache.zookeeper.server.quorum;

import java.io.Flushable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestProcessor;

/**
 * A follower's first processor. ZooKeeper's {@link FollowerRequestProcessor} passes each request through its thread, and
 * sends each change to the leader on its own. Here a read passes the thread by while that has nothing to do, which keeps
 * the order of all requests, and changes that have arrived together are sent together.
 *
 * <p>It is in ZooKeeper's package because the processor's queue is package-private.
 */
final class RequestForwarder extends FollowerRequestProcessor {

    static final int MOST_UNSENT = 32; // requests that are processed while a change waits to be sent

    private final AtomicInteger unfinished = new AtomicInteger();
    private final Flushable leader;

    // used by its own thread only
    private boolean hasTaken;
    private int sinceUnsent;

    /** @param leader the connection to which the follower writes the changes */
    RequestForwarder(FollowerZooKeeperServer server, RequestProcessor next, Flushable leader) {
        super(server, next);
        this.leader = leader;
        queuedRequests = new CountingQueue();
    }

    /** Called for each packet to the leader. If it is true, this processor flushes the connection soon. */
    static boolean flushesLater() {
        if (Thread.currentThread() instanceof RequestForwarder forwarder) {
            forwarder.sinceUnsent = Math.max(1, forwarder.sinceUnsent);
            return true;
        }
        return false;
    }

    @Override
    public void processRequest(Request request) {
        if (!isRead(request.type) || unfinished.get() > 0) {
            super.processRequest(request);
            return;
        }
        try {
            nextProcessor.processRequest(request);
        } catch (RequestProcessorException e) {
            handleException(getName(), e);
        }
    }

    private static boolean isRead(int type) {
        return switch (type) {
            case OpCode.getData,
                    OpCode.exists,
                    OpCode.getChildren,
                    OpCode.getChildren2,
                    OpCode.multiRead,
                    OpCode.ping -> true;
            default -> false;
        };
    }

    private void flush() {
        sinceUnsent = 0;
        try {
            leader.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e); // ends the term, as a write that fails
        }
    }

    /** ZooKeeper's loop takes the next request when it has finished the one before. */
    private final class CountingQueue extends LinkedBlockingQueue<Request> {

        @Override
        public boolean add(Request request) {
            unfinished.incrementAndGet();
            return super.add(request);
        }

        @Override
        public Request take() throws InterruptedException {
            if (hasTaken) {
                unfinished.decrementAndGet();
            }
            hasTaken = true;
            Request next = poll();
            if (sinceUnsent > 0 && (next == null || ++sinceUnsent > MOST_UNSENT)) {
                flush();
            }
            return next == null ? super.take() : next;
        }
    }
}
