package io.arkeeper.member.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EnvelopeTest {

    private static final int FLAGS_AT = 5;

    @TempDir
    private Path secret;

    @ParameterizedTest
    @CsvSource({"2000000, false, 0", "900000, false, 1", "2000000, true, 2", "900000, true, 3"})
    void onlyContentThatShrinksIsCompressed(int randomBytes, boolean encrypted, byte flags) throws IOException {
        Files.writeString(secret.resolve("key"), "k".repeat(32));
        Envelope envelope = new Envelope(new Keys(Optional.of(secret).filter(_ -> encrypted), List.of()));
        byte[] content = new byte[2_000_000];
        new Random(1).nextBytes(content);
        Arrays.fill(content, randomBytes, content.length, (byte) 0);

        ByteBuffer file = envelope.seal("name", content, content.length);
        byte[] sealed = new byte[file.remaining()];
        file.get(sealed);

        assertThat(sealed[FLAGS_AT]).isEqualTo(flags);
        assertThat(envelope.open("name", sealed)).isEqualTo(content);
    }
}
