package io.arkeeper.systemtest.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.testing.JsonFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code export} and {@code import} between local ensembles without a backup, with the commands as users type them. */
@Tag("long")
final class TransferST {
    private static final String UP = "arkeeper up -d --timeout 300 --set heap=128M,servers=1 ";

    @TempDir
    private Path root;

    @Test
    void aSubtreeMovesAsOneFile_andRefusalsChangeNothing() throws Exception {
        byte[] data = new byte[1_040_000]; // three of them need several parts of a transfer
        new Random(1).nextBytes(data);
        try (LocalShell shell = new LocalShell(root)) {
            shell.run(UP);
            try (ZooKeeper client = shell.connect()) {
                client.addAuthInfo("digest", "owner:password".getBytes(UTF_8));
                client.create("/app", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                client.create("/app/live", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                client.create("/large", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                for (int i = 0; i < 3; i++) {
                    client.create("/app/" + i, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                    client.setData("/app/" + i, data, -1);
                }
                for (int i = 0; i < 35; i++) {
                    client.create(
                            "/large/" + i, new byte[1_000_000], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                }
                assertThat(shell.run("arkeeper export /app"))
                        .contains("4 znodes of /app to myzk-app.jsonl.gz", "1 ephemeral node");
            }
            assertThat(Files.getPosixFilePermissions(root.resolve("myzk-app.jsonl.gz")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper export /app")).contains("overwrites nothing");
            assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper export myzk /none"))
                    .contains("does not exist");
            assertThat(root).isDirectoryNotContaining("glob:**{none,partial}*");
            assertThat(JsonFields.of(JSON.std.mapFrom(shell.run("arkeeper export /large --file - -o json >large.gz"))))
                    .isEqualTo(JsonFields.documented("export"));

            shell.run("arkeeper down --delete-data --yes");
            shell.run(UP + "--set extraConfig.enforceQuota=true,applications.small.path=/small"
                    + ",applications.small.quota.znodes=2,applications.small.quota.bytes=100000");
            String importing = "arkeeper import myzk-app.jsonl.gz ";
            shell.run(ExitCode.NOT_VERIFIED, "head -c 3000000 myzk-app.jsonl.gz >cut; arkeeper import cut");
            assertThat(shell.run(ExitCode.BAD_INPUT, "truncate -s 129M cut; arkeeper import cut"))
                    .contains("larger than");
            assertThat(shell.run(ExitCode.BAD_INPUT, "ANSWER=n " + importing)).contains("4 to create", "not confirmed");
            assertThat(shell.run(ExitCode.BAD_INPUT, importing + "--to /small -y"))
                    .contains("quota.znodes", "quota.bytes");
            assertThat(JsonFields.of(JSON.std.mapFrom(shell.run(importing + "--dry-run -o json"))))
                    .isEqualTo(JsonFields.documented("import"));
            try (ZooKeeper client = shell.connect()) {
                client.addAuthInfo("digest", "owner:password".getBytes(UTF_8));
                assertThat(client.getChildren("/", false)).containsOnly("zookeeper", "small");

                shell.run("arkeeper zk -- create /app; arkeeper zk -- setquota -N 2 /app");
                assertThat(shell.run(ExitCode.BAD_INPUT, importing)).contains("the hard quota of /app");
                assertThat(client.getChildren("/app", false)).isEmpty();
                shell.run("arkeeper zk -- create /app/0");
                assertThat(shell.run("arkeeper export /app --file half.gz")).contains("quotas on or below /app");
                shell.run("arkeeper zk -- delquota /app");
                assertThat(shell.run(importing)).contains("2 to create, 2 to change, 0 unchanged", "Imported");
                assertThat(client.getData("/app/2", false, null)).isEqualTo(data);
                assertThat(shell.run(importing)).contains("There is no difference.");

                assertThat(shell.run("ANSWER=$(zcat half.gz); arkeeper import - --to /piped --yes"))
                        .contains("2 to create", "Imported");

                shell.run("arkeeper import large.gz");
                assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper import large.gz --to /twice"))
                        .contains("share of the heap");
                assertThat(client.exists("/twice", false)).isNull();
            }
        }
    }
}
