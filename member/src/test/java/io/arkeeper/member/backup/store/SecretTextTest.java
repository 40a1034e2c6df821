package io.arkeeper.member.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretTextTest {
    @Test
    void filesThatKubernetesHasNotMountedAreReadAgain(@TempDir Path directory) throws IOException {
        SecretText secret = new SecretText(directory);
        for (String key : new String[] {"old", "new"}) {
            Files.writeString(directory.resolve("key"), key);
            assertThat(secret.entries()).isEqualTo(Map.of("key", key));
        }
    }
}
