package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events of transactions that change several znodes, which a member sends together. */
@Tag("pools")
@Tag("pools-in-ci")
final class WatchesIT {
    private static final byte[] EMPTY = {};

    private final List<String> events = new CopyOnWriteArrayList<>();

    @Test
    void eventsComeInOrder_beforeLaterAnswers_andOnlyWithPermission(@TempDir Path root) throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        try (TestMember member = TestMember.start(TestMember.settings(root, 0, 1))) {
            member.awaitReady(Duration.ofSeconds(60));
            try (ZooKeeper watching = new ZooKeeper(member.clients(), 30_000, _ -> {})) {
                watching.addWatch(
                        "/a",
                        event -> events.add(event.getType() + " " + event.getPath()),
                        AddWatchMode.PERSISTENT_RECURSIVE);
                try (ZooKeeper writing = new ZooKeeper(member.clients(), 30_000, _ -> {})) {
                    writing.addAuthInfo("digest", "alice:secret".getBytes(UTF_8));
                    writing.multi(List.of(
                            Op.create("/a", EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                            Op.create("/a/secret", EMPTY, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL),
                            Op.create("/a/lock", EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL),
                            Op.setData("/a", EMPTY, -1)));

                    assertThat(eventsBeforeAnAnswer(watching))
                            .containsExactly("NodeCreated /a", "NodeCreated /a/lock", "NodeDataChanged /a");
                    events.clear();
                }
                assertThat(eventsBeforeAnAnswer(watching)).containsExactly("NodeDeleted /a/lock");
            }
        }
    }

    /** A client runs watchers and callbacks in one thread, in the order of the messages. */
    private List<String> eventsBeforeAnAnswer(ZooKeeper client) throws Exception {
        CompletableFuture<List<String>> before = new CompletableFuture<>();
        client.exists("/", false, (_, _, _, _) -> before.complete(List.copyOf(events)), null);
        return before.get(30, TimeUnit.SECONDS);
    }
}
