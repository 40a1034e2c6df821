package io.arkeeper.member.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.Replay;
import io.arkeeper.member.backup.store.FolderStore;
import io.arkeeper.member.storage.ReplayedTree;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real member whose S3 server is behind a proxy that limits the size of requests. */
final class SmallFilesIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path root;

    private final Random random = new Random(1);
    private final Map<String, byte[]> written = new TreeMap<>();
    private volatile int limit = 1 << 20; // nginx's default
    private FolderStore bucket;
    private HttpServer server;
    private TestMember member;
    private Archiver archiver;
    private ZooKeeper client;

    @BeforeEach
    void start() throws Exception {
        TestNames.lead("127.0.77.1");
        bucket = new FolderStore(root.resolve("bucket"));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/backups/", this::serve);
        server.start();
        MountedSecret secret = new MountedSecret(Files.createDirectory(root.resolve("secret")))
                .put(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key"));
        member = TestMember.start(TestMember.withBackup(
                TestMember.settings(root, 0, 1),
                Map.of(
                        "ARKEEPER_BACKUP_TARGET",
                        "s3://backups",
                        "ARKEEPER_BACKUP_S3_ENDPOINT",
                        "http://127.0.0.1:" + server.getAddress().getPort(),
                        "ARKEEPER_BACKUP_S3_SECRET",
                        secret.directory().toString())));
        member.awaitReady(TIMEOUT);
        archiver = member.member().archiver().orElseThrow();
        await().atMost(TIMEOUT).until(() -> snapshotAt().isPresent());
        client = new ZooKeeper(member.clients(), 10_000, _ -> {});
    }

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        member.close();
        server.stop(0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String name = exchange.getRequestURI().getPath().substring("/backups/".length());
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (body.length > limit) {
                exchange.sendResponseHeaders(413, -1);
                return;
            }
            byte[] answer = {};
            switch (exchange.getRequestMethod()) {
                case "PUT" -> bucket.create(name, ByteBuffer.wrap(body));
                case "DELETE" -> bucket.delete(name);
                default ->
                    answer = name.isEmpty()
                            ? page(exchange.getRequestURI().getQuery().replaceFirst(".*prefix=([^&]*).*", "$1"))
                            : bucket.read(name).orElseThrow();
            }
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(answer);
        }
    }

    private byte[] page(String folder) throws IOException {
        return bucket.list(folder).stream()
                .map(name -> "<Key>" + folder + name + "</Key>")
                .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
                .getBytes(UTF_8);
    }

    private Optional<Instant> snapshotAt() {
        return archiver.state().flatMap(BackupReport::snapshotAt);
    }

    /** Returns the zxid. */
    private long write(int bytes) throws Exception {
        byte[] data = new byte[bytes];
        random.nextBytes(data);
        Stat stat = new Stat();
        written.put(
                client.create("/n", data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL, stat), data);
        return stat.getCzxid();
    }

    private void awaitArchived(long zxid) {
        await().atMost(TIMEOUT).until(() -> archiver.archivedZxid() >= zxid);
    }

    private void assertRestorable() throws IOException {
        Archive archive = new Archive(bucket, new Keys(Optional.empty(), List.of()));
        ReplayedTree tree = Replay.to(
                        new Moment.Latest(),
                        archive,
                        archive.catalog(),
                        said -> assertThat(said).startsWith("replaying"))
                .tree();
        assertThat(written.keySet())
                .allMatch(path -> Arrays.equals(tree.znode(path).orElseThrow().data(), written.get(path)));
    }

    @Test
    void logAndSnapshotGoInSmallerFiles_andOnlyATransactionThatIsTooLargeAloneWaits() throws Exception {
        long last = 0;
        for (int kilobytes : List.of(20, 30, 1040, 100, 100, 900, 10, 1040, 300)) {
            last = write(kilobytes * 1000);
        }
        awaitArchived(last);
        assertRestorable();

        limit = 100_000;
        Optional<Instant> before = snapshotAt();
        archiver.requestSnapshot();
        await().atMost(TIMEOUT).until(() -> !snapshotAt().equals(before));
        assertRestorable();

        long small = write(10);
        long large = write(200_000);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(archiver.state().flatMap(BackupReport::problem))
                        .get()
                        .asString()
                        .contains("HTTP 413", "client_max_body_size"));
        assertThat(archiver.archivedZxid()).isEqualTo(small);

        limit = Integer.MAX_VALUE;
        awaitArchived(large);
        assertRestorable();
    }
}
