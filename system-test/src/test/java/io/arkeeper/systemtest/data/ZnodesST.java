package io.arkeeper.systemtest.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.operation.data.SearchResult;
import io.arkeeper.cli.operation.data.Sizes;
import io.arkeeper.cli.operation.data.WriteResult;
import io.arkeeper.cli.operation.data.Znodes;
import io.arkeeper.core.data.ChildrenPage;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.data.DataRequest.NewGrant;
import io.arkeeper.core.data.Deleted;
import io.arkeeper.core.data.DeletionPreview;
import io.arkeeper.core.data.Match;
import io.arkeeper.core.data.Subtree;
import io.arkeeper.core.data.ZnodeDetails;
import io.arkeeper.core.data.ZnodeSize;
import io.arkeeper.systemtest.harness.PodsDrill;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.testing.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's view of the znodes, on one member. */
final class ZnodesST {

    private static final int REQUEST_BYTES = 4 << 20; // more than one piece
    private static final byte[] NONE = {};

    private static TestEnsemble ensemble;
    private static ZooKeeper client;
    private static Znodes znodes;

    @BeforeAll
    static void start(@TempDir Path root) throws Exception {
        ensemble =
                TestEnsemble.started(root, 1, "{auditLog: true, limits: {requestBytes: %d}}".formatted(REQUEST_BYTES));
        client = TestEnsemble.connect(ensemble.clients());
        znodes = of(ensemble);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        client.close();
        ensemble.close();
    }

    static Znodes of(TestEnsemble members) {
        return new Znodes(new PodsDrill(members.pods(), new MemberDistribution(Checkout.member())));
    }

    /** A parent with children of one byte, from {@code n00000} on. */
    static void fill(ZooKeeper session, String parent, int children) throws Exception {
        session.create(parent, NONE, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int first = 0; first < children; first += 1000) {
            session.multi(IntStream.range(first, Math.min(children, first + 1000))
                    .mapToObj(i -> Op.create(
                            "%s/n%05d".formatted(parent, i),
                            new byte[1],
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT))
                    .toList());
        }
    }

    private static void refused(ThrowingCallable call, String words) {
        assertThatThrownBy(call)
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.BAD_INPUT));
    }

    @Test
    void childrenComeInPages_alsoWithAFilter() throws Exception {
        fill(client, "/pages", 600);
        client.create("/pages/临时", new byte[3], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        List<ChildrenPage> pages = new ArrayList<>(
                List.of(znodes.children(new DataRequest.Children("/pages", "", "", Optional.empty(), false))));
        while (pages.getLast().next().isPresent()) {
            pages.add(znodes.children(new DataRequest.Children(
                    "/pages", pages.getLast().next().orElse(""), "", Optional.empty(), false)));
        }

        assertThat(pages).extracting(page -> page.children().size()).containsExactly(200, 200, 200, 1);
        assertThat(pages.stream().flatMap(page -> page.children().stream()).map(ChildrenPage.Child::name))
                .isEqualTo(client.getChildren("/pages", false).stream().sorted().toList());
        assertThat(pages.getLast().children())
                .extracting(ChildrenPage.Child::name, ChildrenPage.Child::bytes, ChildrenPage.Child::ephemeral)
                .containsExactly(tuple("临时", 3L, true));
        assertThat(znodes.znode("/pages/临时").ephemeralOwner()).contains("0x%x".formatted(client.getSessionId()));
        ChildrenPage filtered =
                znodes.children(new DataRequest.Children("/pages", "n00099", "N001", Optional.empty(), false));
        assertThat(filtered.total()).isEqualTo(100);
        assertThat(filtered.children()).hasSize(100);
        assertThat(znodes.children(new DataRequest.Children("/pages", "n00197", "N001", Optional.empty(), false))
                        .children())
                .hasSize(2);
        refused(() -> znodes.create("/pages/临时/x", NONE), "is ephemeral");
    }

    @Test
    void theLargestBinaryZnodeIsWrittenAndRead_andOneByteMoreIsRefused() {
        byte[] data = new byte[REQUEST_BYTES - 20 - "/большой".getBytes(UTF_8).length];
        new Random(1).nextBytes(data);
        znodes.create("/большой", NONE);

        assertThat(znodes.write("/большой", data, 0, Optional.empty()))
                .isEqualTo(new WriteResult.Written("/большой", 1));
        refused(() -> znodes.write("/большой", new byte[data.length + 1], 1, Optional.empty()), "limits.requestBytes");
        refused(
                () -> znodes.write("/большой", new byte[3 * REQUEST_BYTES], 1, Optional.empty()),
                "limits.requestBytes");
        assertThat(Arrays.equals(znodes.znode("/большой").content(), data)).isTrue();
    }

    @Test
    void changesPassTheAcl_keepIt_andAreLoggedWithTheUser() throws Exception {
        List<ACL> acl = new ArrayList<>(List.of(new ACL(ZooDefs.Perms.READ, new Id("digest", "app:c2VjcmV0aGFzaA=="))));
        client.create("/closed", NONE, acl, CreateMode.PERSISTENT);

        znodes.create("/closed/配置", "<b>".getBytes(UTF_8));
        znodes.write("/closed/配置", "值".getBytes(UTF_8), 0, Optional.empty());
        ZnodeDetails read = znodes.znode("/closed/配置");
        znodes.delete("/closed", znodes.deletionOf("/closed").fingerprint());

        assertThat(read.content()).asString(UTF_8).isEqualTo("值");
        assertThat(read.acl()).containsExactly(new ZnodeDetails.Grant("digest", "app:x", "r"));
        await().untilAsserted(() -> {
            String log = ensemble.log(ensemble.pod(0));
            assertThat(log.lines().filter(line -> line.contains("for 张三: ")))
                    .anyMatch(line -> line.endsWith("setData /closed/配置: OK"))
                    .anyMatch(line -> line.endsWith("deleted /closed with 2 znodes"));
            assertThat(log.lines().filter(line -> line.startsWith("{\"audit\"") && line.contains("/closed/配置")))
                    .hasSize(3)
                    .allMatch(line -> line.contains("super:张三"));
        });
    }

    @Test
    void aWriteOverAnotherVersionIsAConflict() throws Exception {
        znodes.create("/edited", NONE);
        ZnodeDetails first = znodes.znode("/edited");
        client.setData("/edited", new byte[] {7}, 0);

        assertThat(znodes.write("/edited", new byte[] {8}, 0, Optional.empty()))
                .isInstanceOfSatisfying(
                        WriteResult.Conflict.class,
                        conflict -> assertThat(conflict.current().content()).containsExactly(7));
        refused(() -> znodes.write("/edited", NONE, -1, Optional.empty()), "the version is -1");
        client.delete("/edited", -1);
        znodes.create("/edited", new byte[] {9});
        assertThat(znodes.write("/edited", NONE, 0, Optional.of(Long.decode(first.czxid()))))
                .isInstanceOf(WriteResult.Conflict.class);
        assertThat(client.getData("/edited", false, null)).containsExactly(9);
        assertThat(znodes.write(
                        "/edited",
                        NONE,
                        0,
                        Optional.of(Long.decode(znodes.znode("/edited").czxid()))))
                .isInstanceOf(WriteResult.Written.class);
    }

    @Test
    void aDeletionIsRefusedAfterAnyChangeBelow() throws Exception {
        fill(client, "/doomed", 2500);
        List<ThrowingCallable> changes = List.of(
                () -> client.setData("/doomed/n00007", new byte[1], -1),
                () -> client.setACL("/doomed/n00007", ZooDefs.Ids.READ_ACL_UNSAFE, -1),
                () -> znodes.create("/doomed/n00008/new", NONE),
                () -> client.delete("/doomed/n00009", -1));
        for (ThrowingCallable change : changes) {
            String listed = znodes.deletionOf("/doomed").fingerprint();
            assertThatCode(change).doesNotThrowAnyException();
            refused(() -> znodes.delete("/doomed", listed), "nothing was deleted");
        }

        DeletionPreview deletion = znodes.deletionOf("/doomed");
        assertThat(deletion.first()).startsWith("/doomed", "/doomed/n00000").hasSize(20);
        assertThat(deletion.atomic()).isFalse();
        assertThat(znodes.delete("/doomed", deletion.fingerprint())).isEqualTo(new Deleted("/doomed", 2501, false));
        refused(() -> znodes.znode("/doomed"), "/doomed does not exist");
    }

    @Test
    void theLocksOfCuratorHaveTheNamesThatTheConsoleKnows_andComeInTheOrderOfTheirTurns() throws Exception {
        String known = Files.readString(Path.of("../cli/src/main/resources/io/arkeeper/cli/console/lock.js"))
                .replaceFirst("(?s).*const ENTRY = /(.*?)/;.*", "$1");
        try (CuratorFramework curator = CuratorFrameworkFactory.newClient(ensemble.clients(), new RetryOneTime(1));
                LeaderLatch latch = new LeaderLatch(curator, "/curator/latch")) {
            curator.start();
            latch.start();
            latch.await();
            new InterProcessMutex(curator, "/curator/mutex").acquire();
            InterProcessReadWriteLock shared = new InterProcessReadWriteLock(curator, "/curator/shared");
            shared.writeLock().acquire();
            shared.readLock().acquire();
            for (int reader = 0; reader < 8; reader++) {
                new InterProcessReadWriteLock(curator, "/curator/readers")
                        .readLock()
                        .acquire();
            }
            String session =
                    "0x%x".formatted(curator.getZookeeperClient().getZooKeeper().getSessionId());

            assertThat(znodes.ephemerals(session).first())
                    .hasSize(12)
                    .allMatch(path -> path.replaceFirst(".*/", "").matches(known));
            assertThat(znodes.children(new DataRequest.Children(
                                    "/curator/readers", "", "", Optional.of(ChildrenPage.Order.SEQUENCE), false))
                            .children())
                    .extracting(child -> "/curator/readers/" + child.name())
                    .isEqualTo(List.copyOf(new InterProcessReadWriteLock(curator, "/curator/readers")
                            .readLock()
                            .getParticipantNodes()));
            assertThat(znodes.sessions(List.of(session, "0x1")))
                    .singleElement()
                    .extracting(seen -> seen.seen().caller().address())
                    .asString()
                    .startsWith("127.");
        }
        refused(() -> znodes.ephemerals("0xg"), "is not the id of a session");
    }

    @Test
    void anAclIsSetOnlyIfItIsValid_andTheOneThatWasRead() throws Exception {
        znodes.create("/acl", NONE);
        long czxid = Long.decode(znodes.znode("/acl").czxid());
        Map<String, NewGrant> wrong = Map.of(
                "console's own login", new NewGrant(Optional.empty(), "auth", "a", "", "r"),
                "and a password", new NewGrant(Optional.empty(), "digest", "jane:secret", "", "r"),
                "does not suit its scheme", new NewGrant(Optional.empty(), "ip", "host", "", "r"),
                "ends with a space", new NewGrant(Optional.empty(), "ip", "10.0.0.1 ", "", "r"),
                "at least one of", new NewGrant(Optional.of(0), "", "", "", ""),
                "has no entry 1", new NewGrant(Optional.of(1), "", "", "", "r"));
        List<NewGrant> readOnly = List.of(new NewGrant(Optional.of(0), "", "", "", "ar"));

        wrong.forEach((why, grant) -> refused(() -> znodes.setAcl("/acl", List.of(grant), 0, czxid), why));
        refused(() -> znodes.setAcl("/acl", List.of(), 0, czxid), "needs an entry");
        refused(() -> znodes.setAcl("/zookeeper", readOnly, 0, 0), "belongs to ZooKeeper");
        refused(() -> znodes.setAcl("/acl", readOnly, 0, czxid - 1), "changed the ACL");
        assertThat(znodes.setAcl("/acl", readOnly, 0, czxid).version()).isOne();
        refused(() -> znodes.setAcl("/acl", readOnly, 0, czxid), "changed the ACL");
        refused(() -> znodes.setAcl("/acl", readOnly, -1, czxid), "changed the ACL");

        assertThat(client.getACL("/acl", null))
                .containsExactly(new ACL(ZooDefs.Perms.READ | ZooDefs.Perms.ADMIN, ZooDefs.Ids.ANYONE_ID_UNSAFE));
    }

    @Test
    void theFingerprintOfTheZnodesAllowsOtherData_butNoOtherZnodes() throws Exception {
        fill(client, "/same", 2);
        String before = znodes.deletionOf("/same").znodesFingerprint().orElseThrow();
        client.delete("/same/n00000", 0);
        znodes.create("/same/n00000", NONE);
        refused(() -> znodes.delete("/same", before), "nothing was deleted");
        String now = znodes.deletionOf("/same").znodesFingerprint().orElseThrow();
        client.setData("/same/n00000", new byte[1], 0);

        assertThat(znodes.delete("/same", now).znodes()).isEqualTo(3);
    }

    @Test
    void searchAndSizesSeeEveryZnode_andALimitIsSaid() throws Exception {
        znodes.create("/walk", new byte[5]);
        fill(client, "/walk/a", 1001);
        fill(client, "/walk/b", 10);
        znodes.create("/walk/b/n00003/名字", "a (.*)+ Needle".getBytes(UTF_8));

        assertThat(znodes.search("/walk", "(.*)+ needle", true, _ -> {}))
                .isEqualTo(new SearchResult(
                        List.of(new Match("/walk/b/n00003/名字", 14, Optional.of("a (.*)+ Needle"))), 1015, true));
        assertThat(znodes.search("/walk", "needle", false, _ -> {}).matches()).isEmpty();
        assertThat(znodes.search("/walk", "b/n00003", false, _ -> {}).matches()).hasSize(2);
        SearchResult all = znodes.search("/walk/a", "n00", false, _ -> {});
        SearchResult cut = znodes.search("/walk/a", "n0", false, _ -> {});
        assertThat(List.of(all.matches().size(), all.complete())).containsExactly(1000, true);
        assertThat(List.of(cut.matches().size(), cut.complete())).containsExactly(1000, false);
        Sizes sizes = znodes.sizes("/walk", _ -> {});
        assertThat(List.of(sizes.znodes(), sizes.bytes())).containsExactly(1015L, 1030L);
        assertThat(sizes.children())
                .containsExactly(new Subtree("/walk/a", 1002, 1001), new Subtree("/walk/b", 12, 24));
        assertThat(sizes.largestZnodes()).startsWith(new ZnodeSize("/walk/b/n00003/名字", 14), new ZnodeSize("/walk", 5));
    }

    @Test
    void aGrowingSubtreeIsNamed() throws Exception {
        znodes.create("/app", NONE);
        Instant from = znodes.subtrees(Instant.now(), Instant.now()).to().orElseThrow();
        fill(client, "/app/queue", 3000);

        assertThat(znodes.subtrees(from.minusSeconds(3600), Instant.now()).growing())
                .contains(new Subtree("/app/queue", 3001, 3000, Optional.of(3001L), Optional.of(3000L)))
                .noneMatch(subtree -> subtree.path().equals("/app"));
    }

    @Test
    void badInputChangesNothing() throws Exception {
        znodes.create("/kept?", NONE);

        refused(
                () -> znodes.children(new DataRequest.Children("/none", "", "", Optional.empty(), false)),
                "/none does not exist");
        refused(() -> znodes.sizes("/none", _ -> {}), "/none does not exist");
        refused(() -> znodes.znode("relative"), "is not a path");
        refused(() -> znodes.znode("/a\u001b[2J"), "'/a?[2J' is not a path");
        refused(() -> znodes.search("/", "", true, _ -> {}), "is empty");
        refused(() -> znodes.create("/none/child", NONE), "/none does not exist; create it first");
        refused(() -> znodes.create("/kept?", new byte[1]), "exists already");
        refused(
                () -> znodes.write("/kept" + (char) 0xd800, new byte[1], 0, Optional.empty()),
                "half of a Unicode character");
        refused(() -> znodes.write("/zookeeper/config", NONE, 0, Optional.empty()), "belongs to ZooKeeper");
        refused(() -> znodes.deletionOf("/zookeeper"), "belongs to ZooKeeper");
        refused(() -> znodes.delete("/zookeeper/quota", ""), "belongs to ZooKeeper");
        refused(() -> znodes.delete("/", ""), "/ cannot be deleted");
        assertThat(client.getData("/kept?", false, null)).isEmpty();
    }
}
