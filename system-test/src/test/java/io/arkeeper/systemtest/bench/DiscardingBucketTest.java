package io.arkeeper.systemtest.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.backup.BackupTarget;
import io.arkeeper.member.backup.store.ObjectStore;
import io.arkeeper.member.backup.store.S3Store;
import io.arkeeper.member.config.BackupSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bucket relies on internals of the JDK's TLS, which an update can change. */
final class DiscardingBucketTest {

    @Test
    void listsTheFilesThatItHasSkipped(@TempDir Path secret) throws IOException {
        try (DiscardingBucket bucket = new DiscardingBucket(secret)) {
            BackupSettings settings = BackupSettings.read(bucket.environment());
            ObjectStore store = new S3Store(
                    (BackupTarget.Bucket) settings.target().orElseThrow(),
                    settings.s3().orElseThrow(),
                    Duration.ofMinutes(1));
            for (int bytes : new int[] {0, 1, 20_000, 4_200_000}) {
                store.create("log/" + bytes, ByteBuffer.allocate(bytes));
            }
            assertThat(store.list("log/")).containsExactly("0", "1", "20000", "4200000");
        }
    }
}
