package io.arkeeper.systemtest.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.local.release.ReleaseReader;
import io.arkeeper.core.database.DatabaseState;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.disk.SmallVolumes;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.BadArgumentsException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One client writes far more than the volumes hold. Mounting small volumes needs root. */
@Tag("long")
final class VolumeLimitST {

    private static final int VOLUME = 48 << 20;
    private static final int ZNODE = 500_000;

    @TempDir
    private Path root;

    private final SmallVolumes volumes = new SmallVolumes(Integer.toString(VOLUME));
    private final Random random = new Random(1);
    private TestEnsemble ensemble;
    private CheckedWrites writes;

    /** The default ticks, because a rewrite at full speed takes all processors of a small machine. */
    private void start(String values, String size) throws IOException {
        ensemble = TestEnsemble.of(root.resolve("pods"), TestRelease.WITH_DEFAULT_TICKS.with(values));
        for (String pod : ensemble.names()) {
            try {
                volumes.mount(ensemble.pods().data(pod));
            } catch (IOException e) {
                Assumptions.abort(e.getMessage());
            }
        }
        resize(ensemble.names(), size);
        ensemble.pods().start();
        ensemble.awaitReady();
    }

    private void resize(List<String> pods, String size) throws IOException {
        for (String pod : pods) {
            SmallVolumes.resize(ensemble.pods().data(pod), size);
        }
    }

    @AfterEach
    void stop() throws Exception {
        if (writes != null) {
            writes.close();
        }
        ensemble.close();
        volumes.close();
    }

    private byte[] incompressible() {
        byte[] data = new byte[ZNODE];
        random.nextBytes(data);
        return data;
    }

    private static String create(ZooKeeper client, String path, byte[] data) throws Exception {
        return client.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    }

    private static void rewrite(ZooKeeper client, String path, byte[] data, long bytes) throws Exception {
        for (long written = 0; written < bytes; written += data.length) {
            client.setData(path, data, -1);
        }
    }

    private void rewriteBesideANormalClient(int timesTheVolume) throws Exception {
        writes = CheckedWrites.to(ensemble);
        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            rewrite(client, create(client, "/large", new byte[0]), incompressible(), (long) timesTheVolume * VOLUME);
        }
        writes.awaitMore(20);
        writes.stopAndCheck(ensemble);
    }

    private MemberReport leader() {
        return ensemble.ask(ensemble.leader()).orElseThrow();
    }

    private void nothingHasFailedSince(MemberReport before) {
        assertThat(leader().epoch()).isEqualTo(before.epoch());
        assertThat(ensemble.restarts().values()).containsOnly(0);
    }

    private void noVolumeIsDamaged() throws IOException {
        ensemble.stopAll();
        for (String pod : ensemble.names()) {
            DatabaseState state = ensemble.check(pod);
            assertThat(state.firstDamage()).as(pod).isEmpty();
            assertThat(state.starts()).as(pod).isTrue();
        }
    }

    @Test
    void rewritesDoNotFillTheVolumes_whateverThePurgeAndZooKeeperAreSetTo() throws Exception {
        start("{purgeHours: 0, snapRetain: 50, extraConfig: {snapSizeLimitInKb: 9000000, preAllocSize: 65536}}", "48m");
        MemberReport before = leader();

        rewriteBesideANormalClient(5);

        nothingHasFailedSince(before);
        noVolumeIsDamaged();
    }

    @Test
    void ephemeralMembersStayWithinStorage_althoughTheirDiskIsLarger() throws Exception {
        ensemble = TestEnsemble.of(
                root.resolve("pods"), TestRelease.WITH_DEFAULT_TICKS.with("{ephemeral: true, storage: 48Mi}"));
        ensemble.pods().start();
        ensemble.awaitReady();
        MemberReport before = leader();
        List<File> folders = ensemble.names().stream()
                .map(pod -> new File(ensemble.ask(pod).orElseThrow().disk().path()))
                .toList();

        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            String path = create(client, "/large", new byte[0]);
            for (int round = 0; round < 40; round++) {
                rewrite(client, path, incompressible(), VOLUME / 20);
                folders.forEach(folder -> assertThat(bytesIn(folder)).isBetween(1L, (long) VOLUME));
            }
            assertThatThrownBy(() -> {
                        for (int i = 0; i < VOLUME / ZNODE / 2; i++) {
                            create(client, "/more", incompressible());
                        }
                    })
                    .isInstanceOf(BadArgumentsException.class);
        }

        nothingHasFailedSince(before);
    }

    private static long bytesIn(File entry) {
        File[] children = entry.listFiles();
        return children == null
                ? entry.length()
                : Stream.of(children).mapToLong(VolumeLimitST::bytesIn).sum();
    }

    @Test
    void rewritesDoNotFillTheVolumesWhileTheBackupIsDown_andTheLeaderReportsTheGap() throws Exception {
        Path target = root.resolve("backup");
        start("backup: {target: 'file://%s', existingClaim: %s}".formatted(target, ReleaseReader.THIS_MACHINE), "48m");
        MemberReport before = leader();
        await().atMost(TestEnsemble.DEADLINE).until(() -> backup().snapshotAt().isPresent());
        assertThat(backup().incidents()).isEmpty();
        Files.move(target, root.resolve("away"));
        Files.createFile(target);

        rewriteBesideANormalClient(3);

        assertThat(backup().warnings()).anyMatch(warning -> warning.contains("has a gap after"));
        Files.delete(target);
        Files.move(root.resolve("away"), target);
        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            rewrite(client, create(client, "/again", new byte[0]), incompressible(), 3L * VOLUME);
            long last = client.setData(create(client, "/last", null), null, -1).getMzxid();
            await().atMost(TestEnsemble.DEADLINE).until(() -> backup().hasArchived(last));
        }
        nothingHasFailedSince(before);
    }

    private BackupReport backup() {
        return leader().backup().orElseThrow();
    }

    private static void leak(ZooKeeper client, byte[] data) {
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 1000; i++) {
                        create(client, "/leak", data);
                    }
                })
                .isInstanceOf(BadArgumentsException.class);
    }

    private static List<String> leaked(ZooKeeper client) throws Exception {
        return client.getChildren("/", false).stream()
                .filter(name -> name.startsWith("leak"))
                .map(name -> "/" + name)
                .toList();
    }

    @Test
    void aLeakIsRefused_untilZnodesAreDeletedOrAllVolumesAreEnlarged() throws Exception {
        start("heap: 256M", "48m");
        MemberReport before = leader();
        byte[] data = incompressible();
        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            leak(client, data);
            List<String> leaked = leaked(client);
            assertThat(leaked.size() * ZNODE).isBetween(VOLUME * 3 / 10, VOLUME * 4 / 10);
            rewrite(client, leaked.getFirst(), data, 2L * VOLUME);

            for (String path : leaked.subList(0, 10)) {
                client.delete(path, -1);
            }
            leak(client, data);
            assertThat(leaked(client).size()).isGreaterThan(leaked.size() - 3);

            resize(List.of(ensemble.leader()), "64m");
            rewrite(client, leaked.getLast(), data, VOLUME);
            leak(client, data);
            assertThat(leaked(client).size()).isLessThan(leaked.size() + 2);

            resize(ensemble.names(), "64m");
            await().atMost(TestEnsemble.DEADLINE)
                    .ignoreException(BadArgumentsException.class)
                    .until(() -> create(client, "/leak", data) != null
                            && leaked(client).size() > leaked.size() + 5);
        }
        nothingHasFailedSince(before);
        noVolumeIsDamaged();
    }

    /**
     * ZooKeeper closes a log only when it commits a batch of writes, and a deleted file that is open keeps its space. No
     * snapshot replaces the log of writes that are not applied yet.
     */
    @ParameterizedTest
    @CsvSource({"4, 48m", "96, 48m", "96, 8g"})
    void rewritesThatDoNotWaitForAnswersNeitherFillTheVolumesNorStopGrowth(int mebibytesInFlight, String leadersVolume)
            throws Exception {
        start("heap: 2G", "48m");
        MemberReport before = leader();
        byte[] data = new byte[100_000];
        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients());
                ZooKeeper writer = TestEnsemble.connect(ensemble.clients())) {
            String rewritten = create(client, "/large", data);
            leak(client, incompressible());
            for (String path : leaked(client).subList(0, 4)) {
                client.delete(path, -1);
            }
            resize(List.of(ensemble.leader()), leadersVolume);

            BlockingQueue<Integer> codes = new LinkedBlockingQueue<>();
            int sent = 0;
            while (codes.size() < 20L * VOLUME / data.length) {
                for (; sent - codes.size() < (mebibytesInFlight << 20) / data.length; sent++) {
                    writer.setData(rewritten, data, -1, (code, _, _, _) -> codes.add(code), null);
                }
                client.delete(create(client, "/small", data), -1);
            }
            assertThat(codes).containsOnly(0);
        }
        nothingHasFailedSince(before);
        noVolumeIsDamaged();
    }

    /** A flood that waited in the leader's queue would keep each read of the leader's other clients behind all its writes. */
    @Test
    void aFloodThatWaitsForTheVolumeDoesNotHoldUpAReaderAtTheLeader() throws Exception {
        SlowFsync fsync = SlowFsync.compiledIn(root);
        start("heap: 2G\n" + fsync.values(), "48m");
        byte[] data = new byte[100_000];
        int flood = 1000;
        try (ZooKeeper reader = TestEnsemble.connect(ensemble.clientsOf(ensemble.leader()));
                ZooKeeper writer = TestEnsemble.connect(ensemble.clientsOf(ensemble.leader()))) {
            String path = create(reader, "/large", data);
            for (String pod : ensemble.names()) {
                fsync.delay(pod, Duration.ofMillis(50));
            }

            for (int i = 0; i < flood; i++) {
                writer.setData(path, data, -1, (_, _, _, _) -> {}, null);
            }

            for (int before = 0; before < flood; ) {
                int seen = reader.exists(path, false).getVersion();
                assertThat(seen - before).as("writes between two reads").isLessThan(flood / 4);
                before = seen;
            }
        }
    }

    @Test
    void aLeakIsRefusedOnVolumesThatOtherFilesHaveFilledTo91Percent() throws Exception {
        start("{}", "48m");
        MemberReport before = leader();
        for (String pod : ensemble.names()) {
            Path volume = ensemble.pods().data(pod);
            long other = Files.getFileStore(volume).getUsableSpace() - VOLUME * 9L / 100;
            Files.write(volume.resolve("other"), new byte[Math.toIntExact(other)]); // between two checks of the member
        }
        await().atMost(TestEnsemble.DEADLINE)
                .until(() -> ensemble.statuses().stream()
                        .allMatch(status -> status.reason().contains("is almost full")));

        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            byte[] data = new byte[10_000];
            leak(client, data);
            rewrite(client, leaked(client).getFirst(), data, VOLUME / 8);
        }

        nothingHasFailedSince(before);
    }

    @Test
    void dataThatFitOnlyCompressedAreTaken() throws Exception {
        start("{heap: 256M, extraConfig: {snapshot.compression.method: gz}}", "48m");
        MemberReport before = leader();
        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            for (int i = 0; i < VOLUME / ZNODE; i++) {
                await("a snapshot shows how little the last znodes take")
                        .atMost(TestEnsemble.DEADLINE)
                        .pollDelay(Duration.ZERO)
                        .ignoreException(BadArgumentsException.class)
                        .until(() -> create(client, "/zeros", new byte[ZNODE]) != null);
            }
        }
        nothingHasFailedSince(before);
    }

    /** Version 0.2.0 takes no snapshot before 2 GB of log. Large volumes have the same effect here. */
    @Test
    void volumesThatTheLogHasFilledComeBack_withoutAProposalThatOnlyOneMemberHas() throws Exception {
        start("{}", "8g");
        byte[] data = incompressible();
        String kept;
        String large;
        Stat last;
        try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            kept = create(client, "/kept", data);
            large = create(client, "/large", new byte[0]);
            rewrite(client, large, incompressible(), VOLUME * 9L / 10);
            last = client.setData(large, data, -1);
        }
        String ahead = ensemble.leader();
        String zxid = leader().zxid().orElseThrow();
        await().until(() -> ensemble.names().stream()
                .allMatch(pod -> ensemble.ask(pod).flatMap(MemberReport::zxid).equals(Optional.of(zxid))));
        ensemble.stopAll();
        propose(ahead, new SetDataTxn(large, new byte[1], last.getVersion() + 1));
        resize(ensemble.names(), "48m");
        for (String pod : ensemble.names()) {
            SmallVolumes.fill(ensemble.pods().data(pod), 0);
        }

        List<String> others =
                ensemble.names().stream().filter(pod -> !pod.equals(ahead)).toList();
        others.forEach(ensemble.pods()::start);
        ensemble.awaitLeader(others);
        ensemble.pods().start(ahead);
        ensemble.awaitReady();
        ensemble.stop(ahead);
        ensemble.pods().start(ahead);
        ensemble.awaitReady();

        for (String pod : ensemble.names()) {
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(pod))) {
                Stat found = new Stat();
                assertThat(client.getData(large, false, found).length).as(pod).isEqualTo(ZNODE);
                assertThat(found).isEqualTo(last);
                assertThat(client.getData(large, false, null)).isEqualTo(data);
                assertThat(client.getData(kept, false, null)).isEqualTo(data);
            }
        }
        noVolumeIsDamaged();
    }

    private void propose(String pod, SetDataTxn txn) throws IOException {
        long zxid = ensemble.check(pod).restorable() + 1;
        TxnHeader header = new TxnHeader(1, 1, zxid, 0, ZooDefs.OpCode.setData);
        try (FileTxnLog log = new FileTxnLog(
                ensemble.pods().data(pod).resolve("log/version-2").toFile())) {
            log.append(new Request(1, 1, ZooDefs.OpCode.setData, header, txn, zxid));
            log.commit();
        }
    }
}
