package io.arkeeper.member.server.term;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;

/**
 * The leader's record of the member at which each session is connected.
 *
 * <p>ZooKeeper's leader refuses writes from a session's former connection, but keeps that knowledge in memory: no connection
 * outlives a leader there. A held one does, and could deliver a write that its client has given up long ago. So a move is
 * recorded as an empty transaction whose {@code cxid} names the new member. Other members then do not continue their
 * connection of that session after an election.
 *
 * <p><b>Invariants.</b>
 *
 * <ul>
 *   <li>A reconnect is answered without waiting for a disk.
 *   <li>A move is proposed before each later write or {@code sync} of the session. So it is committed before the client
 *       gets an answer that rules out its former write. A read does not rule that out in plain ZooKeeper either.
 *   <li>A session that only reconnects has at most one uncommitted transaction. Further moves share the next one.
 *   <li>Only one member continues a session in a term, even if the former leader could not commit its move.
 * </ul>
 */
public final class SessionMoves {

    private static final int FIRST_CXID = Integer.MIN_VALUE; // plus the member's id; clients count upwards from 1
    private static final int MEMBERS = 256;

    /** The leader's server. */
    public interface Leader {

        /** Touches the session, and returns whether it lives. The timeout is in milliseconds. */
        boolean touch(long session, int timeout);

        Set<Long> sessions();

        /** Proposes an empty transaction of the session, and runs {@code applied} once that is committed and applied. */
        void propose(long session, int cxid, Runnable applied);
    }

    private final Leader leader;

    // all changed only under this object's lock
    private final Map<Long, Long> memberOf = new HashMap<>(); // by session, in this term
    private final Map<Long, Integer> uncommitted = new HashMap<>(); // the number of transactions, by session
    private final Set<Long> unproposed = ConcurrentHashMap.newKeySet();
    private int swept; // the size of memberOf when ended sessions were last removed

    public SessionMoves(Leader leader) {
        this.leader = leader;
    }

    /** The member to which an empty {@code multi} with this cxid moves its session; empty if no move has this cxid. */
    public static OptionalLong destination(int cxid) {
        return cxid < FIRST_CXID + MEMBERS ? OptionalLong.of((long) cxid - FIRST_CXID) : OptionalLong.empty();
    }

    /** @param answer makes the member the owner of the session and answers the client, or says that the session has ended */
    public synchronized void move(long session, int timeout, long member, Runnable answer) {
        if (leader.touch(session, timeout) && !Long.valueOf(member).equals(memberOf.get(session))) {
            place(session, member);
            unproposed.add(session);
            if (!uncommitted.containsKey(session)) {
                propose(session);
            }
        }
        answer.run();
    }

    /** Called before a write or a {@code sync} of the session is submitted. */
    public void beforeOrdered(long session) {
        if (unproposed.contains(session)) {
            propose(session);
        }
    }

    private synchronized void propose(long session) {
        if (unproposed.contains(session) && memberOf.containsKey(session)) {
            uncommitted.merge(session, 1, Integer::sum);
            int cxid = (int) (FIRST_CXID + memberOf.get(session));
            leader.propose(session, cxid, () -> committed(session));
        }
        unproposed.remove(session); // last, because a write that does not find it here is submitted without the lock
    }

    private synchronized void committed(long session) {
        if (uncommitted.computeIfPresent(session, (_, count) -> count == 1 ? null : count - 1) == null) {
            propose(session);
        }
    }

    private void place(long session, long member) {
        if (memberOf.size() > 2 * swept) {
            memberOf.keySet().retainAll(leader.sessions());
            swept = memberOf.size();
        }
        memberOf.put(session, member);
    }

    /**
     * The sessions that are alive and at no other member.
     *
     * @param timeouts in milliseconds, by session
     * @param makeOwner lets the member write for a session, and returns false if that has ended
     */
    public synchronized Set<Long> claim(Map<Long, Integer> timeouts, long member, LongPredicate makeOwner) {
        Set<Long> confirmed = new HashSet<>();
        timeouts.forEach((session, timeout) -> {
            if (memberOf.getOrDefault(session, member) == member
                    && leader.touch(session, timeout)
                    && makeOwner.test(session)) {
                place(session, member);
                confirmed.add(session);
            }
        });
        return confirmed;
    }
}
