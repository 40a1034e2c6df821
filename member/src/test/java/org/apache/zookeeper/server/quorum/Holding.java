package org.apache.zookeeper.server.quorum;

/** For peers in one process, which share the metric that tells this. */
public final class Holding {

    private Holding() {}

    public static boolean isPossibleAt(GuardedPeer peer) {
        return peer.held().canHold();
    }
}
