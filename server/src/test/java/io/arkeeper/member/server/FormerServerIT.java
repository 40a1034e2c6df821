package io.arkeeper.member.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.server.login.Superuser;
import io.arkeeper.testing.SessionSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.AddWatchModes;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ServerAccess;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The end of a term, while connections are held from an earlier one and a transaction is half applied. */
@Timeout(120)
final class FormerServerIT {

    @TempDir
    private Path root;

    private List<EmbeddedPeer> servers = List.of();
    private List<ZooKeeper> clients = List.of();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @AfterEach
    void stop() throws Exception {
        released.complete(null);
        for (ZooKeeper client : clients) {
            client.close();
        }
        for (EmbeddedPeer server : servers) {
            server.stop();
        }
    }

    @Test
    void theLogIsAppliedOnlyWhenTheFormerThreadHasEnded_soAPersistentWatchFiresOnce() throws Exception {
        Superuser.install();
        servers = EmbeddedPeer.startAll(root);
        EmbeddedPeer follower =
                servers.stream().filter(server -> !server.leads()).findFirst().orElseThrow();
        QuorumPeer peer = follower.peer();
        ZooKeeper writer = EmbeddedPeer.leader(servers).client();
        clients = List.of(writer, follower.client());
        writer.create("/x", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        await().until(() -> peer.getActiveServer().getZKDatabase().getNode("/x") != null && follower.canHold());
        AtomicInteger fired = new AtomicInteger();
        peer.getActiveServer()
                .getZKDatabase()
                .addWatch(
                        "/x",
                        _ -> {
                            if (fired.incrementAndGet() == 1) {
                                released.join();
                            }
                        },
                        AddWatchModes.persistent);
        writer.setData("/x", new byte[1], -1);
        await().until(() -> fired.get() == 1);

        peer.closeAllConnections(); // as at the end of the earlier term
        peer.follower.getSocket().close();
        await().pollInterval(Duration.ofMillis(10)).until(() -> fired.get() > 1 || awaitsFormerThread(peer));
        released.complete(null);

        await().atMost(Duration.ofSeconds(60)).until(() -> !awaitsFormerThread(peer) && follower.canHold());
        assertThat(fired).hasValue(1);
    }

    /** ZooKeeper reads a connection's server without a lock, so a thread may still see the former one after an election. */
    @Test
    void aRequestThatReachesTheFormerServerIsAnsweredByThePresentOne() throws Exception {
        Superuser.install();
        servers = EmbeddedPeer.startAll(root);
        EmbeddedPeer follower =
                servers.stream().filter(server -> !server.leads()).findFirst().orElseThrow();
        QuorumPeer peer = follower.peer();
        await().until(follower::canHold);
        try (SessionSocket session = new SessionSocket(EmbeddedPeer.address(follower.id()) + ":2181")) {
            ZooKeeperServer former = peer.getActiveServer();
            ServerCnxn connection = ServerAccess.connection(former.getServerCnxnFactory(), session.id())
                    .orElseThrow();
            peer.follower.getSocket().close();
            await().atMost(Duration.ofSeconds(60)).until(() -> !former.isRunning() && follower.canHold());
            assertThat(session.exists()).contains(Code.OK);

            byte[] request =
                    RequestRecord.fromRecord(new ExistsRequest("/none", false)).readBytes();
            former.processPacket(connection, new RequestHeader(77, OpCode.exists), RequestRecord.fromBytes(request));

            assertThat(session.next().code()).isEqualTo(Code.NONODE);
        }
    }

    private static boolean awaitsFormerThread(Thread peer) {
        return Arrays.stream(peer.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("endsWithin"));
    }
}
