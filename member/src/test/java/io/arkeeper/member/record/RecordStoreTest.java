package io.arkeeper.member.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.arkeeper.member.record.RecordStore.Stored;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RecordStoreTest {

    private static final String RECORD = """
            {"ensemble":"00000000000000f1","configVersion":"0x100000000",\
            "config":["server.1=zk-0:2888:3888:participant;2181"],"epoch":2,"zxid":"0x200000001"}""";

    @Test
    void aLeaderThatWasReplacedDoesNotOverwriteItsSuccessor(@TempDir Path root) throws IOException {
        RecordFile file = new RecordFile(root.resolve("record.json"));
        Stored readByBoth = file.read();
        file.replace(readByBoth, RECORD);

        assertThatIOException().isThrownBy(() -> file.replace(readByBoth, "older"));

        assertThat(new RecordReader(Optional.of(file)).get().orElseThrow().zxid())
                .isEqualTo(0x200000001L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \n", "null", "[]", "{}", "{\"ensemble\":", "记录"})
    void otherTextIsNoRecord(String text) {
        assertThat(new Stored(text, "1").record()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"00000000000000f1", "0x100000000", "2888", "participant", "0x200000001"})
    void anEditedFieldMakesItNoRecord(String field) {
        assertThat(new Stored(RECORD.replace(field, "edited"), "1").record()).isEmpty();
    }

    @Test
    @Timeout(30)
    void aStoreThatDoesNotAnswerHasNoRecord() {
        CompletableFuture<Stored> answer = new CompletableFuture<>();
        RecordStore silent = new RecordStore() {
            @Override
            public Stored read() {
                return answer.join();
            }

            @Override
            public void replace(Stored before, String text) {}
        };

        assertThat(new RecordReader(Optional.of(silent), Duration.ofMillis(100)).get())
                .isEmpty();

        answer.complete(new Stored(RECORD, "1"));
        assertThat(new RecordReader(Optional.of(silent)).get()).isPresent();
    }
}
