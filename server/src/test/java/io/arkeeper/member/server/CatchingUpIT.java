package io.arkeeper.member.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.server.login.Superuser;
import io.arkeeper.testing.SessionSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A follower or an observer that catches up from the leader's log.
 *
 * <p>To reproduce the bug in plain ZooKeeper 3.10.0, stop a follower, begin a session and kill its client, and start the follower shortly
 * before that session would expire. {@code LearnerSessionTracker.commitSession} reports it as active, so it lives for another timeout.
 */
@Timeout(120)
final class CatchingUpIT {

    /** When the leader would expire it. */
    private static long expiryOf(long session, EmbeddedPeer leader) {
        return leader.peer().getActiveServer().getSessionExpiryMap().entrySet().stream()
                .filter(group -> group.getValue().contains(session))
                .mapToLong(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itRenewsNoSessionWhoseCreationItReplays(boolean observes, @TempDir Path root) throws Exception {
        Superuser.install();
        List<EmbeddedPeer> servers = observes ? EmbeddedPeer.startAllWithObserver(root) : EmbeddedPeer.startAll(root);
        try {
            EmbeddedPeer leader = EmbeddedPeer.leader(servers);
            EmbeddedPeer behind = EmbeddedPeer.followers(servers).getLast();
            behind.session().close(); // a follower without any transaction would get a full copy
            behind.stop();
            try (SessionSocket silent = leader.session();
                    SessionSocket active =
                            EmbeddedPeer.followers(servers).getFirst().session()) {
                awaitRenewal(active, leader); // and so the other follower has reported the creation
                long expiry = expiryOf(silent.id(), leader);
                awaitRenewal(active, leader); // a renewal now gives a later expiry

                behind.start();
                await().atMost(Duration.ofSeconds(60)).until(behind::serves);
                try (SessionSocket atReturned = behind.session()) {
                    atReturned.sync();
                    awaitRenewal(atReturned, leader); // it has reported all that it has applied
                }

                assertThat(expiryOf(silent.id(), leader)).isEqualTo(expiry);
            }
        } finally {
            for (EmbeddedPeer server : servers) {
                server.stop();
            }
        }
    }

    private static void awaitRenewal(SessionSocket active, EmbeddedPeer leader) {
        long before = expiryOf(active.id(), leader);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> active.exists().isPresent() && expiryOf(active.id(), leader) > before);
    }
}
