package io.arkeeper.member.backup.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.LogPiece;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.PathDifference;
import io.arkeeper.core.backup.PathDifferences;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.backup.TimelineId;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.PresentData;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.LaterHistory;
import io.arkeeper.member.backup.archive.Replay;
import io.arkeeper.member.backup.archive.TimelineFiles;
import io.arkeeper.member.backup.store.FolderStore;
import io.arkeeper.member.client.ControlPort;
import io.arkeeper.member.client.SuperuserLogin;
import io.arkeeper.member.config.AuthSettings;
import io.arkeeper.member.server.files.ByteSink;
import io.arkeeper.member.server.files.ReplayedTree;
import io.arkeeper.member.server.files.SequenceNumbers;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.member.testing.TestNames;
import io.arkeeper.testing.MountedSecret;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.cli.DelQuotaCommand;
import org.apache.zookeeper.cli.SetQuotaCommand;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code restore --path} into a real member, by the program as the command starts it. Each test has its own subtree. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PathRestoreIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long SEED = Long.getLong("seed", 1);
    private static final int LIMIT = 1_048_575;
    private static final String MAX_BUFFER = "jute.maxbuffer";

    @TempDir
    private static Path root;

    private TestMember member;
    private Archiver archiver;
    private ZooKeeper client;
    private Optional<String> maxBuffer;

    @BeforeAll
    void start() throws Exception {
        TestNames.lead("127.0.77.1");
        Path users = new MountedSecret(root.resolve("users"))
                .put(Map.of("app", "correct horse 1"))
                .directory();
        member = TestMember.start(TestMember.withBackup(
                TestMember.withAuth(
                        TestMember.settings(root, 0, 1),
                        new AuthSettings(Optional.of(users), Optional.empty(), false, Optional.empty())),
                root.resolve("target")));
        member.awaitReady(TIMEOUT);
        archiver = member.member().archiver().orElseThrow();
        await().atMost(TIMEOUT).until(() -> snapshotAt().isPresent());
        client = new ZooKeeper(member.clients(), 10_000, _ -> {});
        create("/mark");
        maxBuffer = Optional.ofNullable(System.setProperty(MAX_BUFFER, "2000000")); // the program's main raises it too
    }

    @AfterAll
    void stop() throws InterruptedException {
        client.close();
        member.close();
        maxBuffer.ifPresentOrElse(
                value -> System.setProperty(MAX_BUFFER, value), () -> System.clearProperty(MAX_BUFFER));
    }

    private Optional<Instant> snapshotAt() {
        return archiver.state().flatMap(BackupReport::snapshotAt);
    }

    private void snapshot() {
        Optional<Instant> before = snapshotAt();
        archiver.requestSnapshot();
        await().atMost(TIMEOUT).until(() -> !snapshotAt().equals(before));
    }

    private void create(String... paths) throws Exception {
        for (String path : paths) {
            client.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    private static Op creation(String path, CreateMode mode) {
        return Op.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    /** Takes numbers as a lock does, and returns the last. */
    private int issue(String parent, int count) throws Exception {
        String last = "";
        for (int i = 0; i < count; i++) {
            last = client.create(parent + "/n-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            client.delete(last, -1);
        }
        return Integer.parseInt(last.substring(last.length() - 10));
    }

    /** A moment that is in the backup, at the end of a file. */
    private long mark() throws Exception {
        long zxid = client.setData("/mark", null, -1).getMzxid();
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).until(() -> {
            archiver.refresh();
            return archiver.archivedZxid() >= zxid;
        });
        return zxid;
    }

    private Map<String, Object> context() throws Exception {
        return JSON.std.mapFrom(
                member.control(HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.noBody()), "/backup/program")
                        .body());
    }

    private String restore(String path, long moment) throws Exception {
        return restore(path, moment, Map.of(), () -> "");
    }

    /** Returns the program's lines. */
    private String restore(String path, long moment, Map<String, Object> more, Callable<?> beforeTheAnswer)
            throws Exception {
        mark();
        Map<String, Object> request = new TreeMap<>(context());
        request.putAll(Map.of("task", "path", "path", path, "at", Zxid.text(moment), "user", "test", "pod", "zk-0"));
        request.putAll(more);
        InputStream answer = new ByteArrayInputStream(line(ProgramLine.Kind.OK, "")) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                try {
                    beforeTheAnswer.call();
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
                return super.read(bytes, offset, length);
            }
        };
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupProgram.run(
                new SequenceInputStream(
                        new ByteArrayInputStream(line(ProgramLine.Kind.REQUEST, JSON.std.asString(request))), answer),
                out);
        return out.toString(UTF_8);
    }

    private static byte[] line(ProgramLine.Kind kind, String text) {
        return new ProgramLine(kind, text).line().getBytes(UTF_8);
    }

    @Test
    void differencesAreRecordsOnRequest_andOtherwiseTheSameLinesForPeople() throws Exception {
        create("/many");
        long moment = mark();
        client.multi(IntStream.range(0, 1001)
                .mapToObj(number -> creation("/many/" + number, CreateMode.PERSISTENT))
                .toList());

        String plain = restore("/many", moment, Map.of("dryRun", true), () -> "");
        List<PathDifferences> all =
                differences(restore("/many", moment, Map.of("dryRun", true, PathDifferences.WANTED, true), () -> ""));
        List<PathDifferences> first =
                differences(restore("/many", moment, Map.of(PathDifferences.WANTED, true), () -> ""));

        assertThat(all).extracting(PathDifferences::omitted).containsExactly(0, 0);
        assertThat(all.stream().flatMap(part -> part.listed().stream()))
                .hasSize(1001)
                .contains(new PathDifference(PathDifference.Kind.DELETE, "/many/7", "delete /many/7"));
        assertThat(plain.lines())
                .noneMatch(line -> line.startsWith("DIFFERENCES"))
                .containsSequence(all.stream()
                        .flatMap(part -> part.lines().stream())
                        .map(line -> "SAY " + line)
                        .toList());
        assertThat(first)
                .containsExactly(new PathDifferences(all.getFirst().listed().subList(0, 50), 951));
        assertThat(client.getChildren("/many", false)).isEmpty();
    }

    private static List<PathDifferences> differences(String lines) throws IOException {
        List<PathDifferences> parts = new ArrayList<>();
        for (ProgramLine line :
                lines.lines().flatMap(text -> ProgramLine.parse(text).stream()).toList()) {
            if (line.kind() == ProgramLine.Kind.DIFFERENCES) {
                parts.add(PathDifferences.from(JSON.std.mapFrom(line.text())));
            }
        }
        return parts;
    }

    @Test
    void numbersOfChildrenThatAreGone_areNotIssuedAgain() throws Exception {
        create("/ids");
        issue("/ids", 3);
        long moment = mark();
        client.delete("/ids", -1);

        assertThat(restore("/ids", moment)).contains("RESULT");
        assertThat(client.getChildren("/ids", false)).isEmpty();
        assertThat(issue("/ids", 1)).isEqualTo(3);
        assertThat(restore("/ids", moment)).contains("RESULT {\"changes\":0}");
    }

    @Test
    void norAreThoseAfterTheMoment_aboveAndBelowThePath_andOfEachLaterZnodeOfThatName() throws Exception {
        create("/later", "/later/app", "/later/app/multi", "/later/app/ttl");
        long moment = mark();
        int above = issue("/later", 7);
        Op sequential = creation("/later/app/multi/n-", CreateMode.PERSISTENT_SEQUENTIAL);
        client.multi(List.of(sequential, sequential));
        assertThatThrownBy(() -> client.multi(List.of(sequential, Op.delete("/none", -1))))
                .isInstanceOf(KeeperException.NoNodeException.class);
        client.create(
                "/later/app/ttl/n-",
                null,
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL,
                null,
                86_400_000);
        ZKUtil.deleteRecursive(client, "/later");
        create("/later", "/later/app");
        int second = issue("/later/app", 20);
        ZKUtil.deleteRecursive(client, "/later");
        create("/later");

        assertThat(restore("/later/app", moment)).contains("RESULT");
        assertThat(issue("/later", 1)).isGreaterThan(above);
        assertThat(issue("/later/app", 1)).isGreaterThan(second);
        assertThat(issue("/later/app/multi", 1)).isEqualTo(2);
        assertThat(issue("/later/app/ttl", 1)).isEqualTo(1);
    }

    @Test
    void aCounterInTheMillionsTakesOneTransaction_whichOnlyTheSuperuserCanMake() throws Exception {
        create("/millions");
        String child = "/millions/arkeeper-sequence-0049999999";
        List<Op> advance = List.of(creation(child, CreateMode.PERSISTENT), Op.delete(child, -1));
        client.multi(advance);
        assertThat(issue("/millions", 1)).isEqualTo(1);
        Map<String, Object> context = context();
        try (ZooKeeper superuser = new SuperuserLogin(
                        "test", "zk-0", (String) context.get("client"), new ControlPort((String)
                                context.get("control")))
                .open()) {
            assertThatThrownBy(() -> superuser.multi(List.of(advance.getFirst(), Op.delete("/none", -1))))
                    .isInstanceOf(KeeperException.NoNodeException.class);
            assertThat(issue("/millions", 1)).as("after a multi that failed").isEqualTo(2);
            superuser.multi(advance);
        }
        long moment = mark();
        assertThat(issue("/millions", 2)).isEqualTo(50_000_001);
        client.delete("/millions", -1);

        assertThat(restore("/millions", moment))
                .contains("create /millions, with sequence numbers from 50000002", "RESULT");
        Stat stat = client.exists("/millions", false);
        assertThat(stat.getPzxid()).isEqualTo(stat.getCzxid());
        assertThat(issue("/millions", 1)).isEqualTo(50_000_002);
        assertThat(restore("/millions", mark())).contains("digests match", "RESULT {\"changes\":0}");
    }

    @Test
    void whereTheLaterLogIsDamaged_itSaysSo_andTakesTheNextSnapshotsCounter() throws Exception {
        create("/gap");
        long moment = mark();
        issue("/gap", 5);
        long end = mark();
        snapshot();
        client.delete("/gap", -1);
        Map<Path, byte[]> damaged = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root.resolve("target"))) {
            for (Path file : files.filter(each -> each.toString().matches(".*/log/\\w+/\\w+-\\w+-\\d+"))
                    .toList()) {
                long last = Long.parseLong(file.getFileName().toString().split("-")[1], 16);
                if (last > moment && last <= end) {
                    damaged.put(file, Files.readAllBytes(file));
                    Files.write(file, new byte[0]);
                }
            }
        }
        try {
            assertThat(restore("/gap", moment)).contains("may be issued again", "RESULT");
            assertThat(issue("/gap", 1)).isEqualTo(5);
        } finally {
            for (Map.Entry<Path, byte[]> file : damaged.entrySet()) {
                Files.write(file.getKey(), file.getValue());
            }
        }
    }

    private static Archive archive(String folder) {
        return new Archive(new FolderStore(root.resolve(folder)), new Keys(Optional.empty(), List.of()));
    }

    @Test
    void laterTimelinesCountToo_andBeyondTheLimitOfFilesTheirSnapshots() throws Exception {
        create("/moved");
        issue("/moved", 2);
        snapshot();
        issue("/moved", 2);
        mark();
        Archive own = archive("target");
        Archive copy = archive("copy");
        TimelineFiles from = own.files(own.timelines().getLast());
        TimelineFiles to = copy.files(new TimelineId(2, new EnsembleId("b".repeat(16)), Instant.now()));
        ArchivedSnapshot snapshot = from.snapshots().getLast();
        to.addZnodes(snapshot.start(), 0, bytes(from.read(snapshot, 1)));
        to.add(snapshot, bytes(from.read(snapshot, 0)));
        TimelineFiles.Pieces pieces = from.pieces(snapshot.start(), Long.MAX_VALUE);
        for (Optional<LogPiece> piece = pieces.next(); piece.isPresent(); piece = pieces.next()) {
            to.add(piece.get(), bytes(from.read(piece.get())));
        }
        SequenceNumbers numbers = new SequenceNumbers(Set.of("/moved"));

        assertThat(new LaterHistory(copy, numbers, 0, _ -> {}).readAfter(from.id(), 1))
                .contains("only the first 0 files of the later log were read");
        assertThat(numbers.firstUnused("/moved")).isEqualTo(2);
        assertThat(new LaterHistory(copy, numbers, 100, _ -> {}).readAfter(from.id(), 1))
                .isEmpty();
        assertThat(numbers.firstUnused("/moved")).isEqualTo(4);
    }

    private static ByteSink bytes(byte[] content) {
        ByteSink sink = new ByteSink();
        sink.write(content, 0, content.length);
        return sink;
    }

    /** For an ordinary client, the leader counts as one of version 0.1.0 does for the superuser. */
    @Test
    void withAnOlderLeader_aCounterAdvancesOneByOne_orIsReportedAsBehind() throws Exception {
        create("/near", "/far");
        mark();
        Archive archive = archive("target");
        ReplayedTree tree = Replay.to(new Moment.Latest(), archive, archive.catalog(), _ -> {})
                .tree();
        PathChange far = new PathChange(PathChange.Kind.SEQUENCE, "/far", 5_000_000);

        assertThat(new PathWriter(new PathRequests(tree, LIMIT), client)
                        .write(List.of(new PathChange(PathChange.Kind.SEQUENCE, "/near", 450), far)))
                .isEqualTo(Map.of(far, PathWriter.COUNTER_BEHIND));
        assertThat(issue("/near", 1)).isEqualTo(450);
    }

    private record Seen(long zxid, Map<String, SeenZnode> tree) {}

    private record Issued(String parent, int number, long zxid) {}

    @Test
    void fromAnyOtherState_aPathGetsItsDataAndAcls_andIssuesNoNumberAgain() throws Exception {
        create("/app");
        Random random = new Random(SEED);
        List<Seen> moments = new ArrayList<>();
        List<Issued> issued = new ArrayList<>();
        for (int round = 0; round < 12; round++) {
            try (ZooKeeper session = new ZooKeeper(member.clients(), 10_000, _ -> {})) {
                for (int left = 30; left > 0; left--) {
                    new RandomClient(session, random).change();
                }
            }
            moments.add(new Seen(client.setData("/mark", null, -1).getMzxid(), SeenZnode.below("/app", client)));
            Seen wanted = moments.get(random.nextInt(moments.size()));

            assertThat(restore("/app", wanted.zxid())).contains("RESULT");

            assertThat(SeenZnode.below("/app", client))
                    .containsOnlyKeys(wanted.tree().keySet())
                    .allSatisfy((path, znode) -> assertThat(znode.content())
                            .isEqualTo(wanted.tree().get(path).content()));
            for (Map.Entry<String, SeenZnode> znode : wanted.tree().entrySet()) {
                String parent = znode.getKey();
                long created = znode.getValue().versions().get(2).longValue();
                int number = issue(parent, 1);
                assertThat(issued)
                        .as("seed %d, round %d", SEED, round)
                        .filteredOn(earlier -> earlier.parent().equals(parent) && earlier.zxid() > created)
                        .allMatch(earlier -> earlier.number() < number);
                issued.add(
                        new Issued(parent, number, client.exists(parent, false).getPzxid()));
            }
        }
    }

    @Test
    void withAnOldCopy_theEnsemblesOwnBackupCountsToo_andWithoutOneItWarns() throws Exception {
        create("/old");
        long moment = mark();
        String copy = copyOfBackup("old");
        issue("/old", 6);
        client.delete("/old", -1);
        Map<String, Object> present = present();

        assertThat(restore(
                        "/old",
                        moment,
                        Map.of("from", copy, "present", present, "settings", Map.of(), "dryRun", true),
                        () -> ""))
                .containsPattern("Warning: .* are in no backup. A sequence number .* may be issued again");
        assertThat(restore("/old", moment, Map.of("from", copy, "present", present), () -> ""))
                .contains("RESULT")
                .doesNotContain("Warning");
        assertThat(issue("/old", 1)).isEqualTo(6);
    }

    @Test
    void containersAndTtlNodesKeepTheirKind_andAQuotaItsCount() throws Exception {
        create("/kinds");
        StatsTrack quota = new StatsTrack();
        quota.setCountHardLimit(1 + 3 * 10);
        SetQuotaCommand.createQuota(client, "/kinds", quota);
        for (int i = 0; i < 10; i++) {
            String parent = "/kinds/" + i;
            client.multi(List.of(
                    creation(parent, CreateMode.CONTAINER),
                    creation(parent + "/gone", CreateMode.PERSISTENT),
                    Op.delete(parent + "/gone", -1),
                    Op.create(
                            parent + "/ttl",
                            null,
                            ZooDefs.Ids.READ_ACL_UNSAFE,
                            CreateMode.PERSISTENT_WITH_TTL,
                            86_400_000),
                    creation(parent + "/q", CreateMode.PERSISTENT_SEQUENTIAL)));
        }
        long moment = mark();
        for (String name : client.getChildren("/kinds", false)) {
            client.multi(Stream.of("/ttl", "/q0000000002", "") // at once, or ZooKeeper may delete the container first
                    .map(child -> Op.delete("/kinds/" + name + child, -1))
                    .toList());
        }
        client.delete("/kinds", -1);

        assertThat(restore("/kinds", moment)).contains("RESULT");
        mark();
        Archive archive = archive("target");
        ReplayedTree now = Replay.to(new Moment.Latest(), archive, archive.catalog(), _ -> {})
                .tree();
        assertThat(now.znode("/kinds/7").orElseThrow().kind().mode()).isEqualTo(CreateMode.CONTAINER);
        assertThat(now.znode("/kinds/7").orElseThrow().children()).containsExactlyInAnyOrder("ttl", "q0000000002");
        assertThat(now.znode("/kinds/7/ttl").orElseThrow().kind().ttl()).isEqualTo(86_400_000);
        assertThat(new StatsTrack(client.getData(Quotas.statPath("/kinds"), false, null)).getCount())
                .isEqualTo(quota.getCountHardLimit());
    }

    /** By a replay of the backup, because clients cannot see kinds. */
    private List<String> kinds(String... paths) throws Exception {
        mark();
        Archive archive = archive("target");
        ReplayedTree now = Replay.to(new Moment.Latest(), archive, archive.catalog(), _ -> {})
                .tree();
        return Stream.of(paths)
                .map(path -> now.znode(path).orElseThrow())
                .map(znode -> znode.kind().mode() + " " + znode.kind().ttl())
                .toList();
    }

    private static Op withTtl(String path, long millis) {
        return Op.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, millis);
    }

    @Test
    void znodesThatWereCreatedAgainAsAnotherKind_getTheirKindAndTimeBack() throws Exception {
        create("/ty", "/ty/dir", "/ty/dir/both", "/ty/dir/old");
        client.setData("/ty/dir/both", new byte[] {1}, -1);
        client.multi(List.of(creation("/ty/container", CreateMode.CONTAINER), withTtl("/ty/ttl", 86_400_000)));
        long moment = mark();
        Map<String, SeenZnode> wanted = SeenZnode.below("/ty", client);
        ZKUtil.deleteRecursive(client, "/ty");
        create("/ty", "/ty/container");
        client.multi(List.of(
                creation("/ty/dir", CreateMode.CONTAINER),
                withTtl("/ty/dir/both", 600_000),
                withTtl("/ty/ttl", 600_000)));
        create("/ty/dir/new");
        int issued = issue("/ty/dir", 3);

        String lines = restore("/ty", moment);

        assertThat(kinds("/ty/dir", "/ty/dir/both", "/ty/container", "/ty/ttl"))
                .containsExactly("PERSISTENT -1", "PERSISTENT -1", "CONTAINER -1", "PERSISTENT_WITH_TTL 86400000");
        assertThat(lines)
                .contains(
                        "recreate /ty/dir as a persistent znode instead of a container, and 1 more below it", "RESULT");
        assertThat(SeenZnode.below("/ty", client))
                .containsOnlyKeys(wanted.keySet())
                .allSatisfy((path, znode) ->
                        assertThat(znode.content()).isEqualTo(wanted.get(path).content()));
        assertThat(issue("/ty/dir", 1)).isGreaterThan(issued);
        assertThat(restore("/ty", moment)).contains("RESULT {\"changes\":0}");
    }

    @Test
    void aKindThatCannotBeRestored_isNamed_andNothingBelowItIsDeleted() throws Exception {
        create("/held", "/held/lock", "/held/wide", "/held/wide/a", "/held/wide/b");
        client.setData("/held/wide/a", new byte[40_000], -1);
        client.setData("/held/wide/b", new byte[40_000], -1);
        long moment = mark();
        ZKUtil.deleteRecursive(client, "/held");
        client.multi(List.of(
                creation("/held", CreateMode.PERSISTENT),
                creation("/held/lock", CreateMode.CONTAINER),
                creation("/held/lock/owner", CreateMode.EPHEMERAL),
                creation("/held/wide", CreateMode.CONTAINER)));
        create("/held/wide/a", "/held/wide/b");

        assertThat(restore("/held", moment, Map.of("requestBytes", 65_536), () -> ""))
                .contains(
                        "cannot make /held/lock a persistent znode again: it is a container now, and has the ephemeral node /held/lock/owner",
                        "cannot make /held/wide a persistent znode again: it is a container now, and too large",
                        "The rest is restored")
                .doesNotContain("RESULT");
        assertThat(client.exists("/held/lock/owner", false)).isNotNull();
        assertThat(client.exists("/held/wide/b", false).getDataLength()).isEqualTo(40_000);

        assertThat(restore("/held", moment, Map.of(), () -> issue("/held/wide", 1)))
                .as("a number was issued before the answer")
                .contains("cannot recreate /held/wide", "FAILED");
        client.delete("/held/lock/owner", -1);
        assertThat(restore("/held", moment)).contains("RESULT");
        assertThat(kinds("/held/lock", "/held/wide")).containsOnly("PERSISTENT -1");
    }

    private void setQuota(String path, int count) throws Exception {
        StatsTrack quota = new StatsTrack();
        quota.setCountHardLimit(count);
        SetQuotaCommand.createQuota(client, path, quota);
    }

    /** With their folders, limits and usage. */
    private Map<String, String> quotas(String path) throws Exception {
        Map<String, String> znodes = new TreeMap<>();
        if (client.exists(Quotas.quotaPath(path), false) != null) {
            for (String each : ZKUtil.listSubTreeBFS(client, Quotas.quotaPath(path))) {
                byte[] data = client.getData(each, false, null);
                znodes.put(each, data == null ? "" : new String(data, UTF_8));
            }
        }
        return znodes;
    }

    @Test
    void quotasThatWereDeletedChangedOrAdded_areAsInTheBackup_withTheirUsage() throws Exception {
        create("/q", "/q/a", "/q/a/gone", "/q/a/gone/x", "/q/changed", "/q/b", "/q/b/added", "/outside");
        client.setData("/q/a/gone/x", new byte[7], -1);
        setQuota("/q/a/gone", 4);
        setQuota("/q/changed", 5);
        long moment = mark();
        Map<String, String> wanted = quotas("/q");
        DelQuotaCommand.delQuota(client, "/q/a/gone", null);
        ZKUtil.deleteRecursive(client, "/q/a");
        setQuota("/q/changed", 50);
        create("/q/changed/x");
        setQuota("/q/b/added", 6);
        setQuota("/outside", 7);

        String lines = restore("/q", moment);

        assertThat(quotas("/q")).isEqualTo(wanted).containsValue("count=2,bytes=7");
        assertThat(lines).contains("set the quota of /q/a/gone (", "delete the quota of /q/b/added (", "RESULT");
        assertThat(quotas("/outside")).hasSize(3);
        assertThat(restore("/q", moment)).contains("RESULT {\"changes\":0}");
        client.delete("/q/a/gone/x", -1);
        assertThat(quotas("/q/a/gone")).containsValue("count=1,bytes=0");
    }

    @Test
    void aQuotaAboveThePath_comesBackWithItsZnode_andIsOtherwiseNamed() throws Exception {
        create("/above", "/above/app", "/nested", "/nested/app");
        setQuota("/above", 4);
        setQuota("/nested/app", 4);
        long moment = mark();
        Map<String, String> wanted = quotas("/above");
        DelQuotaCommand.delQuota(client, "/above", null);
        ZKUtil.deleteRecursive(client, "/above");
        DelQuotaCommand.delQuota(client, "/nested/app", null);
        setQuota("/nested", 9);
        Map<String, String> outer = quotas("/nested");

        assertThat(restore("/above/app", moment)).contains("RESULT");
        assertThat(quotas("/above")).isEqualTo(wanted);
        assertThat(restore("/nested/app", moment))
                .contains(
                        "cannot restore the quota of /nested: it also limits znodes outside /nested/app",
                        "cannot restore the quota of /nested/app: quotas cannot be nested",
                        "FAILED");
        assertThat(quotas("/nested")).isEqualTo(outer);
        assertThat(restore("/nested", moment)).contains("RESULT");
        assertThat(quotas("/nested")).hasSize(4).containsKey(Quotas.limitPath("/nested/app"));
    }

    @Test
    void whatAClientChangesElsewhereBeforeTheAnswer_isFoundAfterwards() throws Exception {
        create("/proof", "/proof/deleted", "/proof/later");
        long moment = mark();
        client.delete("/proof/deleted", -1);

        assertThat(restore("/proof", moment, Map.of(), () -> {
                    client.delete("/proof/later", -1);
                    return "";
                }))
                .contains("still to do: create /proof/later", "FAILED");
        assertThat(restore("/proof", moment, Map.of(), () -> {
                    create("/proof/new");
                    return "";
                }))
                .contains("/proof/new is not in the backup, but stays", "RESULT");
    }

    private String copyOfBackup(String name) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("target"))) {
            for (Path file : files.filter(each -> !each.toString().endsWith(".unfinished"))
                    .toList()) {
                Files.copy(
                        file, root.resolve(name).resolve(root.resolve("target").relativize(file)));
            }
        }
        return "file://" + root.resolve(name);
    }

    private Map<String, Object> present() throws Exception {
        String ensemble = archive("target").timelines().getLast().ensemble().value();
        return new PresentData(ensemble, mark(), Optional.empty(), -1, Optional.empty(), Duration.ZERO).toMap();
    }

    @Test
    void anAclOrQuotaThatIsInNoBackup_isALoss() throws Exception {
        create("/loss", "/loss/saved", "/loss/acl", "/loss/quota");
        long moment = mark();
        create("/loss/deleted");
        client.setACL("/loss/saved", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
        mark();
        String copy = copyOfBackup("behind");
        client.setACL("/loss/acl", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
        client.setACL("/loss/deleted", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
        setQuota("/loss/quota", 3);
        Map<String, Object> behind = new TreeMap<>(Map.of("from", copy, "present", present(), "settings", Map.of()));

        assertThat(restore("/loss/acl", moment, behind, () -> ""))
                .containsPattern("REFUSED .* the only copy of /loss/acl would");
        assertThat(restore("/loss/quota", moment, behind, () -> ""))
                .containsPattern("REFUSED .*/loss/quota/zookeeper_limits");
        assertThat(restore("/loss/saved", moment, behind, () -> "")).contains("RESULT");
        assertThat(client.getACL("/loss/acl", null)).isEqualTo(ZooDefs.Ids.READ_ACL_UNSAFE);
        DelQuotaCommand.delQuota(client, "/loss/quota", null);
        behind.put("acceptLoss", true);
        assertThat(restore("/loss", moment, behind, () -> ""))
                .containsPattern("LOST: .* the only copy of /loss/deleted, /loss/acl would")
                .contains("RESULT");
    }

    @Test
    void usersOfAclsThatTheEnsembleLacks_areNamedBeforeTheQuestion() throws Exception {
        create("/users");
        List<ACL> acl = new ArrayList<>(ZooDefs.Ids.OPEN_ACL_UNSAFE);
        Stream.of("solr", "app", "kafka").forEach(user -> acl.add(new ACL(ZooDefs.Perms.ALL, new Id("sasl", user))));
        client.create("/users/a", null, acl, CreateMode.PERSISTENT);
        long moment = mark();
        client.delete("/users/a", -1);
        String warning = "Warning: the restored ACLs name users that this ensemble lacks: sasl:kafka, sasl:solr.";

        assertThat(restore("/users", moment)).containsSubsequence(warning, "CONFIRM", "RESULT");
        assertThat(restore("/", moment, Map.of("task", "prepare", "epoch", 1), () -> ""))
                .contains(warning, "RESULT");
    }

    @Test
    void fromMayNameTheFolderV1_orATargetOfThatName() throws Exception {
        create("/from");
        long moment = mark();
        Path named = Files.createSymbolicLink(
                Files.createDirectory(root.resolve("other")).resolve("v1"), root.resolve("target"));
        for (Path from : List.of(root.resolve("target/v1"), named)) {
            client.delete("/from", -1);
            assertThat(restore("/from", moment, Map.of("from", "file://" + from), () -> ""))
                    .contains("create /from", "RESULT");
        }
    }

    @Test
    void dataThatOnlySetDataCanCarry_areRestored() throws Exception {
        create("/full", "/full/a", "/full/b");
        byte[] data = new byte[LIMIT - 20 - "/full/a".length()];
        new Random(SEED).nextBytes(data);
        client.setData("/full/a", data, -1);
        long moment = mark();
        ZKUtil.deleteRecursive(client, "/full");

        assertThat(restore("/full", moment)).contains("RESULT");
        assertThat(client.exists("/full/a", false).getDataLength()).isEqualTo(data.length);
        assertThat(client.getChildren("/full", false)).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void dataAboveTheLimitAreNamedBeforeTheQuestion_andTheRestIsRestored() throws Exception {
        create("/big", "/big/changed", "/big/leaf", "/big/parent", "/big/parent/child", "/big/z");
        for (String name : List.of("changed", "leaf", "parent")) {
            client.setData("/big/" + name, new byte[70_000], -1);
        }
        long moment = mark();
        ZKUtil.deleteRecursive(client, "/big");
        create("/big", "/big/changed");

        assertThat(restore("/big", moment, Map.of("requestBytes", 65_536), () -> ""))
                .containsSubsequence(
                        "cannot create /big/leaf: ",
                        "cannot set the data of /big/parent: the request has 70031 bytes, and limits.requestBytes is 65536",
                        "cannot set the data of /big/changed: ",
                        "CONFIRM",
                        "FAILED");
        assertThat(SeenZnode.below("/big", client))
                .containsOnlyKeys("/big", "/big/changed", "/big/parent", "/big/parent/child", "/big/z");

        assertThat(restore("/big", moment)).contains("RESULT {\"changes\":3}");
    }

    @Test
    void aZnodeThatIsEphemeralNow_isNamed_andIsNoSuccess() throws Exception {
        create("/now", "/now/a", "/now/a/child", "/now/b");
        long moment = mark();
        ZKUtil.deleteRecursive(client, "/now");
        create("/now");
        client.multi(List.of(creation("/now/a", CreateMode.EPHEMERAL)));
        String named = "cannot restore /now/a or anything below it: it is an ephemeral node now";

        assertThat(restore("/now/a/child", moment)).contains(named, "FAILED").doesNotContain("CONFIRM");
        assertThat(restore("/now", moment, Map.of("dryRun", true), () -> "")).contains(named, "FAILED");
        assertThat(client.getChildren("/now", false)).containsExactly("a");
        assertThat(restore("/now", moment)).contains(named, "FAILED");
        assertThat(client.getChildren("/now", false)).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void ephemeralNodesStay_andSoDoesWhatAClientWritesBeforeTheAnswer() throws Exception {
        create("/kept", "/kept/large");
        client.setData("/kept/large", new byte[LIMIT - 40], -1);
        long moment = mark();
        client.delete("/kept/large", -1);
        create("/kept/locks", "/kept/queue");
        issue("/kept/queue", 1);
        client.multi(List.of(creation("/kept/locks/held", CreateMode.EPHEMERAL)));
        client.setData("/kept", new byte[] {1}, -1);

        assertThat(restore("/kept", moment, Map.of(), () -> {
                    create("/kept/large");
                    return client.setData("/kept", new byte[] {2}, -1);
                }))
                .contains(
                        "/kept/locks is not in the backup, but stays",
                        "the sequence counter of /kept/queue goes with it",
                        "cannot set the data of /kept: BADVERSION",
                        "FAILED");
        assertThat(client.getData("/kept", false, null)).containsExactly(2);
        assertThat(client.exists("/kept/large", false).getDataLength()).isZero();
        assertThat(client.getChildren("/kept/locks", false)).containsExactly("held");
    }
}
