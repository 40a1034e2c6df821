package io.arkeeper.member.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class TimeLimitTest {

    @Test
    void aWriteWithoutAReaderIsEnded() throws Exception {
        Pipe pipe = Pipe.open();
        try (Pipe.SourceChannel _ = pipe.source()) {
            FutureTask<Boolean> writing = new FutureTask<>(() -> {
                new TimeLimit(Duration.ofMillis(50))
                        .run(() -> Channels.newOutputStream(pipe.sink()).write(new byte[8 << 20]));
                return true;
            });
            Thread.startVirtualThread(writing);

            assertThatThrownBy(() -> writing.get(20, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(ClosedByInterruptException.class);
            assertThat(pipe.sink().isOpen()).isFalse();
        }
    }
}
