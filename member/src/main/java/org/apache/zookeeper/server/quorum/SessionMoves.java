package org.apache.zookeeper.server.quorum;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.KeeperException.SessionExpiredException;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.util.ZxidUtils;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * The leader's record of the member at which each session is connected.
 *
 * <p>ZooKeeper's leader refuses writes from a session's former connection, but keeps that knowledge in memory: no connection
 * outlives a leader there. A held one does, and could deliver a write that its client has given up long ago. So each move is
 * committed, as an empty transaction whose {@code cxid} names the new member, before the client is answered. Every other
 * member closes its connection of that session when it applies the transaction.
 */
final class SessionMoves {

    private static final int FIRST_CXID = Integer.MIN_VALUE; // plus the member's id; clients count upwards from 1
    private static final int MEMBERS = 256;

    private final LeaderZooKeeperServer server;
    private final Map<Long, Long> movedTo = new HashMap<>(); // in this term; guarded by this
    private int swept; // its size when ended sessions were last removed

    SessionMoves(LeaderZooKeeperServer server) {
        this.server = server;
    }

    static boolean movesAwayFrom(long member, TxnHeader transaction) {
        return transaction.getType() == OpCode.multi
                && transaction.getCxid() < FIRST_CXID + MEMBERS
                && transaction.getCxid() != FIRST_CXID + member;
    }

    /** @param answer makes the member the owner of the session and answers the client, or says that the session has ended */
    void move(long session, int timeout, long member, Runnable answer) {
        if (!server.checkIfValidGlobalSession(session, timeout)) {
            answer.run();
            return;
        }
        server.submitLearnerRequest(
                new AppliedRequest(session, (int) (FIRST_CXID + member), () -> moved(session, member, answer)));
    }

    private synchronized void moved(long session, long member, Runnable answer) {
        movedTo.put(session, member);
        if (movedTo.size() > 2 * swept) {
            movedTo.keySet().retainAll(server.getZKDatabase().getSessions());
            swept = movedTo.size();
        }
        answer.run();
    }

    /**
     * The sessions that are alive and have not moved to another member. They now belong to {@code owner}.
     *
     * @param timeouts in milliseconds, by session
     */
    synchronized Set<Long> claim(Map<Long, Integer> timeouts, long member, Object owner) {
        if (ZxidUtils.getCounterFromZxid(server.getZxid()) == 0) {
            // After a term without a transaction, ZooKeeper may synchronize by snapshot, which ends all holds.
            server.submitLearnerRequest(new AppliedRequest(0, 0, () -> {}));
        }
        Set<Long> confirmed = new HashSet<>();
        timeouts.forEach((session, timeout) -> {
            if (movedTo.getOrDefault(session, member) == member
                    && server.checkIfValidGlobalSession(session, timeout)
                    && gives(session, owner)) {
                confirmed.add(session);
            }
        });
        return confirmed;
    }

    private boolean gives(long session, Object owner) {
        try {
            server.setOwner(session, owner);
            return true;
        } catch (SessionExpiredException e) {
            return false;
        }
    }
}
