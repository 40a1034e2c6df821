package io.arkeeper.systemtest.kube.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.ManualPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/backup.md and docs/data.md for a cluster, with MinIO behind TLS in a pod. */
@Tag("cluster")
final class BackupPageIT {
    private static final ManualPage PAGE = ManualPage.of("backup.md");
    private static final int LARGE_ZNODES = 24; // several full files, which pass through the API server
    private static final String LOCKED_DOWN = """
            tls: {enabled: true}
            networkPolicy: {enabled: true, egress: true}
            """;

    private final Cluster cluster = Cluster.require();

    @TempDir
    private Path directory;

    private Instant moment = Instant.now();

    @Test
    void withS3() throws Exception {
        try (Namespace first = cluster.namespace("backup");
                Namespace second = cluster.namespace("backup-new")) {
            first.install("myzk", Namespace.SMALL, LOCKED_DOWN);
            String values = PAGE.text()
                    .split("```yaml\n")[1]
                    .split("```")[0]
                    .replace("s3.example.com", MinioPod.start(first, first.image("myzk"), directory));
            Files.writeString(directory.resolve("backup.yaml"), values);
            follow("Back up to S3", first);
            run("arkeeper zk -n zk -- create /solr then", first);
            assertThat(follow("Check the backup", first)).contains("digests match", "Backup in s3://backups/zk/");
            moment = Instant.now();

            for (String restore : List.of("Restore one path", "Restore all data")) {
                run("arkeeper zk -n zk -- set /solr later", first);
                follow(restore, first);
                assertThat(run("arkeeper zk -n zk -- get /solr", first)).contains("then");
            }
            assertThat(run("arkeeper backup now -n zk; arkeeper doctor -n zk", first))
                    .contains("last verification")
                    .doesNotContain("backup fails");

            second.install("myzk", Namespace.SMALL, "servers: 1");
            Files.writeString(directory.resolve("backup.yaml"), values.replace("backups/zk", "backups/new"));
            follow("Back up to S3", second);
            follow("Restore into a new ensemble", second);
            assertThat(run("arkeeper backup now -n zk; arkeeper zk -n zk -- get /solr", second))
                    .contains("then");
        }
    }

    @Test
    void withFolders() throws Exception {
        writeALocalBackup();
        try (Namespace namespace = cluster.namespace("backup-folder")) {
            namespace.install("myzk", Namespace.SMALL, "servers: 1"); // so that any storage class has a claim for it
            follow("Restore from a folder", namespace);
            assertThat(run("arkeeper zk -n zk -- stat /large" + LARGE_ZNODES, namespace))
                    .contains("dataLength = 1000000");

            cluster.apply(namespace.name(), """
                    apiVersion: v1
                    kind: PersistentVolumeClaim
                    metadata: {name: zk-backup}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                    """);
            follow("Back up to a volume", namespace);
            assertThat(run("arkeeper backup now -n zk; arkeeper backup verify -n zk", namespace))
                    .contains("file:///backup is verified");
        }
    }

    /** The file has several parts, which pass through the API server in both directions. */
    @Test
    void aSubtreeMovesBetweenNamespaces() throws Exception {
        byte[] random = new byte[600_000];
        new Random(1).nextBytes(random);
        try (LocalShell shell = new LocalShell(directory)) {
            shell.up("--set servers=1");
            try (ZooKeeper client = shell.connect()) {
                for (String path : List.of("/solr", "/solr/a", "/solr/b", "/solr/c", "/solr/配置")) {
                    client.create(path, random, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                }
            }
            shell.run("arkeeper export /solr --file local.gz");
        }
        try (Namespace first = cluster.namespace("export");
                Namespace second = cluster.namespace("import")) {
            first.install("myzk", Namespace.SMALL, LOCKED_DOWN);
            second.install("myzk", Namespace.SMALL, "servers: 1");
            run("arkeeper import -n zk - --yes <local.gz", first);

            for (String command :
                    ManualPage.of("data.md").section("## Export and import").commands()) {
                run(command.replace("-n staging", "-n " + second.name()), first);
            }

            assertThat(run("arkeeper import -n zk local.gz --dry-run", second))
                    .contains("0 to create, 0 to change, 5 unchanged");
        }
    }

    private void writeALocalBackup() throws Exception {
        Files.writeString(directory.resolve("backup.key"), "k".repeat(32));
        try (LocalShell shell = new LocalShell(directory)) {
            shell.up("--set servers=1 --backup-key backup.key");
            byte[] data = new byte[1_000_000];
            new Random(1).nextBytes(data);
            try (ZooKeeper client = shell.connect()) {
                for (int i = 1; i <= LARGE_ZNODES; i++) {
                    client.create("/large" + i, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                }
            }
            shell.run("arkeeper backup now");
        }
    }

    private String follow(String heading, Namespace namespace) {
        return PAGE.section("## " + heading).commands().stream()
                .map(command -> run(command.replace("10 minutes ago", moment.toString()), namespace))
                .collect(Collectors.joining());
    }

    private String run(String command, Namespace namespace) {
        return new ManualShell(directory, namespace).run(command);
    }
}
