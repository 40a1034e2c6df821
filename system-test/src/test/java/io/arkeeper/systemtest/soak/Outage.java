package io.arkeeper.systemtest.soak;

/** A fault of the member at this address that can delay the moment at which its clients are disconnected. */
record Outage(String address, Kind kind, Period period) {

    enum Kind {
        /** A follower is cut from a leader that keeps its majority, and notices it after {@code syncLimit}. */
        CUT_FROM_LEADER,
        /** The same, but only the follower's packets are dropped: the leader waits, and then the follower. */
        DROPPED_TO_LEADER,
        /** Packets between members are lost or late. */
        LOSSY,
        /** The member's process is stopped. */
        FROZEN,
        /** The member's clients get no answer. */
        SILENT
    }
}
