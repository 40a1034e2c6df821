package io.arkeeper.member.backup.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.backup.PathDifference;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.backup.ProgramLine.Kind;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.transfer.Exported;
import io.arkeeper.core.transfer.ImportPlan;
import io.arkeeper.member.client.ControlPort;
import io.arkeeper.member.storage.ReplayedTree.Znode;
import io.arkeeper.member.storage.ZnodeKind;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Exports from one real ensemble, and imports into the next, by the program as the command starts it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TransferIT {
    private static final ZnodeKind CONTAINER = new ZnodeKind(CreateMode.CONTAINER, -1);
    private static final ZnodeKind DAY = new ZnodeKind(CreateMode.PERSISTENT_WITH_TTL, 86_400_000);

    @TempDir
    static Path root;

    private TestMember member;
    private ZooKeeper client;

    private Map<String, String> source;
    private Ended exported;
    private String lastLock;

    /** The program's last line, and the file that it has sent. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Ended(ProgramLine line, byte[] file) {
        Tree result() throws Exception {
            assertThat(line.kind()).as(line.text()).isEqualTo(Kind.RESULT);
            return Tree.strict(JSON.std.mapFrom(line.text()));
        }
    }

    @BeforeAll
    void exportFromAnEnsembleAndStartAnother() throws Exception {
        TestNames.lead("127.0.77.1");
        start("source");
        byte[] binary = new byte[600_000];
        new Random(1).nextBytes(binary);
        create("/app", null);
        create("/app/empty", new byte[0]);
        create("/app/binary", binary);
        create("/app/配置 \"é\" %2F\\", "值".getBytes(UTF_8));
        client.create("/app/secret", new byte[1], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        client.create("/app/ip", null, Arrays.asList(new ACL(17, new Id("ip", "127.0.0.0/8"))), CreateMode.PERSISTENT);
        client.create("/app/ttl", null, OPEN_ACL_UNSAFE, DAY.mode(), null, DAY.ttl());
        client.create("/app/container", null, OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
        create("/app/container/child", null);
        create("/app/locks", null);
        client.delete(lock("/app/locks"), -1);
        lastLock = lock("/app/locks");
        source = content("/app");
        exported = export("/app");
        stop();
        start("target");
    }

    private void start(String name) throws Exception {
        member = TestMember.start(TestMember.settings(root.resolve(name), 0, 1));
        member.awaitReady(Duration.ofMinutes(2));
        client = new ZooKeeper(member.clients(), 10_000, _ -> {});
        client.addAuthInfo("digest", "owner:password".getBytes(UTF_8));
    }

    @AfterAll
    void stop() throws InterruptedException {
        client.close();
        member.close();
    }

    private void create(String path, byte[] data) throws Exception {
        client.create(path, data, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private String lock(String parent) throws Exception {
        return client.create(parent + "/n-", null, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    /** By the paths below the top. */
    private Map<String, String> content(String top) throws Exception {
        Map<String, String> content = new TreeMap<>();
        SeenZnode.below(top, client).forEach((path, seen) -> content.put(path.substring(top.length()), seen.content()));
        return content;
    }

    private Map<String, Object> context() throws Exception {
        return new TreeMap<>(JSON.std.mapFrom(
                member.control(HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.noBody()), "/backup/program")
                        .body()));
    }

    private ZnodeKind kind(String path) throws Exception {
        return new LiveKinds(new ControlPort((String) context().get("control")))
                .of(List.of(path))
                .get(path);
    }

    private Ended run(Map<String, Object> fields, byte[] file) throws Exception {
        Map<String, Object> request = context();
        request.put(
                "load", JSON.std.mapFrom(member.get(MemberReport.PATH).body()).get("load"));
        request.putAll(Map.of("user", "test", "pod", "zk-0", "listed", 50));
        request.putAll(fields);
        String in = new ProgramLine(Kind.REQUEST, JSON.std.asString(request)).line()
                + new ProgramLine(Kind.OK, Base64.getEncoder().encodeToString(file)).line()
                + new ProgramLine(Kind.OK, "").line().repeat(5);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupProgram.run(new ByteArrayInputStream(in.getBytes(UTF_8)), out);

        List<ProgramLine> lines = out.toString(UTF_8)
                .lines()
                .map(line -> ProgramLine.parse(line).orElseThrow())
                .toList();
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        lines.stream()
                .filter(line -> line.kind() == Kind.WRITE)
                .forEach(line -> sent.writeBytes(Base64.getDecoder().decode(line.text())));
        return new Ended(lines.getLast(), sent.toByteArray());
    }

    private Ended export(String path) throws Exception {
        return run(Map.of("task", "export", "path", path), new byte[0]);
    }

    private ImportPlan preview(byte[] file, String target) throws Exception {
        return run(Map.of("task", "import", "path", target), file).result().as(ImportPlan.class);
    }

    private Ended apply(byte[] file, ImportPlan plan) throws Exception {
        return run(Map.of("task", "import", "path", plan.target(), "fingerprint", plan.fingerprint()), file);
    }

    private void importTo(byte[] file, String target) throws Exception {
        assertThat(apply(file, preview(file, target)).result().isTrue("applied"))
                .isTrue();
    }

    @Test
    void aTreeArrivesWithDataAclsKindsAndCounters() throws Exception {
        Exported export = exported.result().as(Exported.class);
        assertThat(List.of(export.znodes(), export.ephemerals(), export.consistent()))
                .isEqualTo(List.of(10, 1, true));
        ImportPlan plan =
                run(Map.of("task", "import"), exported.file()).result().as(ImportPlan.class);
        assertThat(plan.created()).isEqualTo(10);
        assertThat(client.exists("/app", false)).isNull();

        apply(exported.file(), plan).result();

        assertThat(content("/app")).isEqualTo(source);
        assertThat(List.of(kind("/app/container"), kind("/app/ttl"))).containsExactly(CONTAINER, DAY);
        assertThat(lock("/app/locks")).isGreaterThan(lastLock);
        assertThat(preview(exported.file(), "/app").unchanged()).isEqualTo(10);
    }

    @Test
    void anAclThatZooKeeperStoredWithAnEntryTwice_arrivesWithItOnce() throws Exception {
        client.create("/twice", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        ACL owner = client.getACL("/twice", null).getFirst();
        client.setACL("/twice", Arrays.asList(ZooDefs.Ids.CREATOR_ALL_ACL.getFirst(), owner), -1);
        assertThat(client.getACL("/twice", null)).containsExactly(owner, owner);
        byte[] file = export("/twice").file();

        assertThat(preview(file, "/twice").changes()).isEmpty();
        importTo(file, "/once");

        assertThat(client.getACL("/once", null)).containsExactly(owner);
    }

    @Test
    void aclsThatVersion34StoredUnchecked_arriveWithTheSameEffect() throws Exception {
        ACL read = ZooDefs.Ids.READ_ACL_UNSAFE.getFirst();
        importTo(fileWith(List.of(), 0), "/unchecked/empty");
        importTo(
                fileWith(
                        List.of(
                                new ACL(31, new Id("auth", "")),
                                new ACL(31, new Id("world", "all")),
                                new ACL(31, new Id("digest", "no-hash")),
                                read),
                        0),
                "/unchecked/mixed");
        importTo(fileWith(ZooDefs.Ids.CREATOR_ALL_ACL, 0), "/unchecked/closed");

        assertThat(client.getACL("/unchecked/empty", null)).isEqualTo(OPEN_ACL_UNSAFE);
        assertThat(client.getACL("/unchecked/mixed", null)).containsExactly(read);
        assertThatThrownBy(() -> client.getData("/unchecked/closed", false, null))
                .isInstanceOf(KeeperException.NoAuthException.class);
    }

    @Test
    void aDataVersionThatHasOverflowed_isNamed() throws Exception {
        byte[] file = fileWith(OPEN_ACL_UNSAFE, Integer.MIN_VALUE + 5);

        assertThat(preview(file, "/overflowed").warnings())
                .singleElement()
                .asString()
                .startsWith("the data version of /overflowed has overflowed");
        importTo(file, "/overflowed");
    }

    private static byte[] fileWith(List<ACL> acl, int version) throws Exception {
        Znode znode = new Znode(null, acl, new ZnodeKind(CreateMode.PERSISTENT, -1), 0, version, 0, Set.of());
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        new ExportFile("/a", Instant.EPOCH, Optional.empty(), true, Map.of(), Map.of("/a", znode))
                .write(file, ExportFile.Limits.USUAL);
        return file.toByteArray();
    }

    @Test
    void anImportChangesWhatDiffers_leavesTheRest_andOnlyIfItWasShown() throws Exception {
        byte[] file = exported.file();
        assertThat(preview(file, "/b/c").warnings()).singleElement().asString().contains("missing parents");
        importTo(file, "/b/c");
        client.setData("/b/c/empty", null, -1);
        client.setACL("/b/c/secret", OPEN_ACL_UNSAFE, -1);
        client.delete("/b/c/ttl", -1);
        create("/b/c/ttl", null);
        client.delete("/b/c/binary", -1);
        create("/b/c/other", null);

        ImportPlan shown = preview(file, "/b/c");
        assertThat(List.of(shown.created(), shown.changed(), shown.unchanged())).containsExactly(1, 3, 6);
        assertThat(shown.keptPaths()).containsExactly("/b/c/other");
        assertThat(shown.changes())
                .map(PathDifference::path)
                .containsExactly("/b/c/secret", "/b/c/ttl", "/b/c/empty", "/b/c/binary");
        client.setData("/b/c/empty", new byte[1], -1);
        assertThat(apply(file, shown).line().line()).startsWith("REFUSED /b/c or the file has changed");
        assertThat(client.exists("/b/c/binary", false)).isNull();

        importTo(file, "/b/c");
        assertThat(content("/b/c")).containsAllEntriesOf(source).containsKey("/other");
        assertThat(kind("/b/c/ttl")).isEqualTo(DAY);
    }

    @Test
    void anObstacleStopsAllOfAnImport() throws Exception {
        create("/c", null);
        create("/c/ttl", null);
        create("/c/ttl/mine", null);
        client.create("/c/empty", null, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        Map<String, Object> small = new TreeMap<>(Map.of("task", "import", "path", "/c", "requestBytes", 500_000));
        ImportPlan plan = run(small, exported.file()).result().as(ImportPlan.class);

        assertThat(String.join("\n", plan.obstacles()))
                .contains("cannot import /c/empty", "has /c/ttl/mine below it", "limits.requestBytes is 500000");
        small.put("fingerprint", plan.fingerprint());
        assertThat(run(small, exported.file()).line().kind()).isEqualTo(Kind.REFUSED);
        assertThat(client.getChildren("/c", false)).hasSize(2);
    }

    @Test
    void anAclOfASchemeThatTheEnsembleLacksIsAnObstacle() throws Exception {
        List<ACL> acl = List.of(new ACL(ZooDefs.Perms.ALL, new Id("other", "app")));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        new ExportFile(
                        "/f",
                        Instant.EPOCH,
                        Optional.empty(),
                        true,
                        Map.of(),
                        Map.of("/f", new Znode(null, acl, CONTAINER, 0, 0, 0, Set.of())))
                .write(file, ExportFile.Limits.USUAL);

        assertThat(preview(file.toByteArray(), "/f").obstacles())
                .singleElement()
                .asString()
                .contains("scheme 'other'");
    }

    @Test
    void theWholeTreeIsExportedWithoutZooKeepersOwnZnodes() throws Exception {
        create("/d", new byte[3]);
        byte[] file = export("/").file();

        assertThat(preview(file, "/"))
                .matches(plan ->
                        plan.changesNothing() && plan.keptPaths().stream().noneMatch("/zookeeper"::equals));
        assertThat(preview(file, "/copy").changes())
                .map(PathDifference::path)
                .contains("/copy", "/copy/d")
                .doesNotContain("/copy/zookeeper");
        assertThat(export("/nothing").line().line()).startsWith("REFUSED /nothing does not exist");
    }

    @Test
    void aFileOfVersion1StaysReadable() throws Exception {
        try (InputStream file = TransferIT.class.getResourceAsStream("/export-1.jsonl.gz")) {
            importTo(file.readAllBytes(), "/one");
        }

        assertThat(client.getData("/one", false, null)).isNull();
        assertThat(client.getData("/one/配置 1", false, null)).containsExactly(0, -1, 10);
        assertThat(client.getACL("/one/配置 1", null))
                .isEqualTo(client.getACL("/one/ttl", null))
                .map(acl -> acl.getId().getScheme())
                .containsExactly("digest");
        assertThat(List.of(kind("/one"), kind("/one/ttl"))).containsExactly(CONTAINER, DAY);
        assertThat(Integer.parseInt(lock("/one").substring("/one/n-".length()))).isGreaterThanOrEqualTo(1000);
    }

    @Test
    void aFileOfAnExportThatSawChangesIsImportedWithAWarning() throws Exception {
        ExportFile read = new ExportReader(ExportFile.Limits.USUAL).read(new ByteArrayInputStream(exported.file()));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        new ExportFile(read.root(), Instant.EPOCH, Optional.empty(), false, Map.of(), read.znodes())
                .write(file, ExportFile.Limits.USUAL);

        assertThat(preview(file.toByteArray(), "/e").warnings())
                .singleElement()
                .asString()
                .contains("never existed");
    }

    /** The writer keeps the first and the last znode equal, in one transaction. */
    @Test
    void aTreeThatChangesIsExportedAsItWasAtOneMoment_whichIsAfterEachAcknowledgedWrite() throws Exception {
        create("/busy", null);
        String last = "/busy" + "/x".repeat(20);
        for (int end = "/busy/x".length(); end <= last.length(); end += 2) {
            create(last.substring(0, end), null);
        }
        AtomicBoolean writing = new AtomicBoolean(true);
        NavigableMap<Long, byte[]> written = new ConcurrentSkipListMap<>();
        Thread writer = Thread.ofPlatform().start(() -> {
            try {
                for (int i = 0; writing.get(); i++) {
                    byte[] data = Integer.toString(i).getBytes(UTF_8);
                    OpResult result = client.multi(List.of(Op.setData("/busy", data, -1), Op.setData(last, data, -1)))
                            .getFirst();
                    written.put(((OpResult.SetDataResult) result).getStat().getMzxid(), data);
                }
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
        try {
            await().until(() -> !written.isEmpty());
            for (int round = 0; round < 4; round++) {
                long acknowledged = written.lastKey();
                Ended ended = export("/busy");

                Exported result = ended.result().as(Exported.class);
                ExportFile file =
                        new ExportReader(ExportFile.Limits.USUAL).read(new ByteArrayInputStream(ended.file()));
                long zxid = Long.decode(file.zxid().orElseThrow());
                await().until(() -> written.lastKey() > zxid);
                assertThat(List.of(result.zxid(), result.consistent())).isEqualTo(List.of(file.zxid(), true));
                assertThat(zxid).isGreaterThan(acknowledged);
                assertThat(file.znodes().get(last).data())
                        .isEqualTo(file.znodes().get("/busy").data())
                        .isEqualTo(written.floorEntry(zxid).getValue());
            }
        } finally {
            writing.set(false);
            writer.join();
        }
    }
}
