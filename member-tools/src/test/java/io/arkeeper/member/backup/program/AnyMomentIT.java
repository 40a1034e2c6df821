package io.arkeeper.member.backup.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.history.Position;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Catalog;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.Replay;
import io.arkeeper.member.backup.archive.TimelineFiles;
import io.arkeeper.member.backup.store.FolderStore;
import io.arkeeper.member.storage.ByteSink;
import io.arkeeper.member.storage.TreeExport;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.TxnLogEntry;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** For a random history of a real member and any moment of it, the restored tree is the one that a client saw then. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AnyMomentIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long SEED = Long.getLong("seed", 1);
    private static final String APP = "/app";

    private record Seen(Position at, Map<String, SeenZnode> tree) {}

    @TempDir
    private static Path root;

    private final List<Seen> history = new ArrayList<>();
    private TestMember member;
    private Archive archive;
    private Catalog catalog;

    @BeforeAll
    void writeAHistory() throws Exception {
        TestNames.lead("127.0.77.1");
        member = TestMember.start(TestMember.withBackup(TestMember.settings(root, 0, 1), root.resolve("target")));
        member.awaitReady(TIMEOUT);
        Archiver archiver = member.member().archiver().orElseThrow();
        await().atMost(TIMEOUT)
                .until(() -> archiver.state().flatMap(BackupReport::snapshotAt).isPresent());
        member.create(APP, "");
        Random random = new Random(SEED);
        for (int sessions = 0; sessions < 6; sessions++) {
            try (ZooKeeper session = connect()) {
                for (int moment = 0; moment < 10; moment++) {
                    history.add(changeAndLook(new RandomClient(session, random)));
                }
            }
            archiver.requestSnapshot();
        }
        await().atMost(TIMEOUT)
                .until(() -> archiver.archivedZxid() >= history.getLast().at().zxid());
        archive = new Archive(new FolderStore(root.resolve("target")), new Keys(Optional.empty(), List.of()));
        catalog = archive.catalog();
        assertThat(history).anyMatch(seen -> seen.tree().size() > 8);
    }

    @AfterAll
    void stop() {
        member.close();
    }

    private ZooKeeper connect() throws IOException {
        return new ZooKeeper(member.clients(), 10_000, _ -> {});
    }

    private static Seen changeAndLook(RandomClient client) throws Exception {
        for (int left = client.random().nextInt(40); left > 0; left--) {
            client.change();
        }
        Stat mark = client.session().setData(APP, null, -1);
        await().pollInterval(Duration.ofMillis(1)).until(() -> System.currentTimeMillis() > mark.getMtime());
        return new Seen(
                new Position(mark.getMzxid(), Instant.ofEpochMilli(mark.getMtime())),
                SeenZnode.below(APP, client.session()));
    }

    private Replay replay(Moment moment) throws IOException {
        return Replay.to(moment, archive, catalog, said -> assertThat(said).startsWith("replaying"));
    }

    /** As a server loads it. */
    private static Map<String, SeenZnode> restored(Replay replay) throws Exception {
        Path directory = Files.createTempDirectory(root, "restored");
        replay.tree().save(directory, 9, List.of());
        DataTree tree = new DataTree();
        Map<Long, Integer> sessions = new TreeMap<>();
        new FileSnap(directory.toFile()).deserialize(tree, sessions);
        assertThat(sessions).isEmpty();
        return SeenZnode.below(APP, tree);
    }

    @Test
    void byZxidAndByTime() throws Exception {
        for (Seen seen : history) {
            for (Moment moment : List.of(
                    new Moment.AtZxid(seen.at().zxid()),
                    new Moment.AtTime(seen.at().time()))) {
                assertThat(restored(replay(moment)))
                        .as("seed %d, %s", SEED, moment)
                        .isEqualTo(seen.tree());
            }
        }
    }

    @Test
    void fromSnapshotsWithManyWritesBetweenTwoZnodes() throws Exception {
        TimelineFiles files = archive.files(catalog.timelines().getFirst().id());
        List<TxnLogEntry> log = new ArrayList<>();
        try (var read = new FileTxnLog(root.resolve("zk-0/log/version-2").toFile()).read(0)) {
            do {
                log.add(new TxnLogEntry(read.getTxn(), read.getHeader(), read.getDigest()));
            } while (read.getHeader().getZxid() < history.getLast().at().zxid() && read.next());
        }
        Random random = new Random(SEED);
        for (int start = 20; start < log.size(); start += random.nextInt(1, 10)) {
            ArchivedSnapshot snapshot = fuzzySnapshot(log, start, random, files);
            Seen next = history.stream()
                    .filter(seen -> seen.at().zxid() >= snapshot.end().zxid())
                    .findFirst()
                    .orElseThrow();
            assertThat(restored(Replay.of(
                            archive,
                            files.log(snapshot, next.at().zxid()),
                            snapshot,
                            next.at().zxid())))
                    .as("seed %d, %s", SEED, snapshot)
                    .isEqualTo(next.tree());
        }
    }

    private ArchivedSnapshot fuzzySnapshot(List<TxnLogEntry> log, int before, Random random, TimelineFiles files)
            throws IOException {
        DataTree tree = new DataTree();
        Iterator<TxnLogEntry> left = log.iterator();
        apply(left, before, tree);
        long start = tree.lastProcessedZxid;
        for (ArchivedSnapshot real : files.snapshots()) {
            if (real.start() == start) {
                return fuzzySnapshot(log, before - 1, random, files);
            }
        }
        TreeExport export = new TreeExport(tree);
        ByteSink content = new ByteSink();
        while (export.hasMore()) {
            apply(left, random.nextInt(30), tree);
            export.writeZnodes(content, content.size() + 1);
        }
        files.addZnodes(start, 0, content);
        content.reset();
        export.writeAcls(content);
        ArchivedSnapshot snapshot = new ArchivedSnapshot(start, new Position(tree.lastProcessedZxid, Instant.now()), 1);
        files.add(snapshot, content);
        return snapshot;
    }

    private static void apply(Iterator<TxnLogEntry> left, int most, DataTree tree) {
        for (int i = 0; i < most && left.hasNext(); i++) {
            TxnLogEntry entry = left.next();
            tree.processTxn(entry.getHeader(), entry.getTxn());
        }
    }
}
