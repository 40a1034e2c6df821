package io.arkeeper.member.backup.store;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;

/**
 * What {@code SSLSocket} needs of a connected socket, with a buffer for writes. {@code SSLSocket} flushes after each record
 * of 16 KiB, and so many system calls take longer than the encryption.
 */
final class BatchingSocket extends Socket {

    private static final int BATCH_BYTES = 256 << 10;

    interface Writing {
        void run() throws IOException;
    }

    private final Socket connected;
    private final OutputStream out;
    private boolean batching;

    BatchingSocket(Socket connected) throws IOException {
        this.connected = connected;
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
    public InputStream getInputStream() throws IOException {
        return connected.getInputStream();
    }

    @Override
    public OutputStream getOutputStream() {
        return out;
    }

    @Override
    public boolean isConnected() {
        return connected.isConnected();
    }

    @Override
    public int getSoTimeout() throws SocketException {
        return connected.getSoTimeout();
    }

    @Override
    public void setSoTimeout(int millis) throws SocketException {
        connected.setSoTimeout(millis);
    }

    @Override
    public void shutdownInput() throws IOException {
        connected.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        connected.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        super.close();
        connected.close();
    }
}
