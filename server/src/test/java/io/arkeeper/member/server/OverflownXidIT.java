package io.arkeeper.member.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.server.login.Superuser;
import io.arkeeper.testing.SessionSocket;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.quorum.HeldLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The xids of ZooKeeper's C client overflow, and then pass those with which a leader logs the move of a session. */
@Timeout(120)
final class OverflownXidIT {

    private List<EmbeddedPeer> servers;
    private EmbeddedPeer follower;
    private int xidOfMove;

    @BeforeEach
    void form(@TempDir Path root) throws Exception {
        Superuser.install();
        servers = EmbeddedPeer.startAllWithLongTicks(root);
        follower = EmbeddedPeer.followers(servers).getFirst();
        xidOfMove = Integer.MIN_VALUE + follower.id();
    }

    @AfterEach
    void stop() throws Exception {
        for (EmbeddedPeer server : servers) {
            server.stop();
        }
    }

    @Test
    void aWriteWithTheXidOfItsSessionsMoveGetsItsOwnAnswer() throws Exception {
        EmbeddedPeer leader = EmbeddedPeer.leader(servers);
        try (SessionSocket before = leader.session()) {
            before.create(1, "/taken");
            assertThat(before.read()).isEqualTo("1 OK");
            long written = leader.peer().leader.getLastProposed();

            try (HeldLock leadersLog = HeldLock.onLogging(leader.peer());
                    HeldLock _ = HeldLock.onLogging(follower.peer());
                    SessionSocket moved = before.moveTo(follower.clients())) {
                moved.create(xidOfMove, "/taken");
                await("the move and the write are proposed")
                        .until(() -> leader.peer().leader.getLastProposed() >= written + 2);
                leadersLog.release();

                assertThat(moved.read()).isEqualTo(xidOfMove + " NODEEXISTS");
            }
        }
    }

    /** Its transaction would be the same as a move. */
    @Test
    void anEmptyMultiWithTheXidOfAMoveSucceeds_andSoDoLaterWrites() throws Exception {
        try (SessionSocket client = follower.session()) {
            SessionSocket.Answer ordinary = client.ask(OpCode.multi, new MultiOperationRecord());

            client.continueWith(xidOfMove);
            assertThat(client.ask(OpCode.multi, new MultiOperationRecord())).isEqualTo(ordinary);
            client.create(1, "/later");
            assertThat(client.read()).isEqualTo("1 OK");
        }
    }
}
