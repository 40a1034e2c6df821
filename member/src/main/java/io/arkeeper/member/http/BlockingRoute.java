package io.arkeeper.member.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Answers the requests of one route on platform threads. A virtual thread that waits for a file keeps its carrier, and a member
 * may have only two of those for its probes and its election port.
 */
final class BlockingRoute {

    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(20);
    private static final int THREADS = 2; // so that a flood leaves the CPUs to the server

    private final Semaphore places = new Semaphore(THREADS, true);
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("http").factory());

    BlockingRoute() {
        threads.allowCoreThreadTimeOut(true);
    }

    HttpAnswer answer(Callable<HttpAnswer> handler) throws IOException {
        try {
            if (!places.tryAcquire(QUEUE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                return HttpAnswer.text(
                        503, "earlier requests for this path have not ended; check the member's storage");
            }
            try {
                return threads.submit(handler).get();
            } finally {
                places.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted before the response");
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException failure -> throw failure;
                case Error error -> throw error;
                case RuntimeException failure -> throw failure;
                default -> throw new IllegalStateException(e);
            }
        }
    }
}
