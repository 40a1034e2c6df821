package io.arkeeper.member.http;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Ends a write that waits too long for its reader. The interrupt closes the channel, so use it only on a thread of one request. */
record TimeLimit(Duration longest) {

    interface Writing {
        void run() throws IOException;
    }

    void run(Writing writing) throws IOException {
        Thread writer = Thread.currentThread();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        CompletableFuture<Void> _ = ended.completeOnTimeout(false, longest.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(inTime -> {
                    if (!inTime) {
                        writer.interrupt();
                    }
                });
        try {
            writing.run();
        } finally {
            ended.complete(true);
        }
    }
}
