package io.arkeeper.member.backup.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.LogPiece;
import io.arkeeper.core.backup.TimelineId;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.LaterHistory;
import io.arkeeper.member.backup.archive.TimelineFiles;
import io.arkeeper.member.storage.ByteSink;
import io.arkeeper.member.storage.ReplayedTree;
import io.arkeeper.member.storage.SequenceNumbers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

/** Sequence counters after {@code restore --path}: no number is issued twice. */
final class PathCountersIT extends PathRestoreFixture {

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
        try (ZooKeeper superuser = superuser()) {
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

    /** For an ordinary client, the leader counts as plain ZooKeeper does for the superuser. */
    @Test
    void withAPlainLeader_aCounterAdvancesOneByOne_orIsReportedAsBehind() throws Exception {
        create("/near", "/far");
        ReplayedTree tree = replayNow();
        PathChange far = new PathChange(PathChange.Kind.SEQUENCE, "/far", 5_000_000);

        assertThat(new PathWriter(PathRequests.to(client, tree::znode, LIMIT), client, () -> false)
                        .write(List.of(new PathChange(PathChange.Kind.SEQUENCE, "/near", 450), far), "/"))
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
}
