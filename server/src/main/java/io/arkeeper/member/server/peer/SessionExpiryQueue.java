package io.arkeeper.member.server.peer;

import io.arkeeper.member.internals.ZooKeeperFields;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.server.ExpiryQueue;
import org.apache.zookeeper.server.SessionTrackerImpl;
import org.apache.zookeeper.server.SessionTrackerImpl.SessionImpl;
import org.apache.zookeeper.server.quorum.LeaderSessionTracker;

/**
 * Marks the sessions that are due as closing in the same step in which the leader picks them. ZooKeeper picks all of them first, and
 * then marks and expires one after the other. Meanwhile it would still renew a later one, and so grant a lease for a session that
 * it is about to expire.
 */
public final class SessionExpiryQueue extends ExpiryQueue<SessionImpl> {

    private final SessionTrackerImpl tracker;

    private SessionExpiryQueue(SessionTrackerImpl tracker, int tickMillis) {
        super(tickMillis);
        this.tracker = tracker;
    }

    /**
     * Call it before the tracker starts.
     *
     * @param timeouts with which the tracker was created, in milliseconds by session
     */
    public static void install(LeaderSessionTracker leader, Map<Long, Integer> timeouts, int tickMillis) {
        SessionTrackerImpl tracker = ZooKeeperFields.globalSessions(leader);
        ZooKeeperFields.setExpiryQueue(tracker, new SessionExpiryQueue(tracker, tickMillis));
        timeouts.forEach(tracker::trackSession);
    }

    @Override
    public Set<SessionImpl> poll() {
        synchronized (tracker) { // which a renewal holds too
            Set<SessionImpl> due = super.poll();
            due.forEach(session -> tracker.setSessionClosing(session.getSessionId()));
            return due;
        }
    }
}
