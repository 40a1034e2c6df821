package io.arkeeper.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A large cache loads for as long as the machine needs, so a test fails only when it stands still. */
public final class CacheLoading {

    private CacheLoading() {}

    /** @param loaded counts the znodes in the cache, which has to grow within each {@code standstill} */
    public static void await(CountDownLatch ended, LongSupplier loaded, Duration standstill)
            throws InterruptedException {
        long before = 0;
        while (!ended.await(standstill.toMillis(), TimeUnit.MILLISECONDS)) {
            long now = loaded.getAsLong();
            assertThat(now)
                    .as("znodes in a cache that is not initialized, after another %d s", standstill.toSeconds())
                    .isGreaterThan(before);
            before = now;
        }
    }
}
