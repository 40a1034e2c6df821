package io.arkeeper.member.backup.store;

import io.arkeeper.member.common.ForwardingSocket;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;

/**
 * A socket with a buffer for writes. {@code SSLSocket} flushes after each record
 * of 16 KiB, and so many system calls take longer than the encryption.
 */
final class BatchingSocket extends ForwardingSocket {

    private static final int BATCH_BYTES = 256 << 10;

    interface Writing {
        void run() throws IOException;
    }

    private final OutputStream out;
    private boolean batching;

    BatchingSocket(Socket connected) throws IOException {
        super(connected);
        out = new BufferedOutputStream(connected.getOutputStream(), BATCH_BYTES) {
            @Override
            public synchronized void flush() throws IOException {
                if (!batching) {
                    super.flush();
                }
            }
        };
    }

    /** Sends what is written in large parts, and flushes only at the end. */
    void inBatches(Writing writing) throws IOException {
        batching = true;
        try {
            writing.run();
        } finally {
            batching = false;
        }
        out.flush();
    }

    @Override
    public OutputStream getOutputStream() {
        return out;
    }
}
