package io.arkeeper.member.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.zookeeper.server.SessionTracker.Session;
import org.apache.zookeeper.server.SessionTracker.SessionExpirer;
import org.apache.zookeeper.server.quorum.LeaderSessionTracker;
import org.junit.jupiter.api.Test;

/**
 * Many sessions are due in the same tick, and their clients return while the leader expires the first of them.
 *
 * <p>To reproduce the bug in plain ZooKeeper 3.10.0, let two sessions be due in one tick, and hold {@code SessionTrackerImpl} while it
 * expires the first. {@code touchSession} then succeeds for the second, which is expired all the same.
 */
final class SessionExpiryQueueTest {

    private static final int TICK = 100;
    private static final int SESSIONS = 100;
    private static final int LONG_TIMEOUT = 600_000;

    private static final class Leader implements SessionExpirer {

        private final ConcurrentMap<Long, Integer> timeouts = new ConcurrentHashMap<>();
        private final Set<Long> renewed = ConcurrentHashMap.newKeySet();
        private final Set<Long> expired = ConcurrentHashMap.newKeySet();
        private final LeaderSessionTracker tracker;

        Leader() {
            for (long session = 1; session <= SESSIONS; session++) {
                timeouts.put(session, TICK);
            }
            tracker = new LeaderSessionTracker(this, timeouts, TICK, 1, false, (_, _) -> {});
        }

        @Override
        public void expire(Session session) {
            if (expired.isEmpty()) {
                timeouts.keySet().stream()
                        .filter(each -> tracker.touchSession(each, LONG_TIMEOUT))
                        .forEach(renewed::add);
                tracker.trackSession(0, 2 * TICK);
            }
            expired.add(session.getSessionId());
        }

        @Override
        public long getServerId() {
            return 1;
        }

        /** Session 0 is due in a later tick, so its expiry shows that the tick of the others is over. */
        void run() {
            tracker.start();
            try {
                await().atMost(Duration.ofSeconds(30)).until(() -> expired.contains(0L));
            } finally {
                tracker.shutdown();
            }
        }
    }

    @Test
    void eachSessionIsEitherRenewedOrExpired() {
        Leader leader = new Leader();
        SessionExpiryQueue.install(leader.tracker, leader.timeouts, TICK);

        leader.run();

        assertThat(leader.timeouts.keySet())
                .allMatch(session -> leader.renewed.contains(session) != leader.expired.contains(session));
    }
}
