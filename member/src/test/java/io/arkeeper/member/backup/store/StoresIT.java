package io.arkeeper.member.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.arkeeper.core.backup.BackupTarget;
import io.arkeeper.member.config.S3Settings;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.S3Server;
import io.arkeeper.testing.SmallDisk;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder and real S3-compatible servers behave alike. */
final class StoresIT {
    private static final byte[] FIRST = {1, 2, 3};

    private final TestAuthority authority = new TestAuthority("Storage");

    @TempDir
    private Path root;

    @Test
    void aFolder() throws IOException {
        assertContract(new FolderStore(root));
    }

    @Test
    void aFolderThatIsFullOrNone_saysSo_andKeepsNoHalfFile() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(root.resolve("disk"), "1m")) {
            FolderStore store = new FolderStore(disk.root());
            store.create("a", buffer(FIRST));
            assertThatThrownBy(() -> store.create("b", buffer(new byte[2 << 20])))
                    .hasMessageEndingWith(
                            "(No space left on device); enlarge its volume, or lower backup.retentionDays");
            assertThatThrownBy(() -> store.create("a/b", buffer(FIRST)))
                    .hasMessageContaining("(Not a directory); check that its volume is mounted");
            assertThat(store.list("")).containsExactly("a");
        }
    }

    @Test
    void wholeBlocksAreWrittenDirectly() throws IOException {
        assumeThat(Files.getFileStore(root).type()).isIn("ext4", "xfs");

        assertThat(DirectWrite.beginning(Files.createFile(root.resolve("a")), buffer(new byte[(1 << 20) + 1])))
                .isEqualTo(1 << 20);
    }

    @Test
    void s3proxyWithTls() throws Exception {
        try (S3Server server = new S3Server("s3proxy", root, Optional.of(authority))) {
            assertS3(server);
        }
    }

    @Test
    void s3proxy() throws Exception {
        try (S3Server server = new S3Server("s3proxy", root)) {
            assertS3(server);
        }
    }

    @Test
    @Tag("long")
    void minioWithTls() throws Exception {
        try (S3Server server = new S3Server("minio", root, Optional.of(authority))) {
            assertS3(server);
        }
    }

    @Test
    @Tag("long")
    void minio_alsoWithSeveralPages() throws Exception {
        try (S3Server server = new S3Server("minio", root)) {
            assertS3(server);
            ObjectStore store = store(server.endpoint(), "backups", S3Server.SECRET_KEY);
            List<String> names =
                    IntStream.range(1000, 2005).mapToObj(Integer::toString).toList();
            for (String name : names) {
                store.create("many/" + name, buffer(FIRST));
            }
            assertThat(store.list("many/")).isEqualTo(names);
            assertThat(names(store.list("many/", "1001"))).isEqualTo(names.subList(2, names.size()));
        }
    }

    private void assertS3(S3Server server) throws IOException {
        assertContract(store(server.endpoint(), "backups", "\uFEFF" + S3Server.SECRET_KEY + "\r\n"));
        assertThatThrownBy(() -> store(server.endpoint(), "backups", "wrong").create("a", buffer(new byte[4 << 20])))
                .as("the server answers before it has the whole request")
                .hasMessageContaining("403 SignatureDoesNotMatch; correct the credentials");
        assertThatThrownBy(() -> store(server.endpoint(), "backups", "wrong").list(""))
                .hasMessageContaining("403 SignatureDoesNotMatch; correct the credentials");
        assertThatThrownBy(() ->
                        store(server.endpoint(), "missing", S3Server.SECRET_KEY).list(""))
                .hasMessageContaining("404 NoSuchBucket; create the bucket");
    }

    private ObjectStore store(URI endpoint, String bucket, String key) throws IOException {
        MountedSecret secret = new MountedSecret(Files.createTempDirectory(root, "secret"))
                .put(Map.of(
                        "AWS_ACCESS_KEY_ID",
                        S3Server.ACCESS_KEY,
                        "AWS_SECRET_ACCESS_KEY",
                        key,
                        "ca.crt",
                        authority.certificate()));
        return new S3Store(
                new BackupTarget.Bucket(bucket, "备份/a b+c&d=~%41/"),
                new S3Settings(endpoint, "us-east-1", true, secret.directory(), Optional.empty(), Optional.empty()),
                Duration.ofMinutes(1));
    }

    static List<String> names(Listing listing) throws IOException {
        List<String> names = new ArrayList<>();
        for (Optional<String> name = listing.next(); name.isPresent(); name = listing.next()) {
            names.add(name.get());
        }
        return names;
    }

    private static ByteBuffer buffer(byte[] content) {
        return DirectWrite.allocate(content.length).put(content).flip();
    }

    private static void assertContract(ObjectStore store) throws IOException {
        byte[] large = new byte[5_000_001];
        new Random(1).nextBytes(large);
        assertThat(store.list("v1/")).isEmpty();
        store.create("v1/b/large", buffer(large));
        store.create("v1/b/large", buffer(new byte[large.length]));
        store.create("v1/empty", buffer(new byte[0]));
        store.create("v1/a", buffer(FIRST));
        store.create("v1/a", buffer(new byte[] {4}));

        assertThat(store.list("v1/")).containsExactly("a", "b", "empty");
        assertThat(names(store.list("v1/", ""))).containsExactly("a", "b", "empty");
        assertThat(names(store.list("v1/", "a"))).containsExactly("b", "empty");
        assertThat(names(store.list("v1/", "b"))).as("after a folder").containsExactly("empty");
        assertThat(names(store.list("v1/", "e"))).as("after no name").containsExactly("empty");
        assertThat(names(store.list("v1/", "empty"))).isEmpty();
        assertThat(store.read("v1/a").orElseThrow()).as("not overwritten").isEqualTo(FIRST);
        assertThat(store.read("v1/b/large").orElseThrow()).isEqualTo(large);

        store.delete("v1/a");
        store.delete("v1/a");
        assertThat(store.read("v1/a")).isEmpty();
        assertThat(store.list("v1/")).containsExactly("b", "empty");
    }

    @Test
    void aNameThatDoesNotResolve() throws IOException {
        TestNames.lead("127.0.77.1");
        assertThatThrownBy(() ->
                        store(URI.create("http://s3.invalid"), "backups", "key").list(""))
                .hasMessageContaining("does not resolve");
    }
}
