package io.arkeeper.systemtest.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.LocalShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of the data on the volumes of a local ensemble, with the command as users type it. */
@Tag("long")
final class VolumesST {

    @TempDir
    private Path root;

    private LocalShell shell;

    @AfterEach
    void close() throws IOException {
        shell.close();
    }

    /** Each new voter is a reconfiguration, at which ZooKeeper reads and writes zoo.cfg. */
    @Test
    void anEnsembleRunsAndGrowsInAFolderWithAnyName() throws Exception {
        shell = new LocalShell(Files.createDirectory(root.resolve("Größe 数据 a\\users\\t #=😀")));
        String up = "arkeeper up -d --timeout 90 --set heap=128M,tls.enabled=true,servers=";
        shell.run(up + 1);
        shell.run("arkeeper zk -- create /kept 数据; arkeeper down");

        shell.run(up + 3);

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(shell.run("arkeeper status || true")).contains("3 of 3 voters serve"));
        assertThat(shell.run("arkeeper zk -- get /kept")).endsWith("数据\n");
        assertThat(shell.run("cat arkeeper/myzk/logs/*")).doesNotContain("Malformed");
    }

    @Test
    void dataThatAreInNoBackupOutliveTwoRestores_andComeBackFromTheirCopy() throws Exception {
        shell = new LocalShell(root);
        String up = "arkeeper up -d --timeout 300 --set heap=128M,servers=1,txnLog.storage=1Gi";
        shell.run(up + ",backup.target=file://$PWD/backup");
        shell.run("arkeeper zk -- create /cfg v1; arkeeper backup now; arkeeper down");
        shell.run(up + "; arkeeper zk -- create /orders keepme");

        shell.run("for _ in 1 2; do arkeeper restore --from backup --accept-loss; done");

        assertThat(shell.run("find arkeeper/myzk/volumes -name 'log.*' | xargs grep -l keepme"))
                .contains("/set-aside-1/log/");
        assertThat(shell.run("arkeeper member copies"))
                .containsPattern("myzk-zookeeper-0 +set-aside-1 .*\nmyzk-zookeeper-0 +set-aside ");
        assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper member export 0 set-aside-2 copy"))
                .contains("set-aside-1, set-aside");
        assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper member export 0 set-aside-1 backup"))
                .contains("is not empty");
        shell.run("arkeeper member export 0 set-aside-1 copy");
        assertThat(shell.run("arkeeper restore --from copy --path /orders")).contains("digests match");
        assertThat(shell.run("arkeeper zk -- get /orders")).endsWith("keepme\n");
    }

    @Test
    void volumesOfPlainZooKeeperGetOneIdentity_whichANewLeaderKeeps() throws Exception {
        shell = new LocalShell(root);
        String up = "arkeeper up -d --timeout 300 --set heap=128M";
        String plain = "arkeeper down; rm arkeeper/myzk/volumes/*/member.json; ";
        shell.run(up + "; " + plain + up);

        Optional<String> identity = shell.leader().flatMap(MemberReport::ensemble);
        assertThat(identity).isPresent();
        awaitIdentity(identity);

        // as if the first leader had been lost before any member recorded the identity
        shell.run(plain + up);
        awaitIdentity(identity);
    }

    @Test
    void aScaleUpKeepsWhatAVolumeOfPlainZooKeeperHeld() throws Exception {
        shell = new LocalShell(root);
        String up = "arkeeper up -d --timeout 300 --set heap=128M,servers=";
        shell.run(up + "3; arkeeper zk -- create /earlier keepme; arkeeper down");
        shell.run("cd arkeeper/myzk/volumes; rm -r *-0 *-2 *-1/member.json *-1/conf");
        shell.run(up + "1; arkeeper down");

        shell.run(up + 3);

        assertThat(shell.run("find arkeeper/myzk/volumes -name 'log.*' | xargs grep -l keepme"))
                .contains("zookeeper-1/set-aside/log/");
        assertThat(shell.run("arkeeper zk -- ls /")).endsWith("[zookeeper]\n");
    }

    private void awaitIdentity(Optional<String> identity) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(shell.members())
                        .map(MemberReport::ensemble)
                        .isEqualTo(List.of(identity, identity, identity)));
    }
}
