package io.arkeeper.member.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import org.junit.jupiter.api.Test;

final class BatchingSocketTest {

    @Test
    void aFlushWaitsOnlyDuringABatch() throws IOException {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        try (BatchingSocket socket = new BatchingSocket(new Socket() {
            @Override
            public OutputStream getOutputStream() {
                return sent;
            }
        })) {
            OutputStream out = socket.getOutputStream();
            socket.inBatches(() -> {
                out.write(1);
                out.flush();
                assertThat(sent.size()).isZero();
            });
            assertThat(sent.toByteArray()).containsExactly(1);

            out.write(2);
            out.flush();
            assertThat(sent.toByteArray()).containsExactly(1, 2);
        }
    }
}
