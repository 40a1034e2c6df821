package io.arkeeper.systemtest.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The loads run against a real member, and notice if another client does to their znodes what no server may do. */
final class LoadsST {

    private static final Duration TURN = Duration.ofMillis(100);

    private static TestEnsemble member;
    private static ZooKeeper other;

    private interface Tampering {
        void below(String root) throws Exception;
    }

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        member = TestEnsemble.started(root, 1, 1);
        other = TestEnsemble.connect(member.clients());
    }

    @AfterAll
    static void stop() throws InterruptedException {
        other.close();
        member.close();
    }

    private static Generator generator(Load load) throws IOException {
        return new Generator(
                new ConnectStringParser(member.clients())
                        .getServerAddresses().stream()
                                .map(address -> new InetSocketAddress(address.getHostString(), address.getPort()))
                                .toList(),
                load);
    }

    private static void assertNotices(Load load, Tampering tampering, String sentence) throws Exception {
        try (Generator generator = generator(load)) {
            await().until(() -> generator.run(TURN).operations() > 0);
            tampering.below("/"
                    + other.getChildren("/", false).stream()
                            .filter(name -> name.startsWith("load"))
                            .max(String::compareTo)
                            .orElseThrow());

            assertThatThrownBy(() -> {
                        for (int turn = 0; turn < 100; turn++) {
                            generator.run(TURN);
                        }
                    })
                    .isInstanceOf(WrongResult.class)
                    .hasMessageContaining(sentence);
        }
    }

    private static void create(String path) throws Exception {
        other.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @Test
    void aWriteThatTheSessionDidNotMake() throws Exception {
        assertNotices(new ReadsAndWrites(3, 0), root -> other.setData(root + "/1", new byte[1024], -1), "the version");
    }

    @Test
    void aReadOfOtherData() throws Exception {
        byte[] data = new byte[1024];
        data[0] = 1;
        assertNotices(new ReadsAndWrites(3, 100), root -> other.setData(root + "/1", data, -1), "the number");
    }

    /** The new parent counts from 0 again. */
    @Test
    void aLockThatGoesToAnEarlierName() throws Exception {
        assertNotices(
                new Locks(8),
                root -> {
                    other.delete(root + "/1", -1);
                    create(root + "/1");
                },
                "beside another holder");
    }

    @Test
    void aMultiThatFails() throws Exception {
        assertNotices(new Inserts(2), root -> other.delete(root + "/table1/log", -1), "the type of a result");
    }

    @Test
    void aListingWithAnotherChild() throws Exception {
        for (Load load : List.of(Registry.withGetChildren(4), Registry.withGetChildren2(4))) {
            assertNotices(load, root -> create(root + "/another"), "expected");
        }
    }

    @Test
    void aListingOfTheSameSizeWithAnotherName() throws Exception {
        for (Load load : List.of(Registry.withGetChildren(4), Registry.withGetChildren2(4))) {
            assertNotices(
                    load,
                    root -> {
                        String child = root + "/" + "provider-1-".concat("x".repeat(59));
                        other.multi(List.of(
                                Op.delete(child, -1),
                                Op.create(child.replace('x', 'y'), null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
                    },
                    "other names");
        }
    }

    @Test
    void aPartThatStaysAlthoughItWasDeleted() throws Exception {
        assertNotices(new Inserts(2), root -> create(root + "/table1/parts/all_1_1_0"), "the type of a result");
    }

    @Test
    void anEphemeralNodeThatOutlivesItsSession() throws Exception {
        assertNotices(new Churn(2), root -> create(root + "/1"), "NODEEXISTS");
    }

    @Test
    void aTurnCountsOnlyWhatEndsInTime() {
        Turn over = new Turn(Duration.ZERO);

        assertThat(over.completed(System.nanoTime())).isFalse();
        assertThat(over.operations()).isZero();
    }
}
