package io.arkeeper.systemtest.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.io.Directories;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An administrator deletes files of running members, whose memory is then the only copy. */
final class DeletedFilesST {

    @TempDir
    private Path root;

    @Test
    @Tag("long")
    void followersWithoutLogsElectALeader_althoughAProposalWasInFlight() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            String leader = ensemble.leader();
            List<String> followers =
                    ensemble.names().stream().filter(pod -> !pod.equals(leader)).toList();
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(leader))) {
                Children.create(client, "/app", 50);
                for (String pod : followers) {
                    assertThat(Children.at(ensemble.clientsOf(pod), "/app")).isEqualTo(50);
                }
                for (String pod : followers) {
                    ensemble.pods().pause(pod);
                    delete(ensemble.files(pod).logs(), "log.");
                }
                client.create("/in-flight", null, OPEN_ACL_UNSAFE, PERSISTENT, (_, _, _, _) -> {}, null);
                await().atMost(TestEnsemble.DEADLINE).until(() -> hasLogged(ensemble.files(leader), "/in-flight"));
                ensemble.pods().kill(leader, false);
                ensemble.awaitEnd(leader);
                followers.forEach(ensemble.pods()::resume);
            }

            ensemble.awaitLeader(followers);
            ensemble.awaitStart(followers);
            for (String pod : followers) {
                assertThat(Children.at(ensemble.clientsOf(pod), "/app")).isEqualTo(50);
            }

            followers.forEach(ensemble::stop);
            followers.forEach(ensemble.pods()::start);
            ensemble.awaitStart(followers);
            for (String pod : followers) {
                assertThat(Children.at(ensemble.clientsOf(pod), "/app")).isEqualTo(50);
            }
        }
    }

    @Test
    void anIdleMemberReplacesDeletedFiles_withoutHealingAndWithoutItsAllowance() throws Exception {
        String values = "healing: {enabled: false, repairsPerWeek: 1}\ntxnLog: {storage: 1Gi}";
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, values)) {
            String pod = ensemble.pod(0);
            Path data = ensemble.pods().data(pod);
            DatabaseFiles files = DatabaseFiles.in(data.resolve("data"), data.resolveSibling("txnlog-" + pod));
            Children.create(ensemble.clients(), "/before", 30);

            delete(files.logs(), "log.");
            awaitRepairs(ensemble, 1);
            Children.create(ensemble.clients(), "/between", 30);
            ensemble.pods().pause(pod);
            for (Path folder : List.of(files.logs(), files.snapshots())) {
                delete(folder, "");
                Files.delete(folder);
            }
            ensemble.pods().resume(pod);
            awaitRepairs(ensemble, 2);
            Children.create(ensemble.clients(), "/after", 30);

            assertThat(ensemble.healing(pod).suspect()).isFalse();
            assertThat(ensemble.healing(pod).damage()).isEmpty();
            ensemble.pods().kill(pod, false);
            ensemble.awaitEnd(pod);
            ensemble.pods().start(pod);
            ensemble.awaitStart(List.of(pod));
            for (String path : List.of("/before", "/between", "/after")) {
                assertThat(Children.at(ensemble.clients(), path)).isEqualTo(30);
            }
        }
    }

    @Test
    @Tag("long")
    void aMemberThatIsStoppedAtOnceWritesASnapshotFirst() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1)) {
            String pod = ensemble.pod(0);
            Children.create(ensemble.clients(), "/app", 30);

            delete(ensemble.files(pod).logs(), "log.");
            ensemble.stop(pod);

            ensemble.pods().start(pod);
            ensemble.awaitStart(List.of(pod));
            assertThat(Children.at(ensemble.clients(), "/app")).isEqualTo(30);
        }
    }

    @Test
    @Tag("long")
    void aMemberWhoseWritesFailKeepsItsTreeUntilItCanSaveIt() throws Exception {
        FailingDisk disk = FailingDisk.compiledIn(root.resolve("disk"));
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, disk.values())) {
            String pod = ensemble.pod(0);
            DatabaseFiles files = ensemble.files(pod);
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                Children.create(client, "/app", 30);
                disk.failWrites(files.snapshots());
                disk.failWrites(files.logs());
                delete(files.logs(), "log.");
                ensemble.awaitReason(pod, "stays until it can write a snapshot");
            }

            disk.restore();

            ensemble.pods()
                    .await(
                            "it starts again",
                            TestEnsemble.DEADLINE,
                            all -> all.getFirst().restarts() > 0);
            ensemble.leader();
            assertThat(Children.at(ensemble.clients(), "/app")).isEqualTo(30);
        }
    }

    @Test
    void followersThatFailTogetherDoNotCountOnEachOther() throws Exception {
        FailingDisk disk = FailingDisk.compiledIn(root.resolve("disk"));
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, disk.values())) {
            String leader = ensemble.leader();
            List<String> followers =
                    ensemble.names().stream().filter(pod -> !pod.equals(leader)).toList();
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(leader))) {
                Children.create(client, "/app", 30);
                for (String pod : followers) {
                    disk.failWrites(ensemble.files(pod).snapshots());
                    delete(ensemble.files(pod).snapshots(), "snapshot.");
                }
                for (String pod : followers) {
                    disk.failWrites(ensemble.files(pod).logs());
                }
                client.setData("/app", new byte[1], -1, (_, _, _, _) -> {}, null);
                followers.forEach(pod -> ensemble.awaitReason(pod, "stays until it can write a snapshot"));

                disk.restore();
            }

            ensemble.pods()
                    .await(
                            "the followers start again",
                            TestEnsemble.DEADLINE,
                            all -> all.stream()
                                    .filter(status -> followers.contains(status.pod()))
                                    .allMatch(status -> status.restarts() > 0));
            ensemble.awaitReady();
            assertThat(Children.at(ensemble.clients(), "/app")).isEqualTo(30);
        }
    }

    @Test
    @Tag("long")
    void aMemberSavesItsTreeAlthoughItsNextLogCouldNotBegin() throws Exception {
        FailingDisk disk = FailingDisk.compiledIn(root.resolve("disk"));
        try (TestEnsemble ensemble =
                TestEnsemble.started(root, 1, disk.values() + "\nextraConfig: {snapCount: 1000}")) {
            String pod = ensemble.pod(0);
            DatabaseFiles files = ensemble.files(pod);
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                Children.create(client, "/app", 30);
                disk.fill(files.snapshots());
                for (DatabaseFiles.Named log : files.listLogs()) { // there, the open log can still be written
                    Files.move(log.file(), root.resolve(log.file().getFileName()));
                }
                disk.fill(files.logs());
                for (int i = 0; i < 1500; i++) {
                    client.create("/n" + i, null, OPEN_ACL_UNSAFE, PERSISTENT, (_, _, _, _) -> {}, null);
                }
                ensemble.awaitReason(pod, "stays until it can write a snapshot");
            }

            disk.restore();

            ensemble.pods()
                    .await(
                            "it starts again",
                            TestEnsemble.DEADLINE,
                            all -> all.getFirst().restarts() > 0);
            ensemble.leader();
            assertThat(Children.at(ensemble.clients(), "/app")).isEqualTo(30);
        }
    }

    @Test
    @Tag("long")
    void aMemberStartsAgainAfterItsLogVolumeWasEmptied_andAfterItsNotesWereDeleted() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, "txnLog: {storage: 1Gi}")) {
            String pod = ensemble.pod(0);
            Path data = ensemble.pods().data(pod);
            Children.create(ensemble.clients(), "/app", 30);

            for (List<Path> deleted : List.of(
                    Directories.list(data.resolveSibling("txnlog-" + pod)),
                    List.of(data.resolve("member.json"), data.resolve("conf"), data.resolve("data/myid")))) {
                ensemble.pods().pause(pod);
                for (Path path : deleted) {
                    assertThat(path).exists();
                    Directories.delete(path);
                }
                ensemble.pods().resume(pod);
                ensemble.stop(pod);

                ensemble.pods().start(pod);
                ensemble.awaitStart(List.of(pod));
                assertThat(Children.at(ensemble.clients(), "/app")).isEqualTo(30);
            }
        }
    }

    @Test
    @Tag("long")
    void aMemberStartsAgainAfterItsMyidWasDeleted() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1)) {
            String pod = ensemble.pod(0);
            ensemble.stop(pod);

            Files.delete(ensemble.pods().data(pod).resolve("data/myid"));

            ensemble.pods().start(pod);
            ensemble.awaitStart(List.of(pod));
        }
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"", "txnLog: {storage: 1Gi}"})
    void aMemberKeepsItsDataAndItsEnsembleAfterItsVolumesWereEmptied(String values) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, values)) {
            String pod = ensemble.pod(0);
            Path data = ensemble.pods().data(pod);
            Children.create(ensemble.clients(), "/app", 30);
            String note = Files.readString(data.resolve("member.json"));

            ensemble.pods().pause(pod);
            for (Path volume : List.of(data, data.resolveSibling("txnlog-" + pod))) {
                for (Path entry : Directories.listIfPresent(volume)) {
                    Directories.delete(entry);
                }
            }
            ensemble.pods().resume(pod);
            ensemble.stop(pod);

            assertThat(data.resolve("member.json")).hasContent(note);
            assertThat(data.resolve("data/myid")).hasContent("1");
            assertThat(data.resolve("conf/zoo.cfg.dynamic.100000000")).content().startsWith("server.1=");
            ensemble.pods().start(pod);
            ensemble.awaitStart(List.of(pod));
            assertThat(Children.at(ensemble.clients(), "/app")).isEqualTo(30);
        }
    }

    @Test
    @Tag("long")
    void aMemberStartsAgainAfterItsLogsWereCompressed() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1)) {
            String pod = ensemble.pod(0);
            Children.create(ensemble.clients(), "/app", 30);

            ensemble.pods().pause(pod);
            for (DatabaseFiles.Named log : ensemble.files(pod).listLogs()) {
                try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(Path.of(log.file() + ".gz")))) {
                    Files.copy(log.file(), packed);
                }
                Files.delete(log.file());
            }
            ensemble.pods().resume(pod);
            ensemble.stop(pod);

            ensemble.pods().start(pod);
            ensemble.awaitStart(List.of(pod));
            assertThat(Children.at(ensemble.clients(), "/app")).isEqualTo(30);
        }
    }

    private static void awaitRepairs(TestEnsemble ensemble, int repairs) {
        await().atMost(TestEnsemble.DEADLINE)
                .until(() -> ensemble.sum("arkeeper_repairs_total{kind=\"files-missing\"}") == repairs);
    }

    private static boolean hasLogged(DatabaseFiles files, String path) throws IOException {
        try (InputStream log = Files.newInputStream(files.listLogs().getLast().file())) {
            return new String(log.readNBytes(1 << 20), ISO_8859_1).contains(path);
        }
    }

    private static void delete(Path folder, String prefix) throws IOException {
        for (Path file : Directories.list(folder)) {
            if (file.getFileName().toString().startsWith(prefix)) {
                Files.delete(file);
            }
        }
    }
}
