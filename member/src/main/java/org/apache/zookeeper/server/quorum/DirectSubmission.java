package org.apache.zookeeper.server.quorum;

import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestThrottler;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * Submits a request in the thread that has read it, as long as ZooKeeper's request throttling is off.
 *
 * <p>ZooKeeper's {@link RequestThrottler} passes each request through a thread of its own, also when it has no limit to
 * apply. The limit {@code globalOutstandingLimit} does not depend on that thread.
 */
final class DirectSubmission extends RequestThrottler {

    private final ZooKeeperServer server;
    private final ReadWriteLock submitting = new ReentrantReadWriteLock();
    private volatile boolean queues; // stays set, so that no request overtakes one that waits

    DirectSubmission(ZooKeeperServer server) {
        super(server);
        this.server = server;
    }

    @Override
    public void submitRequest(Request request) {
        submitting.readLock().lock();
        try {
            if (getMaxRequests() > 0 || ZooKeeperServer.getThrottledOpWaitTime() > 0) {
                queues = true;
            }
            if (queues) {
                super.submitRequest(request);
            } else if (!request.mustDrop()) {
                submit(request);
            }
        } finally {
            submitting.readLock().unlock();
        }
    }

    private void submit(Request request) {
        if (request.isStale()) {
            ServerMetrics.getMetrics().STALE_REQUESTS.add(1);
        }
        server.submitRequestNow(request);
    }

    /** The processors drop their queues next. A request that arrived after that would be applied without the one before. */
    @Override
    public void shutdown() {
        submitting.writeLock().lock();
        try {
            queues = true;
        } finally {
            submitting.writeLock().unlock();
        }
        super.shutdown();
    }
}
