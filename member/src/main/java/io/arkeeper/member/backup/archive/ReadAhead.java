package io.arkeeper.member.backup.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Reads files in their order, and some in advance: a day's log has many small files, and each request takes its time. */
public final class ReadAhead extends InputStream {

    private static final int AHEAD = 4;
    // A virtual thread that waits for a folder on hanging storage would keep its carrier from the member's probes.
    private static final Executor READERS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("read-ahead-", 1).factory());

    private final Iterator<Callable<byte[]>> files;
    private final Deque<Future<byte[]>> pending = new ArrayDeque<>();
    private ByteBuffer current = ByteBuffer.allocate(0);

    ReadAhead(Stream<Callable<byte[]>> files) {
        this.files = files.iterator();
    }

    /** The next file as a whole; empty after the last. */
    public Optional<byte[]> next() throws IOException {
        while (pending.size() < AHEAD && files.hasNext()) {
            FutureTask<byte[]> read = new FutureTask<>(files.next());
            READERS.execute(read);
            pending.add(read);
        }
        try {
            return pending.isEmpty()
                    ? Optional.empty()
                    : Optional.of(pending.remove().get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the replay was interrupted");
        }
    }

    private boolean hasBytes() throws IOException {
        if (!current.hasRemaining()) {
            current = next().map(ByteBuffer::wrap).orElse(current);
        }
        return current.hasRemaining();
    }

    @Override
    public int read() throws IOException {
        return hasBytes() ? Byte.toUnsignedInt(current.get()) : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0 && !hasBytes()) {
            return -1;
        }
        int count = Math.min(length, current.remaining());
        current.get(bytes, offset, count);
        return count;
    }
}
