package io.arkeeper.member.server.store;

import io.arkeeper.member.internals.ZooKeeperFields;
import io.arkeeper.member.storage.NotApplied;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.NettyServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.SyncRequestProcessor;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.ZooKeeperServerListener;
import org.apache.zookeeper.server.quorum.CommitProcessor;
import org.apache.zookeeper.server.quorum.LeaderSessionTracker;
import org.apache.zookeeper.server.quorum.QuorumAccess;
import org.apache.zookeeper.server.quorum.QuorumPeer;

/**
 * Notices the end of each of ZooKeeper's threads that requests or elections need.
 *
 * <p>If a thread of a server fails, ZooKeeper ends the term, and the next term has new threads. That is left to it, because
 * a healthy follower's forwarding thread fails with its leader's connection. But a server still counts as running if a thread
 * fails during its start or ends without an exception, and nothing replaces the threads of the ports and of the election.
 *
 * <p>Each check looks at a thread first, and then at whether it is still needed. ZooKeeper stops in the opposite order, so a
 * shutdown is never taken for a failure.
 */
public final class NeededThreads {

    private final ServerFailures failures;

    public NeededThreads(ServerFailures failures) {
        this.failures = failures;
    }

    /**
     * A new term does not make up for two of the threads. The one that applies transactions may have left one half applied. The
     * one that writes the log loses its queue, so the tree may be ahead of the log, and the next term would leave a gap there.
     *
     * @param zooKeepers is told of the failure of each critical thread, by that thread
     */
    public ZooKeeperServerListener listener(ZooKeeperServerListener zooKeepers) {
        return (name, code) -> {
            Thread thread = Thread.currentThread();
            if (thread instanceof SyncRequestProcessor
                    || (thread instanceof CommitProcessor processor && !QuorumAccess.isStopped(processor))) {
                report(thread);
            }
            zooKeepers.notifyStopping(name, code);
        };
    }

    /** The threads that outlast a term. It takes no lock. */
    public void check(QuorumPeer peer) {
        if (QuorumAccess.clientPorts(peer).stream().anyMatch(NeededThreads::hasLostThread) && peer.isRunning()) {
            failures.threadEnded("a thread of its client port");
        }
        QuorumAccess.election(peer)
                .ifPresent(election -> firstEnded(QuorumAccess.threads(election))
                        .filter(_ -> !QuorumAccess.isStopped(election))
                        .ifPresent(this::report));
    }

    /** The end of a selector or of the acceptor ends the expirer too. The acceptor alone also ends in a reconfiguration. */
    private static boolean hasLostThread(ServerCnxnFactory port) {
        return switch (port) {
            case NIOServerCnxnFactory nio -> hasEnded(ZooKeeperFields.expirer(nio));
            case NettyServerCnxnFactory netty ->
                ZooKeeperFields.eventLoops(netty).anyMatch(EventExecutor::isShuttingDown);
            default -> false;
        };
    }

    /** The threads of a term. It takes the server's lock only if one has ended: a shutdown holds that lock while it ends them. */
    public void check(ZooKeeperServer server) {
        firstEnded(Stream.of(
                                QuorumAccess.commitProcessor(server).stream(),
                                QuorumAccess.forwarder(server).stream(),
                                ZooKeeperFields.throttler(server).stream(),
                                globalSessionTracker(server).stream(),
                                QuorumAccess.localSessionTracker(server).stream())
                        .flatMap(threads -> threads))
                .ifPresent(thread -> ifRunning(server, () -> report(thread)));
        // A leader that steps down stops this thread before it takes the lock, so its end may only end the term.
        QuorumAccess.learnerAcceptor(server)
                .filter(NeededThreads::hasEnded)
                .ifPresent(thread -> ifRunning(
                        server, () -> server.getZooKeeperServerListener().notifyStopping(thread.getName(), 1)));
    }

    private static Optional<Thread> globalSessionTracker(ZooKeeperServer server) {
        return server.getSessionTracker() instanceof LeaderSessionTracker tracker
                ? Optional.of(ZooKeeperFields.globalSessions(tracker))
                : Optional.empty();
    }

    private static Optional<Thread> firstEnded(Stream<Thread> threads) {
        return threads.filter(NeededThreads::hasEnded).findFirst();
    }

    private static boolean hasEnded(Thread thread) {
        return thread.getState() == Thread.State.TERMINATED;
    }

    private static void ifRunning(ZooKeeperServer server, Runnable action) {
        synchronized (server) {
            if (server.isRunning()) {
                action.run();
            }
        }
    }

    private void report(Thread thread) {
        if (thread instanceof CommitProcessor) {
            failures.applyFailed(
                    new NotApplied(List.of(), new IllegalStateException("the thread has ended; see the lines above")));
        } else {
            failures.threadEnded("its thread " + thread.getName());
        }
    }
}
