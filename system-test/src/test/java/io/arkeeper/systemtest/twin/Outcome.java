package io.arkeeper.systemtest.twin;

import java.util.Set;

/**
 * What a disturbance has left of one side.
 *
 * @param lostWrites acknowledged writes that at least one serving server lacks
 * @param down the servers that do not serve
 * @param expiredSessions how often Curator has reported a lost session
 * @param disconnectedClients how many clients have lost their connection at least once
 * @param reloaded the servers that had to load their files after the first cause began
 * @param damaged the servers that do not serve, and whose files prove a loss
 */
record Outcome(
        int acknowledgedWrites,
        int lostWrites,
        Set<Role> down,
        int expiredSessions,
        int disconnectedClients,
        Set<Role> reloaded,
        Set<Role> damaged) {

    String inWords() {
        return "%d of %d writes lost, %d down, %d expired, %d disconnected"
                .formatted(lostWrites, acknowledgedWrites, down.size(), expiredSessions, disconnectedClients);
    }
}
