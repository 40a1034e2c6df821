package org.apache.zookeeper.server.quorum;

import java.util.concurrent.CompletableFuture;

/** Stops a part of a server that runs in this process, by holding a lock that the part needs. */
public final class HeldLock implements AutoCloseable {

    private final CompletableFuture<Void> released = new CompletableFuture<>();

    private HeldLock(Object lock) {
        CompletableFuture<Void> held = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> {
            synchronized (lock) {
                held.complete(null);
                released.join();
            }
        });
        held.join();
    }

    /** The follower sends nothing to its leader. */
    public static HeldLock onSending(QuorumPeer follower) {
        return new HeldLock(follower.follower.leaderOs);
    }

    /** The server logs no proposal, and so acknowledges none. */
    public static HeldLock onLogging(QuorumPeer server) {
        return new HeldLock(server.getTxnFactory());
    }

    /** The server applies no transaction. */
    public static HeldLock onApplying(QuorumPeer server) {
        return new HeldLock(server.getZkDb().getDataTree().getNode("/"));
    }

    public void release() {
        released.complete(null);
    }

    @Override
    public void close() {
        release();
    }
}
