package io.arkeeper.member.backup.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.PresentData;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.Replay;
import io.arkeeper.member.backup.store.FolderStore;
import io.arkeeper.member.client.ControlPort;
import io.arkeeper.member.client.SuperuserLogin;
import io.arkeeper.member.server.credentials.AuthSettings;
import io.arkeeper.member.storage.ReplayedTree;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestNames;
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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.cli.SetQuotaCommand;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real member with a backup, and {@code restore --path} into it by the program as the command starts it. The tests of a
 * class share the member, so each test has its own subtree.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PathRestoreFixture {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final long SEED = Long.getLong("seed", 1);
    static final int LIMIT = 1_048_575;
    private static final String MAX_BUFFER = "jute.maxbuffer";
    private static final String CLEANUP_PERIOD = "znode.container.checkIntervalMs";

    @TempDir
    static Path root;

    TestMember member;
    private Archiver archiver;
    ZooKeeper client;
    private Optional<String> maxBuffer;

    @BeforeAll
    void start() throws Exception {
        System.setProperty(CLEANUP_PERIOD, "3600000"); // an emptied container stays until a test deletes it
        TestNames.lead("127.0.77.1");
        Path users = new MountedSecret(root.resolve("users"))
                .put(Map.of("app", "correct horse 1"))
                .directory();
        member = TestMember.start(TestMember.withBackup(
                TestMember.withAuth(
                        TestMember.settings(root, 0, 1),
                        new AuthSettings(
                                Optional.of(users), Optional.empty(), false, Optional.empty(), Optional.empty())),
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
        System.clearProperty(CLEANUP_PERIOD);
        client.close();
        member.close();
        maxBuffer.ifPresentOrElse(
                value -> System.setProperty(MAX_BUFFER, value), () -> System.clearProperty(MAX_BUFFER));
    }

    private Optional<Instant> snapshotAt() {
        return archiver.state().flatMap(BackupReport::snapshotAt);
    }

    void snapshot() {
        Optional<Instant> before = snapshotAt();
        archiver.requestSnapshot();
        await().atMost(TIMEOUT).until(() -> !snapshotAt().equals(before));
    }

    void create(String... paths) throws Exception {
        for (String path : paths) {
            client.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    static Op creation(String path, CreateMode mode) {
        return Op.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    /** Takes numbers as a lock does, and returns the last. */
    int issue(String parent, int count) throws Exception {
        String last = "";
        for (int i = 0; i < count; i++) {
            last = client.create(parent + "/n-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            client.delete(last, -1);
        }
        return Integer.parseInt(last.substring(last.length() - 10));
    }

    /** A moment that is in the backup, at the end of a file. */
    long mark() throws Exception {
        long zxid = client.setData("/mark", null, -1).getMzxid();
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).until(() -> {
            archiver.refresh();
            return archiver.archivedZxid() >= zxid;
        });
        return zxid;
    }

    Map<String, Object> context() throws Exception {
        return JSON.std.mapFrom(
                member.control(HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.noBody()), "/backup/program")
                        .body());
    }

    String restore(String path, long moment) throws Exception {
        return restore(path, moment, Map.of(), () -> "");
    }

    /** Returns the program's lines. */
    String restore(String path, long moment, Map<String, Object> more, Callable<?> beforeTheAnswer) throws Exception {
        mark();
        Map<String, Object> request = new TreeMap<>(context());
        request.putAll(Map.of("task", "path", "path", path, "at", Zxid.text(moment), "user", "test", "pod", "zk-0"));
        request.putAll(more);
        InputStream answer = new ByteArrayInputStream(line(ProgramLine.Kind.OK, "")) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                try {
                    if (available() > 0) {
                        beforeTheAnswer.call();
                    }
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
                return super.read(bytes, offset, length);
            }
        };
        return run(request, answer, new CountDownLatch(1));
    }

    /** @param end after the answers, the program's input ends when this is counted down */
    static String run(Map<String, Object> request, InputStream answers, CountDownLatch end) throws Exception {
        InputStream silence = new InputStream() {
            @Override
            public int read() throws IOException {
                try {
                    end.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
                return -1;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return read();
            }
        };
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BackupProgram.run(
                new SequenceInputStream(Collections.enumeration(List.of(
                        new ByteArrayInputStream(line(ProgramLine.Kind.REQUEST, JSON.std.asString(request))),
                        answers,
                        silence))),
                out);
        end.countDown();
        return out.toString(UTF_8);
    }

    ZooKeeper superuser() throws Exception {
        Map<String, Object> context = context();
        ControlPort control = new ControlPort((String) context.get("control"));
        return new SuperuserLogin("test", "zk-0", (String) context.get("client"), control).open();
    }

    static byte[] line(ProgramLine.Kind kind, String text) {
        return new ProgramLine(kind, text).line().getBytes(UTF_8);
    }

    static Archive archive(String folder) {
        return new Archive(new FolderStore(root.resolve(folder)), new Keys(Optional.empty(), List.of()));
    }

    void setQuota(String path, int count) throws Exception {
        StatsTrack quota = new StatsTrack();
        quota.setCountHardLimit(count);
        SetQuotaCommand.createQuota(client, path, quota);
    }

    String copyOfBackup(String name) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("target"))) {
            for (Path file : files.filter(each -> !each.toString().endsWith(".unfinished"))
                    .toList()) {
                Files.copy(
                        file, root.resolve(name).resolve(root.resolve("target").relativize(file)));
            }
        }
        return "file://" + root.resolve(name);
    }

    Map<String, Object> present() throws Exception {
        String ensemble = archive("target").timelines().getLast().ensemble().value();
        return new PresentData(ensemble, mark(), Optional.empty(), -1, Optional.empty(), Duration.ZERO).toMap();
    }

    /** The present tree, by a replay of the backup. */
    ReplayedTree replayNow() throws Exception {
        mark();
        Archive archive = archive("target");
        return Replay.to(new Moment.Latest(), archive, archive.catalog(), _ -> {})
                .tree();
    }
}
