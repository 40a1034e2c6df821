package io.arkeeper.member.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Answers the requests of one route on platform threads. A virtual thread that waits for a file keeps its carrier, and a member
 * may have only two of those for its probes and its election port.
 */
final class BlockingRoute {

    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(20); // below the time limit of a response
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("http-", 1).factory());

    private final Semaphore places;

    /** @param atOnce how many threads the route may use */
    BlockingRoute(int atOnce) {
        places = new Semaphore(atOnce, true);
    }

    HttpAnswer answer(Callable<HttpAnswer> handler) throws IOException {
        try {
            if (!places.tryAcquire(QUEUE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                return HttpAnswer.text(
                        503, "earlier requests for this path have not ended; check the member's storage");
            }
            try {
                return THREADS.submit(handler).get();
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
