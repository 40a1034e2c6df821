package org.apache.zookeeper.server.quorum;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zookeeper.server.ZooKeeperServer;

/** A server that serves under one leader, as {@link HeldConnections} needs it. The leader may be this member. */
interface Term {

    ZooKeeperServer server();

    /** Whether the leader has said that it commits each move of a session, see {@link SessionMoves}. */
    boolean recordsMoves();

    /** Since how long a follower has not heard its leader, or a leader its majority. */
    Duration silence();

    /**
     * Asks the leader which sessions may continue at this member.
     *
     * @param timeouts in milliseconds, by session
     * @param confirmed is given those sessions, unless the term ends first
     */
    void claim(Map<Long, Integer> timeouts, Consumer<Set<Long>> confirmed) throws IOException;
}
