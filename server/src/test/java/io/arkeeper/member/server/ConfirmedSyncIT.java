package io.arkeeper.member.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.server.login.Superuser;
import io.arkeeper.testing.SessionSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.server.quorum.HeldLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader answers a {@code sync} only when it knows that a majority has followed it since (ZOOKEEPER-1675). */
@Timeout(120)
final class ConfirmedSyncIT {

    private List<EmbeddedPeer> servers;
    private EmbeddedPeer leader;
    private List<EmbeddedPeer> followers;

    @BeforeEach
    void form(@TempDir Path root) throws Exception {
        Superuser.install();
        servers = EmbeddedPeer.startAllWithLongTicks(root);
        leader = EmbeddedPeer.leader(servers);
        followers = EmbeddedPeer.followers(servers);
        await().until(() -> servers.stream().allMatch(EmbeddedPeer::canHold));
    }

    @AfterEach
    void stop() throws Exception {
        for (EmbeddedPeer server : servers) {
            server.stop();
        }
    }

    @Test
    void aSyncWaitsForOneOfTwoFollowers_andOtherSessionsDoNotWaitForIt() throws Exception {
        try (SessionSocket syncing = leader.session();
                SessionSocket reading = leader.session();
                HeldLock first = HeldLock.onSending(followers.getFirst().peer());
                HeldLock _ = HeldLock.onSending(followers.getLast().peer())) {
            syncing.sync(1);

            assertThat(syncing.read(Duration.ofMillis(500))).isEqualTo("silent");
            assertThat(reading.exists()).contains(Code.OK);

            first.release();
            assertThat(syncing.read()).isEqualTo("1 OK");
        }
    }

    /** A server pairs the leader's answers with the requests of all its sessions in one order, and hangs if that differs. */
    @Test
    void syncsAndWritesOfManySessionsAreAllAnswered() throws Exception {
        List<SessionSocket> sessions = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            sessions.add(servers.get(i % 3).session());
        }

        for (int xid = 1; xid <= 100; xid++) {
            for (int i = 0; i < sessions.size(); i++) {
                if ((xid + i) % 2 == 0) {
                    sessions.get(i).sync(xid);
                } else {
                    sessions.get(i).create(xid, "/%d-%d".formatted(i, xid));
                }
            }
        }

        for (SessionSocket session : sessions) {
            for (int xid = 1; xid <= 100; xid++) {
                assertThat(session.read(Duration.ofSeconds(20))).isEqualTo(xid + " OK");
            }
            session.close();
        }
    }
}
