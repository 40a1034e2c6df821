package io.arkeeper.member.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.core.disk.EphemeralLimit;
import io.arkeeper.member.storage.LogHoles.Hole;
import io.arkeeper.testing.SmallDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.txn.CreateSessionTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.MultiTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.Txn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Volumes as version 0.2.0 leaves them: {@code snapshot.0}, a log whose last write has failed, and no free byte. */
final class CompactionIT {

    @TempDir
    private Path root;

    private final DataTree expected = new DataTree();
    private final Random random = new Random(1);
    private final Map<String, String> environment = new HashMap<>();
    private SmallDisk disk;
    private DatabaseFiles files;
    private FileTxnSnapLog log;
    private long zxid = SampleDatabase.FIRST;

    @BeforeEach
    void mount() throws Exception {
        disk = SmallDisk.mount(root.resolve("disk"), "8m");
        log = open();
        files = new DatabaseFiles(log.getSnapDir().toPath(), log.getDataLogDir().toPath());
        log.save(expected, new ConcurrentHashMap<>(), false);
        append(new CreateSessionTxn(30_000));
        for (int i = 0; i < 5; i++) {
            append(create("/n" + i));
        }
    }

    @AfterEach
    void unmount() throws Exception {
        if (disk != null) {
            disk.close();
        }
    }

    private FileTxnSnapLog open() throws IOException {
        return new FileTxnSnapLog(
                disk.root().resolve("log").toFile(), disk.root().resolve("data").toFile());
    }

    private byte[] data() {
        byte[] data = new byte[100_000];
        random.nextBytes(data);
        return data;
    }

    private CreateTxn create(String path) {
        return new CreateTxn(path, data(), ZooDefs.Ids.OPEN_ACL_UNSAFE, false, -1);
    }

    private SetDataTxn rewrite(long number) {
        return new SetDataTxn("/n" + number % 3, data(), (int) number);
    }

    private MultiTxn multi(long number) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            rewrite(number).serialize(BinaryOutputArchive.getArchive(bytes), "txn");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return new MultiTxn(List.of(new Txn(OpCode.setData, bytes.toByteArray())));
    }

    private void append(Record txn) throws IOException {
        int type = switch (txn) {
            case CreateSessionTxn _ -> OpCode.createSession;
            case CreateTxn _ -> OpCode.create;
            case MultiTxn _ -> OpCode.multi;
            default -> OpCode.setData;
        };
        TxnHeader header = new TxnHeader(7, 1, zxid, 1_000, type);
        log.append(new Request(7, 1, type, header, txn, zxid++));
        log.commit();
        expected.processTxn(header, txn);
    }

    private void fillWith(LongFunction<Record> txn) throws IOException {
        assertThatThrownBy(() -> {
                    while (true) {
                        append(txn.apply(zxid & 0xffff));
                    }
                })
                .hasMessageContaining("No space left");
        assertThat(Files.getFileStore(disk.root()).getUsableSpace()).isZero();
    }

    /** What the program printed last; empty if it succeeded. */
    private String compact() throws Exception {
        ProcessBuilder program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Compaction.class.getName(),
                        files.snapshots().toString(),
                        files.logs().toString())
                .redirectErrorStream(true);
        program.environment().putAll(environment);
        Process process = program.start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor() == 0 ? "" : printed;
    }

    private void allDataAreThere() throws IOException {
        DataTree tree = new DataTree();
        Map<Long, Integer> sessions = new HashMap<>();
        assertThat(open().restore(tree, sessions, (_, _, _) -> {})).isEqualTo(expected.lastProcessedZxid);
        assertThat(tree.getTreeDigest()).isEqualTo(expected.getTreeDigest());
        assertThat(tree.getNode("/n4").getData())
                .isEqualTo(expected.getNode("/n4").getData());
        assertThat(sessions).containsEntry(7L, 30_000);
    }

    private void oneSnapshotHasAllData() throws IOException {
        assertThat(files.logs()).isEmptyDirectory();
        assertThat(files.snapshots().toFile().list()).hasSize(1);
        allDataAreThere();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rewritesAreReplacedWithOneSnapshot(boolean inMulti) throws Exception {
        fillWith(inMulti ? this::multi : this::rewrite);

        assertThat(compact()).isEmpty();

        oneSnapshotHasAllData();
    }

    @Test
    void theLimitOfAnEmptyDirCountsInsteadOfItsDisk() throws Exception {
        for (int i = 0; i < 20; i++) {
            append(rewrite(i));
        }
        environment.put("ARKEEPER_DATA", disk.root().toString());

        environment.put(EphemeralLimit.OF_VOLUME, "1000000");
        assertThat(compact()).contains("there is no room for a snapshot");

        environment.put(EphemeralLimit.OF_VOLUME, "2600000");
        assertThat(compact()).isEmpty();
        oneSnapshotHasAllData();
    }

    @Test
    void aLogWithASuffixIsReplacedToo() throws Exception {
        fillWith(this::rewrite);
        Files.move(files.logs().resolve("log.100000001"), files.logs().resolve("log.100000001.fixed"));

        assertThat(compact()).isEmpty();

        oneSnapshotHasAllData();
    }

    @Test
    void twoLogsWithTheSameZxidStayAsTheyAre() throws Exception {
        try (var in = Files.newInputStream(files.logs().resolve("log.100000001"))) {
            Files.write(
                    files.logs().resolve("log.100000001.bak"), in.readNBytes(600_000)); // without most of its padding
        }
        fillWith(this::rewrite);

        assertThat(compact()).contains("log.100000001.bak");

        Files.delete(files.logs().resolve("log.100000001.bak"));
        allDataAreThere();
    }

    @Test
    void aCrashBetweenAHoleAndItsChecksumLosesNothing() throws Exception {
        fillWith(this::rewrite);
        LogHoles holes = new LogHoles(files);
        List<Hole> possible = holes.find(expected);
        holes.make(possible.get(0));
        holes.make(possible.get(1));
        allDataAreThere();
        try (RandomAccessFile file =
                new RandomAccessFile(files.listLogs().getFirst().file().toFile(), "rw")) {
            file.seek(possible.get(1).record());
            file.writeLong(1);
        }
        Files.write(files.snapshots().resolve("compacted.tmp"), data());
        assertThat(Compaction.isUnfinished(files)).isTrue();

        assertThat(compact()).isEmpty();

        oneSnapshotHasAllData();
    }

    @Test
    void dataThatDoNotFitStayAsTheyAre() throws Exception {
        fillWith(number -> number % 4 == 0 ? rewrite(number) : create("/leak" + number));

        assertThat(compact()).contains("there is no room for a snapshot of");

        assertThat(Compaction.isUnfinished(files)).isFalse();
        allDataAreThere();
    }
}
