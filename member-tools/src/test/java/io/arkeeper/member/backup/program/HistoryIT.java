package io.arkeeper.member.backup.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.history.DeletionCause;
import io.arkeeper.core.history.Gap;
import io.arkeeper.core.history.PastContent;
import io.arkeeper.core.history.PastDifference;
import io.arkeeper.core.history.Position;
import io.arkeeper.core.history.RecordedClient;
import io.arkeeper.core.history.UndoEffect;
import io.arkeeper.core.history.UndoOffer;
import io.arkeeper.core.history.ZnodeChange;
import io.arkeeper.core.history.ZnodeChanges;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.PresentData;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.cli.SetQuotaCommand;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code history} of a real member's encrypted backup, by the program as the command starts it. Each test has its own subtree. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HistoryIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String CLEANUP_PERIOD = "znode.container.checkIntervalMs";
    private static final RecordedClient ANONYMOUS = new RecordedClient("127.0.0.1", Optional.empty());

    @TempDir
    private static Path root;

    private TestMember member;
    private Archiver archiver;
    private ZooKeeper client;

    @BeforeAll
    void start() throws Exception {
        System.setProperty(CLEANUP_PERIOD, "100");
        TestNames.lead("127.0.77.1");
        Files.writeString(Files.createDirectory(root.resolve("keys")).resolve("key"), "k".repeat(32));
        member = TestMember.start(TestMember.withBackup(
                TestMember.settings(root, 0, 1),
                Map.of(
                        "ARKEEPER_BACKUP_TARGET",
                        "file://" + root.resolve("target"),
                        "ARKEEPER_BACKUP_KEYS",
                        root.resolve("keys").toString())));
        member.awaitReady(TIMEOUT);
        archiver = member.member().archiver().orElseThrow();
        await().atMost(TIMEOUT).until(() -> snapshotAt().isPresent());
        client = connect();
        create(client, "/mark", CreateMode.PERSISTENT);
    }

    @AfterAll
    void stop() throws InterruptedException {
        System.clearProperty(CLEANUP_PERIOD);
        client.close();
        member.close();
    }

    private ZooKeeper connect() throws IOException {
        return new ZooKeeper(member.clients(), 10_000, _ -> {});
    }

    private Optional<Instant> snapshotAt() {
        return archiver.state().flatMap(BackupReport::snapshotAt);
    }

    private void snapshot() {
        Optional<Instant> before = snapshotAt();
        archiver.requestSnapshot();
        await().atMost(TIMEOUT).until(() -> !snapshotAt().equals(before));
    }

    private static Stat create(ZooKeeper session, String path, CreateMode mode) throws Exception {
        Stat stat = new Stat();
        session.create(path, path.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, mode, stat, mode.isTTL() ? 1 : -1);
        return stat;
    }

    private void create(String... paths) throws Exception {
        for (String path : paths) {
            create(client, path, CreateMode.PERSISTENT);
        }
    }

    private long mark() throws Exception {
        return client.setData("/mark", null, -1).getMzxid();
    }

    /** The program's last line, after all is archived. */
    private String run(String task, String path, Map<String, Object> more) throws Exception {
        long zxid = mark();
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    archiver.refresh();
                    return archiver.archivedZxid() >= zxid;
                });
        Map<String, Object> request = new TreeMap<>(JSON.std.mapFrom(
                member.control(HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.noBody()), "/backup/program")
                        .body()));
        request.putAll(Map.of("task", task, "path", path, "subtree", true, "limit", 10_000));
        request.putAll(more);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupProgram.run(
                new ByteArrayInputStream(new ProgramLine(ProgramLine.Kind.REQUEST, JSON.std.asString(request))
                        .line()
                        .getBytes(UTF_8)),
                out);
        return out.toString(UTF_8).lines().toList().getLast();
    }

    private Tree result(String task, String path, Map<String, Object> more) throws Exception {
        String line = run(task, path, more);
        assertThat(line).startsWith("RESULT ");
        return Tree.of("the result", JSON.std.mapFrom(line.substring("RESULT ".length())));
    }

    private ZnodeChanges changes(String path, Map<String, Object> more) throws Exception {
        return result("changes", path, more).as(ZnodeChanges.class);
    }

    /** The oldest first. */
    private List<ZnodeChange> changes(String path) throws Exception {
        return changes(path, Map.of()).changes().reversed();
    }

    private Optional<String> content(String path, long zxid) throws Exception {
        return result("content", path, Map.of("at", Zxid.text(zxid)))
                .as(PastContent.class)
                .znode()
                .map(znode -> new String(znode.data(), UTF_8));
    }

    private static String text(ZnodeChange change) {
        return change.operation() + " " + change.path()
                + change.mode()
                        .or(() -> change.cause().map(DeletionCause::text))
                        .or(change::acl)
                        .map(" "::concat)
                        .orElse("");
    }

    private List<UndoEffect> furtherEffects(ZnodeChange change) throws Exception {
        Map<String, Object> undo = change.restorePoint().orElseThrow().toMap();
        return result(
                        "effects",
                        change.path(),
                        Map.of("undo", undo, "last", change.at().zxid()))
                .as(UndoOffer.class)
                .effects();
    }

    @Test
    void eachFurtherEffectOfAnUndoIsNamed_andTheChangeItselfIsNone() throws Exception {
        create("/further", "/further/set", "/further/gone");
        client.setData("/further", new byte[1], -1);
        ZnodeChange change = changes("/further").getLast();
        assertThat(furtherEffects(change)).isEmpty();

        create("/further/order");
        client.setData("/further/set", null, -1);
        client.delete("/further/gone", -1);
        assertThat(furtherEffects(change))
                .containsExactly(
                        new UndoEffect(UndoEffect.Kind.RESTORED, 1, List.of("/further/gone")),
                        new UndoEffect(UndoEffect.Kind.REMOVED, 1, List.of("/further/order")),
                        new UndoEffect(UndoEffect.Kind.REVERTED, 1, List.of("/further/set")));
        assertThat(furtherEffects(changes("/further").getLast())).isEmpty();

        client.setData("/further", new byte[2], -1);
        assertThat(furtherEffects(change))
                .contains(new UndoEffect(UndoEffect.Kind.REVERTED, 2, List.of("/further", "/further/set")));
    }

    @Test
    void aLaterQuotaIsAFurtherEffect() throws Exception {
        create("/limited");
        client.setData("/limited", new byte[1], -1);
        ZnodeChange change = changes("/limited").getLast();
        StatsTrack quota = new StatsTrack();
        quota.setCountHardLimit(10);
        SetQuotaCommand.createQuota(client, "/limited", quota);

        assertThat(furtherEffects(change))
                .containsExactly(new UndoEffect(UndoEffect.Kind.REMOVED, 1, List.of(Quotas.limitPath("/limited"))));
    }

    @Test
    void aWriteInTheTransactionThatCreatesItsZnodeHasNoUndo() throws Exception {
        client.multi(List.of(
                PathRestoreFixture.creation("/imported", CreateMode.PERSISTENT), Op.setData("/imported", null, -1)));

        assertThat(changes("/imported"))
                .hasSize(2)
                .allMatch(change -> change.undo().isEmpty());
    }

    @Test
    void eachKindOfChangeIsListed_andWhatFailedIsNot() throws Exception {
        Stat created = create(client, "/kinds", CreateMode.PERSISTENT);
        create("/kinds-not-below");
        Stat set = client.setData("/kinds", new byte[7], -1);
        client.setACL(
                "/kinds",
                Arrays.asList(
                        ZooDefs.Ids.OPEN_ACL_UNSAFE.getFirst(),
                        new ACL(ZooDefs.Perms.READ, new Id("digest", "ann:HASH"))),
                -1);
        assertThatThrownBy(() -> client.setData("/kinds", null, 99)).isInstanceOf(KeeperException.class);
        Op child = Op.create("/kinds/m", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        assertThatThrownBy(() -> client.multi(List.of(child, Op.delete("/kinds/none", -1))))
                .isInstanceOf(KeeperException.class);
        client.multi(
                List.of(Op.check("/kinds", -1), child, Op.setData("/kinds/m", null, -1), Op.delete("/kinds/m", -1)));
        create(client, "/kinds/c", CreateMode.CONTAINER);
        try (ZooKeeper other = connect()) {
            create(other, "/kinds/c/e", CreateMode.EPHEMERAL);
        }
        await().atMost(TIMEOUT).until(() -> client.exists("/kinds/c", false) == null);
        create(client, "/kinds/t", CreateMode.PERSISTENT_WITH_TTL);
        await().atMost(TIMEOUT).until(() -> client.exists("/kinds/t", false) == null);

        List<ZnodeChange> changes = changes("/kinds");

        assertThat(changes)
                .map(HistoryIT::text)
                .containsExactly(
                        "create /kinds persistent",
                        "setData /kinds",
                        "setACL /kinds world:anyone:cdrwa,digest:ann:x:r",
                        "create /kinds/m persistent",
                        "setData /kinds/m",
                        "delete /kinds/m",
                        "create /kinds/c container",
                        "create /kinds/c/e ephemeral",
                        "delete /kinds/c/e session closed",
                        "delete /kinds/c empty container or TTL",
                        "create /kinds/t ttl",
                        "delete /kinds/t empty container or TTL");
        assertThat(changes.getFirst().at())
                .isEqualTo(new Position(created.getCzxid(), Instant.ofEpochMilli(created.getCtime())));
        assertThat(changes.get(1).at().zxid()).isEqualTo(set.getMzxid());
        assertThat(changes.get(1).bytes()).contains(7);
        assertThat(changes.get(1).author().session()).isEqualTo(client.getSessionId());
        assertThat(changes)
                .allSatisfy(change -> assertThat(change.author().client())
                        .isEqualTo(Optional.of(ANONYMOUS)
                                .filter(_ -> !change.cause().equals(Optional.of(DeletionCause.CLEANUP)))));
        assertThat(changes.get(8).undo()).as("of an ephemeral node").isEmpty();
        assertThat(content("/kinds/c/e", changes.get(8).before())).contains("/kinds/c/e");
        assertThat(content("/kinds/c/e", changes.get(8).at().zxid())).isEmpty();
        ZnodeChanges limited = changes("/kinds", Map.of("subtree", false, "limit", 2));
        assertThat(limited.changes()).containsExactly(changes.get(2), changes.get(1));
        assertThat(limited.omitted()).isOne();
        assertThat(limited.isComplete()).isFalse();
    }

    @Test
    void aLoginCountsFromThenOn_andIsNotReadableInTheBackup() throws Exception {
        try (ZooKeeper other = connect()) {
            create(other, "/login", CreateMode.PERSISTENT);
            other.addAuthInfo("digest", "the user ann:secret".getBytes(UTF_8));
            long first = other.setData("/login", null, -1).getMzxid();
            assertThat(other.setData("/login", null, -1).getMzxid())
                    .as("without another record")
                    .isEqualTo(first + 1);
            client.delete("/login", -1);
        }

        assertThat(changes("/login"))
                .map(change -> change.author().client().orElseThrow().user().orElse(""))
                .containsExactly("", "digest:the user ann", "digest:the user ann", "");
        try (Stream<Path> files = Files.walk(root.resolve("target"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(
                                    new String(Files.readAllBytes(file), java.nio.charset.StandardCharsets.ISO_8859_1))
                            .doesNotContain("user ann"));
        }
    }

    /** With {@code --since}, as after the retention, the log before the snapshot is not read. */
    @Test
    void sessionsThatAreOlderThanTheSnapshotKeepTheirClient_alsoWhenTheyExpire() throws Exception {
        create("/old");
        ZooKeeper silent = new ZooKeeper(member.clients(), 2000, _ -> {});
        silent.addAuthInfo("digest", "bob:secret".getBytes(UTF_8));
        create(silent, "/old/lock", CreateMode.EPHEMERAL);
        snapshot();
        long since = mark();
        client.setData("/old", null, -1);
        silent.getTestable().injectSessionExpiration(); // it goes silent, without closing the session
        await().atMost(TIMEOUT).until(() -> client.exists("/old/lock", false) == null);

        assertThat(changes("/old", Map.of("since", Zxid.text(since))).changes())
                .extracting(HistoryIT::text, change -> change.author().client().orElseThrow())
                .containsExactly(
                        tuple(
                                "delete /old/lock session expired",
                                new RecordedClient("127.0.0.1", Optional.of("digest:bob"))),
                        tuple("setData /old", ANONYMOUS));
    }

    @Test
    void theUndoOfARecursiveDeletionGoesBackBeforeItsFirstChild_andRestoreSaysWhenItWas() throws Exception {
        create("/tree", "/tree/earlier", "/tree/a", "/tree/a/x");
        client.delete("/tree/earlier", -1);
        create("/tree/b");
        long whole = mark();
        for (String path : List.of("/tree/a/x", "/tree/b", "/tree/a", "/tree")) {
            client.delete(path, -1);
        }
        snapshot();

        ZnodeChange deletion =
                changes("/tree", Map.of("subtree", false)).changes().getFirst();

        assertThat(deletion.undo()).contains(new ZnodeChange.Undo(whole, 3));
        assertThat(deletion.before()).isEqualTo(whole + 3);
        assertThat(changes("/tree").reversed().subList(1, 3))
                .map(change -> change.undo().orElseThrow())
                .containsExactly(new ZnodeChange.Undo(whole, 1), new ZnodeChange.Undo(whole + 1, 0));
        assertThat(run("path", "/never", Map.of()))
                .startsWith("REFUSED /never did not exist")
                .doesNotContain("deleted");
    }

    @Test
    void restoreSaysWhenAPathWasDeleted_alsoBeforeTheNewestSnapshot() throws Exception {
        create("/gone", "/gone/child");
        snapshot();
        long whole = mark();
        client.delete("/gone/child", -1);
        client.delete("/gone", -1);
        String expected = "it was deleted at %s; restore it with --at %s"
                .formatted(changes("/gone").getLast().at(), Zxid.text(whole));

        assertThat(run("path", "/gone", Map.of())).startsWith("REFUSED").endsWith(expected);
        snapshot();
        assertThat(run("path", "/gone", Map.of())).endsWith(expected);
    }

    @Test
    void contentAndDifferenceAreWhatAClientSaw_alsoAfterSnapshotsUnderWrites() throws Exception {
        create("/app");
        Random random = new Random(Long.getLong("seed", 1));
        NavigableMap<Long, Map<String, String>> seen = new TreeMap<>();
        try (ZooKeeper writer = connect()) {
            for (int round = 0; round < 6; round++) {
                archiver.requestSnapshot();
                for (int i = 0; i < 60; i++) {
                    new RandomClient(writer, random).change();
                }
                seen.put(mark(), live());
            }
        }
        seen.put(mark(), live());

        List<ZnodeChange> changes = changes("/app");
        assertThat(changes).hasSizeGreaterThan(50);
        for (Map.Entry<Long, Map<String, String>> moment : seen.entrySet()) {
            Set<String> paths = new TreeSet<>();
            changes.stream()
                    .filter(change -> change.at().zxid() <= moment.getKey())
                    .forEach(change -> assertThat(
                                    switch (change.operation()) {
                                        case CREATE -> paths.add(change.path());
                                        case DELETE -> paths.remove(change.path());
                                        case SET_DATA, SET_ACL -> paths.contains(change.path());
                                    })
                            .as("%s", change)
                            .isTrue());
            assertThat(paths).isEqualTo(moment.getValue().keySet());
            assertThat(content("/app/a", moment.getKey()))
                    .isEqualTo(Optional.ofNullable(moment.getValue().get("/app/a"))
                            .map(state -> state.substring(0, state.indexOf('|'))));
            Map.Entry<Long, Map<String, String>> first = seen.firstEntry();
            assertThat(result(
                                    "difference",
                                    "/app",
                                    Map.of("since", Zxid.text(first.getKey()), "until", Zxid.text(moment.getKey())))
                            .as(PastDifference.class)
                            .differences()
                            .stream()
                            .map(PastDifference.Entry::path)
                            .distinct())
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.concat(first.getValue().keySet().stream(), paths.stream())
                                    .distinct()
                                    .filter(path -> !Objects.equals(
                                            first.getValue().get(path),
                                            moment.getValue().get(path)))
                                    .toList());
        }
    }

    /** Data, ACL and owner of each znode of {@code /app}. */
    private Map<String, String> live() throws Exception {
        Map<String, String> znodes = new TreeMap<>();
        for (String path : ZKUtil.listSubTreeBFS(client, "/app")) {
            Stat stat = new Stat();
            byte[] data = client.getData(path, false, stat);
            znodes.put(
                    path,
                    (data == null ? "" : new String(data, UTF_8)) + "|" + client.getACL(path, stat)
                            + stat.getEphemeralOwner());
        }
        return znodes;
    }

    @Test
    void anEnsembleThatIsAheadOfItsBackupIsAGap() throws Exception {
        create("/still");
        String since = Zxid.text(mark());
        PresentData ahead =
                new PresentData("0".repeat(16), mark() + 1000, Optional.empty(), -1, Optional.empty(), Duration.ZERO);

        assertThat(changes("/still", Map.of("since", since)))
                .matches(ZnodeChanges::isComplete)
                .extracting(ZnodeChanges::changes)
                .isEqualTo(List.of());
        assertThat(changes("/still", Map.of("since", since, "present", ahead.toMap()))
                        .gaps())
                .map(Gap::kind)
                .containsExactly(Gap.Kind.BEHIND);
        assertThat(result("content", "/still", Map.of("at", "latest", "present", ahead.toMap()))
                        .tree("behind")
                        .text("kind"))
                .contains("behind");
        Tree difference =
                result("difference", "/still", Map.of("since", since, "until", "latest", "present", ahead.toMap()));
        assertThat(List.of(
                        difference.tree("from").has("behind"),
                        difference.tree("to").has("behind")))
                .containsExactly(false, true);
    }

    @Test
    void badInputIsRefused() throws Exception {
        String earlier = Zxid.text(mark());
        String later = Zxid.text(mark());

        assertThat(run("changes", "/none", Map.of())).startsWith("REFUSED /none is not in the backup from");
        assertThat(run("changes", "/mark", Map.of("since", "2020-01-01T00:00:00Z")))
                .startsWith("REFUSED the backup does not have the moment")
                .contains("with --since");
        assertThat(run("content", "/mark", Map.of("at", "0x7700000001")))
                .startsWith("REFUSED the backup does not have the moment");
        assertThat(run("changes", "/mark", Map.of("since", later, "until", earlier)))
                .startsWith("REFUSED --since is after");
        assertThat(run("difference", "/none", Map.of("since", earlier, "until", later)))
                .startsWith("REFUSED /none existed neither");
        assertThat(run("changes", "/mark", Map.of("settings", Map.of())))
                .startsWith("REFUSED this ensemble has no backup");
        assertThat(run("changes", "/mark", Map.of("ensembles", List.of("b".repeat(16)))))
                .startsWith("REFUSED")
                .contains("add --from");
    }
}
