package io.arkeeper.systemtest.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.adopt.OldEnsemble;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.MajorityRestart;
import io.arkeeper.systemtest.harness.MetricsPage;
import io.arkeeper.testing.JsonFields;
import io.arkeeper.testing.ManualPage;
import io.arkeeper.testing.S3Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.ChildData;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backup and restore of a local ensemble, with the command as users type it. */
final class BackupST {
    @TempDir
    private Path root;

    private LocalShell shell;

    @BeforeEach
    void open() {
        shell = new LocalShell(root);
    }

    @AfterEach
    void close() throws IOException {
        shell.close();
    }

    private static ConditionFactory eventually() {
        return await().atMost(LocalShell.TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptions();
    }

    /** Returns its zxid. */
    private String create(String name) throws Exception {
        try (ZooKeeper client = shell.connect()) {
            Stat stat = new Stat();
            client.create("/" + name, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, stat);
            return Zxid.text(stat.getCzxid());
        }
    }

    private void assertEachMemberHas(String... names) {
        for (PodStatus pod : shell.instance().pods()) {
            eventually().untilAsserted(() -> {
                try (ZooKeeper client = CheckedWrites.connect(pod.address() + ":2181")) {
                    assertThat(client.getChildren("/", false))
                            .as(pod.pod())
                            .filteredOn(name -> !name.equals("zookeeper"))
                            .containsExactlyInAnyOrder(names);
                }
            });
        }
    }

    private void awaitBackup(Predicate<BackupReport> expected) {
        eventually()
                .until(
                        () -> shell.leader().flatMap(MemberReport::backup),
                        backup -> backup.filter(expected).isPresent());
    }

    private void awaitArchived(String zxid) {
        awaitBackup(backup ->
                backup.hasArchived(Long.decode(zxid)) && backup.snapshotAt().isPresent());
    }

    @Test
    void clientsNoticeARestore_andSeeNothingStale() throws Exception {
        shell.up("");
        awaitArchived(create("kept"));
        String servers = shell.instance().connectString();
        List<Watcher.Event.KeeperState> stockStates = new CopyOnWriteArrayList<>();
        List<ConnectionState> curatorStates = new CopyOnWriteArrayList<>();
        try (ZooKeeper stock = new ZooKeeper(servers, 40_000, _ -> {});
                CuratorFramework curator = CuratorFrameworkFactory.newClient(servers, new RetryForever(100));
                CuratorCache cache = CuratorCache.build(curator, "/kept")) {
            curator.getConnectionStateListenable().addListener((_, state) -> curatorStates.add(state));
            curator.start();
            cache.start();
            stock.create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            long moment =
                    curator.setData().forPath("/kept", "then".getBytes(UTF_8)).getMzxid();
            stock.setData("/kept", "later".getBytes(UTF_8), -1);
            create("kept/later");
            // Members stop one after another, so the session may return to one that still has the old data.
            List<String> readAgain = new CopyOnWriteArrayList<>();
            AsyncCallback.DataCallback note =
                    (_, _, _, data, _) -> readAgain.add(data == null ? "" : new String(data, UTF_8));
            Watcher watcher = event -> {
                stockStates.add(event.getState());
                stock.getData("/kept", false, note, null);
            };
            stock.getData("/kept", watcher, null);
            eventually().until(() -> cache.size() == 2);

            shell.run("arkeeper restore --at " + Zxid.text(moment));

            eventually().untilAsserted(() -> {
                assertThat(stockStates).contains(Watcher.Event.KeeperState.Expired);
                assertThat(curatorStates).containsSubsequence(ConnectionState.LOST, ConnectionState.RECONNECTED);
                assertThat(cache.stream()).extracting(ChildData::getPath).containsExactly("/kept");
                assertThat(cache.get("/kept").orElseThrow().getData())
                        .asString(UTF_8)
                        .isEqualTo("then");
            });
            assertThat(readAgain).as("what the old session has read").doesNotContain("then");
            assertEachMemberHas("kept");
            String next = create("kept/next");
            assertThat(Zxid.epoch(Long.decode(next))).isGreaterThan(Zxid.epoch(moment) + 1000);
            eventually().until(() -> cache.get("/kept/next").isPresent());
            awaitArchived(next);
        }
        new MajorityRestart(shell.instanceDirectory()).assertFollowersServeWithoutTheLeader();
    }

    @Test
    @Tag("long")
    void aFolderIsListedAndVerifiedWithoutAnEnsemble() throws Exception {
        Files.writeString(root.resolve("key"), "k".repeat(32));
        shell.up("--backup-key key --set servers=1");
        shell.run("arkeeper backup now");
        awaitArchived(create("kept"));
        shell.run("arkeeper down");
        String verify = "arkeeper backup verify --from backup --key-file key";

        assertThat(shell.run(ExitCode.NOT_RUNNING, "arkeeper backup list")).contains("--from PATH");
        assertThat(shell.run("arkeeper backup list never-started --from backup"))
                .containsPattern("(?m)^1 .* nothing$");
        assertThat(shell.run(verify))
                .containsPattern("[1-9]\\d* digests? match")
                .contains("is verified");

        assertThat(shell.run("cp -r backup copy; rm copy/v1/*/znodes/*/1; arkeeper backup list --from copy"))
                .contains("lacks files: znodes of the snapshot");

        shell.run("truncate -s 50 backup/v1/*/znodes/*/1");
        assertThat(shell.run(ExitCode.NOT_VERIFIED, verify)).contains("the backup is damaged");
    }

    @Test
    @Tag("long")
    void whatAStalledBackupLacksIsNeitherRestoredNorGivenUpSilently() throws Exception {
        shell.up("--set servers=1");
        shell.run("arkeeper backup now; cp -r backup old-copy");
        awaitArchived(create("saved"));
        Instant idle = Instant.now();
        assertThat(shell.run("arkeeper restore --dry-run --at " + idle)).contains("can be restored");
        assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper restore --from old-copy --at " + idle))
                .contains("the last that it has is");

        // Root can write to any folder, but not through a dangling link. The next term's folder has this name.
        MemberReport leader = shell.leader().orElseThrow();
        shell.run("cd backup/v1/0*/log; ln -s missing %016x"
                .formatted(Long.decode(leader.zxid().orElseThrow())));
        LocalShell.kill(leader);
        awaitBackup(backup -> backup.problem().isPresent());
        create("unsaved");
        Instant stalled = Instant.now();

        assertThat(shell.run(ExitCode.NOT_VERIFIED, "arkeeper backup verify")).contains("the backup is behind");
        for (String path : List.of("", " --path /")) {
            assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper restore --accept-loss --at " + stalled + path))
                    .contains("does not have the moment", "the last that it has is");
            assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper restore --yes" + path))
                    .containsPattern(": \\d+ transactions of this ensemble .* are in no backup")
                    .contains("--accept-loss", path.isEmpty() ? "would give them up" : "the only copy of /unsaved");
        }
        assertEachMemberHas("saved", "unsaved");

        assertThat(shell.run("arkeeper restore --accept-loss")).contains("LOST: ");
        assertEachMemberHas("saved");
        awaitArchived(create("later"));
        assertThat(shell.run("arkeeper backup list")).containsPattern("(?m)^1 .* gap\n2 .* nothing$");
        assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper restore --at " + stalled))
                .contains("does not have the moment");
    }

    @Test
    @Tag("long")
    void anEphemeralVolumeSurvivesTheRestartOfARestore() throws Exception {
        shell.up("--set servers=1,ephemeral=true");
        shell.run("arkeeper backup now");
        String moment = create("kept");
        create("later");

        shell.run("arkeeper restore --timeout 60 --at " + moment);

        assertEachMemberHas("kept");
    }

    @Test
    @Tag("long")
    void thePagesFirstSteps() throws Exception {
        ManualPage page = ManualPage.of("backup.md");
        assertThat(shell.run(
                        String.join("\n", page.section("## Try it").commands()).replace("./arkeeper", "arkeeper")))
                .contains("  create /solr\n", "Made 1 change.")
                .endsWith("hello\n");
        assertThat(shell.run(
                        String.join("\n", page.section("## Check the backup").commands())
                                .replace(" -n zk", "")))
                .contains("digests match", "passed its verification")
                .containsPattern("newest transaction \\d+ \\w+ ago");
        String leader = shell.instance()
                .pods()
                .get(shell.leader().orElseThrow().id() - 1)
                .address();
        eventually()
                .untilAsserted(
                        () -> assertThat(MetricsPage.of(leader).sum("arkeeper_backup_verification_timestamp_seconds"))
                                .isCloseTo((double) Instant.now().getEpochSecond(), within(3600.0)));
        assertThat(JsonFields.of(JSON.std.mapFrom(shell.run("arkeeper backup list -o json"))))
                .isEqualTo(JsonFields.documented("backup list"));
    }

    @Test
    @Tag("long")
    void anInterruptedRestoreContinues_andCanBeUndone() throws Exception {
        shell.up("--set observers=1,txnLog.storage=1Gi");
        awaitArchived(create("a"));
        String moment = create("b");
        create("c");
        Instant before = Instant.now();
        shell.run("arkeeper restore --dry-run --at " + moment);
        assertThat(shell.run(ExitCode.BAD_INPUT, "ANSWER=n arkeeper restore --at " + moment))
                .contains("not confirmed");
        assertThat(shell.run("find . -path '*/restore/*'")).isEmpty();
        assertEachMemberHas("a", "b", "c");

        List<MemberReport> members = shell.members();
        Process command = shell.begin("arkeeper restore --at " + moment);
        assertThat(command.inputReader()
                        .lines()
                        .filter(line -> line.contains("has begun"))
                        .findFirst())
                .isPresent();
        command.descendants().forEach(ProcessHandle::destroyForcibly);
        members.forEach(LocalShell::kill);
        eventually()
                .until(() -> shell.members().stream()
                        .anyMatch(member ->
                                !member.ensemble().equals(members.getFirst().ensemble())
                                        && member.disk().holdsData()));
        shell.members().forEach(LocalShell::kill);
        assertEachMemberHas("a", "b");

        shell.run("arkeeper restore --at " + before);
        assertEachMemberHas("a", "b", "c");
        shell.run("arkeeper backup now; arkeeper backup verify --all");
    }

    @Test
    @Tag("long")
    void aMemberThatMissedTheRestore_getsTheRestoredData() throws Exception {
        shell.up("");
        awaitArchived(create("a"));
        String moment = create("b");
        awaitArchived(create("c"));
        long missing = shell.members().stream()
                .filter(member -> member.role() == ServerRole.FOLLOWER)
                .findFirst()
                .flatMap(MemberReport::pid)
                .orElseThrow();
        shell.run("kill -STOP %d; trap 'kill -CONT %d || true' EXIT; arkeeper restore --at %s"
                .formatted(missing, missing, moment));
        assertEachMemberHas("a", "b");
    }

    @Test
    @Tag("long")
    void theBackupContinuesAfterARecovery_andRestoresWithoutAQuorum() throws Exception {
        shell.up("");
        awaitArchived(create("a"));
        shell.run("arkeeper down; cp -a arkeeper/myzk/volumes/datadir-myzk-zookeeper-0 .");
        shell.up("");
        String lost = create("lost");
        awaitArchived(lost);
        Instant beforeTheLoss = Instant.now();
        awaitArchived(create("last"));

        keepOnlyTheCopiedVolume();
        shell.run("arkeeper recover");
        assertEachMemberHas("a");
        assertThat(shell.run("arkeeper backup now; arkeeper backup verify --all; arkeeper backup list"))
                .containsPattern("(?m)^1 .* gap\n2 .* nothing$");

        keepOnlyTheCopiedVolume();
        shell.run("arkeeper restore --at " + beforeTheLoss);
        new MajorityRestart(shell.instanceDirectory()).assertFollowersServeWithoutTheLeader();
        assertEachMemberHas("a", "lost");
    }

    private void keepOnlyTheCopiedVolume() throws IOException {
        shell.run("arkeeper down; rm -r arkeeper/myzk/volumes/datadir-*; cp -a datadir-* arkeeper/myzk/volumes");
        shell.run(ExitCode.TOO_LATE, "arkeeper up -d --timeout 1 --set heap=128M,backup.target=file://$PWD/backup");
        eventually()
                .until(() -> shell.members().stream()
                                .filter(member -> member.disk().content().isPresent())
                                .count()
                        == 3);
    }

    @Test
    @Tag("long")
    void s3CatchesUpAfterAnOutageAndALostLeader_andFillsNewEnsembles() throws Exception {
        try (S3Server server = new S3Server("s3proxy", root.resolve("s3"))) {
            Files.writeString(
                    root.resolve("credentials"),
                    "[default]\r\naws_access_key_id = %s\r\nexport AWS_SECRET_ACCESS_KEY='%s'\r\n"
                            .formatted(S3Server.ACCESS_KEY, S3Server.SECRET_KEY),
                    StandardCharsets.UTF_16);
            Files.writeString(root.resolve("key"), "k".repeat(32));
            String s3 =
                    "--s3-credentials credentials --backup-key key --set backup.target=s3://backups/zk,backup.s3.endpoint="
                            + server.endpoint();
            shell.up(s3);
            awaitArchived(create("a"));

            server.close();
            create("b");
            assertThat(shell.run(ExitCode.BACKUP_FAILED, "arkeeper backup now")).contains("cannot be reached");
            assertThat(shell.run("arkeeper status")).contains("The backup fails: " + server.endpoint());
            LocalShell.kill(shell.leader().orElseThrow());
            assertEachMemberHas("a", "b");
            String last = create("c");
            server.start();
            awaitArchived(last);
            assertThat(shell.run("arkeeper backup list")).contains("nothing").doesNotContain("gap");

            shell.close();
            shell.up(s3 + ",servers=1");
            assertThat(shell.run(ExitCode.BACKUP_FAILED, "arkeeper backup now"))
                    .contains("holds the backup of ensemble");
            assertThat(shell.run("arkeeper restore")).contains("takes it over");
            awaitArchived(create("d"));
        }

        shell.close();
        shell.up("--set servers=1,backup.target=");
        shell.run("cp -r s3/data/backups/zk 'USB stick'");
        assertThat(shell.run(ExitCode.BACKUP_FAILED, "arkeeper restore --from 'USB stick'"))
                .contains("--key-file");
        shell.run("arkeeper restore --from 'USB stick/v1/' --key-file key");
        assertEachMemberHas("a", "b", "c", "d");
        shell.run("truncate -s 50 USB*/v1/*/znodes/*/1");
        assertThat(shell.run(ExitCode.NOT_VERIFIED, "arkeeper restore --from 'USB stick' --key-file key"))
                .contains("the backup is damaged");
    }

    @Test
    @Tag("long")
    void anAdoptedEnsembleIsBackedUpFromItsSwitch() throws Exception {
        try (OldEnsemble old = new OldEnsemble(root, "3.4.14", List.of(1, 2, 3))) {
            old.start(old.ids());
            try (ZooKeeper client = CheckedWrites.connect(old.clients(1))) {
                client.create("/old", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            String adopt = "arkeeper adopt --local --servers " + old.servers();
            shell.run(adopt + " --follow-only --set backup.target=file://$PWD/backup");
            assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper restore")).contains("finish `adopt` first");
            old.kill(old.ids());
            shell.run(adopt);
        }
        assertThat(shell.run("arkeeper backup now; arkeeper backup verify")).contains("digests match");
        String moment = create("new");
        create("later");
        shell.run("arkeeper restore --at " + moment);
        assertEachMemberHas("old", "new");
    }
}
