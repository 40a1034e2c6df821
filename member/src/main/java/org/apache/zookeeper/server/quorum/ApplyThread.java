package org.apache.zookeeper.server.quorum;

import io.arkeeper.member.server.files.NotApplied;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.ZooKeeperServerListener;

/**
 * Notices the death of the thread that applies transactions, ZooKeeper's {@link CommitProcessor}.
 *
 * <p>After an exception in a write, ZooKeeper elects a leader and serves again. After an exception in a read, the thread
 * ends and the server still counts as running.
 *
 * <p>It is in ZooKeeper's package because the servers' fields for that thread are not public.
 */
final class ApplyThread {

    private final Consumer<NotApplied> died;

    ApplyThread(Consumer<NotApplied> died) {
        this.died = died;
    }

    /** @param zooKeepers is told of the death of each critical thread, by that thread */
    ZooKeeperServerListener listener(ZooKeeperServerListener zooKeepers) {
        return (thread, code) -> {
            if (Thread.currentThread() instanceof CommitProcessor processor && !processor.stopped) {
                report();
            }
            zooKeepers.notifyStopping(thread, code);
        };
    }

    /** Takes the server's lock only if the thread has ended: a shutdown ends it too, and holds that lock meanwhile. */
    void check(ZooKeeperServer server) {
        if (of(server)
                        .filter(thread -> thread.getState() == Thread.State.TERMINATED)
                        .isPresent()
                && isRunningAfterLock(server)) {
            report();
        }
    }

    /** Empty before the server has started. */
    static Optional<CommitProcessor> of(ZooKeeperServer server) {
        return Optional.ofNullable(
                switch (server) {
                    case LeaderZooKeeperServer leader -> leader.commitProcessor;
                    case LearnerZooKeeperServer learner -> learner.commitProcessor;
                    default -> null;
                });
    }

    /** ZooKeeper's shutdown tells the thread to end, and does not wait for it. */
    static boolean endsWithin(ZooKeeperServer server, Duration time) {
        try {
            Optional<CommitProcessor> thread = of(server);
            return thread.isEmpty() || thread.get().join(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean isRunningAfterLock(ZooKeeperServer server) {
        synchronized (server) {
            return server.isRunning();
        }
    }

    private void report() {
        died.accept(new NotApplied(List.of(), new IllegalStateException("the thread has ended; see the lines above")));
    }
}
