package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.arkeeper.core.adopt.OldReading;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.testing.GoldenJson;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The volumes of other charts, with files that ZooKeeper's own classes wrote. */
final class VolumeToolTest {

    private static final long ZXID = 0x100000001L;
    private static final String LAYOUTS = """
            old/data,      old/data,     Bitnami
            old/data,      old-log,      Bitnami with dataLogDir
            old/data/data, old/data/log, incubator/zookeeper 0.4
            old/data,      old/log,      incubator/zookeeper 1
            old,           old/log,      incubator/zookeeper 2
            old,           old,          Pravega
            old/zk/snap,    old/zk/txn,   any other
            """;

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource(textBlock = LAYOUTS)
    void aVolumeIsTakenOver_andGivenBackAsItWas(String data, String log) throws IOException {
        String volumes = server(data, log);
        write("old/conf/zoo.cfg.dynamic.100000000", "server.11=old-0:2888:3888");
        Map<String, Integer> before = files();

        assertThat(run("take-over", volumes)).containsEntry("zxid", ZXID).containsEntry("usable", true);

        assertLoads("old/data", log.equals("old-log") ? log : "old/log");
        assertThat(files()).doesNotContainKeys("old/data/myid", "old/conf/zoo.cfg.dynamic.100000000");

        for (String ofMember : List.of("old/member.json", "old/data/myid", "old/conf/zoo.cfg")) {
            write(ofMember, "1");
        }
        run("give-back", volumes);
        run("give-back", volumes);

        assertThat(files()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(textBlock = LAYOUTS)
    void aCopyLeavesTheOldVolumeAsItIs(String data, String log) throws IOException {
        String volumes = server(data, log);
        Map<String, Integer> before = files();

        assertThat(run("copy", volumes, root + "/new")).containsEntry("zxid", ZXID);

        assertLoads("new/data", "new/log");
        assertThat(files()).containsAllEntriesOf(before);
    }

    @Test
    void anInterruptedTakeoverContinues() throws IOException {
        String volumes = server("old/data/data", "old/data/log");
        write("old/data/version-2", "a file in the way, after the logs have moved");
        assertThatThrownBy(() -> run("take-over", volumes)).isInstanceOf(MemberFailure.class);
        Files.delete(root.resolve("old/data/version-2"));

        run("take-over", volumes);
        assertLoads("old/data", "old/log");
        run("give-back", volumes);
        assertLoads("old/data/data", "old/data/log");
    }

    @Test
    void aLogOfVersion34WithoutASnapshotGetsAnEmptyOne() throws IOException {
        String volumes = server("old/data/data", "old/data/log");
        Files.delete(root.resolve("old/data/data/version-2/snapshot.0"));

        assertThat(run("inspect", volumes)).containsEntry("usable", true).containsEntry("zxid", ZXID);
        run("take-over", volumes);

        assertLoads("old/data", "old/log");
    }

    @Test
    void inspectingTellsTheVolumesApart_andFindsDamage() throws IOException {
        String volumes = server("old/data", "old-log");
        write("old/data/version-2/snapshot.0", "damaged");

        assertThat(run("inspect", volumes))
                .containsAllEntriesOf(Map.of("snapshotVolume", 0, "logVolume", 1, "usable", false));
    }

    @Test
    void twoDatabasesAreRefused_butACopyInAnUnusualPlaceIsIgnored() throws IOException {
        String volumes = server("old", "old/log");
        write("old/saved/version-2/snapshot.0", "a copy");
        assertThat(run("inspect", volumes)).containsEntry("usable", true);

        write("old/data/version-2/snapshot.0", "left by version 1 of the chart");
        assertThat(run("inspect", volumes)).containsEntry("ambiguous", true).doesNotContainKey("usable");
        assertThatThrownBy(() -> run("take-over", volumes)).hasMessageContaining("both hold snapshot.*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"old/datalog", "old/a/b/c/d/e/log", "old-log/txn"})
    void aLogInAUsualPlaceIsNotTaken_whileAnotherFolderHasNewerTransactions(String newer) throws IOException {
        server("old/data", "old/data/log");
        log(newer, "/kept", "/later");
        String volumes = root + "/old," + Files.createDirectories(root.resolve("old-log"));
        Map<String, Integer> before = files();

        assertThat(run("inspect", volumes))
                .doesNotContainKey("usable")
                .extractingByKey("sentence", STRING)
                .contains(newer + "/version-2 holds transactions up to 0x100000002");
        assertThatThrownBy(() -> run("copy", volumes, root + "/new")).hasMessageContaining(newer);
        assertThat(files()).isEqualTo(before);
    }

    /** The last two are where a member has its own files. */
    @ParameterizedTest
    @ValueSource(strings = {"old/data/log", "old/log", "old/data"})
    void theFoldersThatTheServerNamedCount_andStaleFilesComeBackWithThem(String stale) throws IOException {
        String volumes = server("old/data", stale);
        server("old/snap", "old/unused");
        log("old/datalog", "/kept", "/later");
        Map<String, Integer> before = files();
        String snapshots = "snapshots=" + root + "/old/snap/version-2";
        String logs = "logs=" + root + "/old/datalog/version-2";

        assertThat(run("copy", volumes, root + "/new", snapshots, logs)).containsEntry("zxid", ZXID + 1);
        before.putAll(files());
        assertThat(run("take-over", volumes, snapshots, logs))
                .containsEntry("zxid", ZXID + 1)
                .containsEntry("znodes", 7L);
        assertThat(root.resolve("old/data/version-2")).isDirectoryNotContaining("glob:**/log.*");

        run("give-back", volumes);
        run("give-back", volumes);
        assertThat(files()).isEqualTo(before);
    }

    /** The log makes 6, 7 and 8 znodes. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            0x100000003, 8, true,  false, agrees with its server
            0x100000001, 6, true,  false, agrees with its server
            0x100000001, 2, false, false, has the zxid of its server
            0x100000003, 9, false, true,  DIFFERS from its server
            0x100000004, 8, false, true,  DIFFERS from its server
            0x200000000, 8, false, true,  DIFFERS from its server
            """)
    void theDataAreComparedWithWhatTheServerReported(
            long zxid, long znodes, boolean compared, boolean differs, String sentence) throws IOException {
        String volumes = server("old/data", "old/log");
        log("old/log", "/kept", "/second", "/third");

        assertThat(run("inspect", volumes, "had=" + new OldReading(zxid, zxid, znodes, "leader", 9).text()))
                .containsAllEntriesOf(Map.of("compared", compared, "differs", differs))
                .extractingByKey("sentence", STRING)
                .contains(sentence);
    }

    @Test
    void aSnapshotOfOtherDataFailsTheDigest_andNothingIsCalledSafeWithoutAComparison() throws Exception {
        String volumes = server("old/data", "old/log");
        log("old/log", true, "/kept");
        assertThat(run("inspect", volumes))
                .containsAllEntriesOf(Map.of("compared", false, "differs", false))
                .containsEntry(
                        "sentence", "It ends with zxid 0x100000001 and 6 znodes, and has the old leader's digest.");

        DataTree other = new DataTree();
        other.createNode("/foreign", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, 1, 1, 1);
        snapshot("old/data", other);

        assertThat(run("inspect", volumes)).containsEntry("differs", true);
    }

    @Test
    void itsReportsKeepTheirJson() throws IOException {
        String volumes = server("old/data", "old-log");
        String had = "had=" + new OldReading(ZXID, ZXID, 6, "leader", 9).text();
        Map<String, Object> full = run("inspect", volumes, had);
        write("old/data/version-2/snapshot.0", "damaged");
        Map<String, Object> unusable = run("inspect", volumes);

        GoldenJson.assertWritten("volume-tool", full, List.of(unusable, run("give-back", volumes), run("nothing")));
    }

    private static Map<String, Object> run(String... arguments) {
        return VolumeTool.run(List.of(arguments));
    }

    private String server(String data, String log) throws IOException {
        write(data + "/myid", "11\n");
        write(data + "/version-2/acceptedEpoch", "1");
        write(data + "/version-2/currentEpoch", "1");
        snapshot(data, new DataTree());
        log(log, "/kept");
        return root + "/old" + (log.equals("old-log") ? "," + root + "/old-log" : "");
    }

    private void snapshot(String data, DataTree tree) throws IOException {
        Path snapshot = root.resolve(data + "/version-2/snapshot.0");
        new FileSnap(snapshot.getParent().toFile()).serialize(tree, Map.of(), snapshot.toFile(), false);
    }

    private void log(String directory, String... created) throws IOException {
        log(directory, false, created);
    }

    private void log(String directory, boolean withDigests, String... created) throws IOException {
        Path logs = Files.createDirectories(root.resolve(directory + "/version-2"));
        DataTree leader = new DataTree();
        try (FileTxnLog writer = new FileTxnLog(logs.toFile())) {
            for (int i = 0; i < created.length; i++) {
                TxnHeader header = new TxnHeader(1, 1, ZXID + i, 1, ZooDefs.OpCode.create);
                CreateTxn create = new CreateTxn(created[i], new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, false, i + 1);
                Request request = new Request(1, 1, header.getType(), header, create, ZXID + i);
                leader.processTxn(header, create);
                if (withDigests) {
                    request.setTxnDigest(new TxnDigest(2, leader.getTreeDigest()));
                }
                writer.append(request);
            }
            writer.commit();
        }
        try (FileChannel padded = FileChannel.open(logs.resolve("log.100000001"), StandardOpenOption.WRITE)) {
            padded.truncate(4096);
        }
    }

    private void assertLoads(String data, String log) throws IOException {
        DataTree tree = new DataTree();
        FileTxnSnapLog database = new FileTxnSnapLog(
                root.resolve(log).toFile(), root.resolve(data).toFile());
        database.restore(tree, new HashMap<>(), (header, record, digest) -> {});
        database.close();
        assertThat(tree.getNode("/kept")).isNotNull();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    private Map<String, Integer> files() throws IOException {
        Map<String, Integer> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(root.relativize(file).toString(), Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        contents.keySet().removeIf(file -> file.endsWith("member.lock"));
        return contents;
    }
}
