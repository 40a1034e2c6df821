package io.arkeeper.systemtest.twin;

/** A server's role before the disturbance. The two sides may have elected different ordinals. */
enum Role {
    LEADER,
    FIRST_FOLLOWER,
    SECOND_FOLLOWER
}
