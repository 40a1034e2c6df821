package io.arkeeper.member.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class DistributionTest {

    private final Distribution distribution = new Distribution();

    @Test
    void withoutNumbersThereIsNoQuantile() {
        assertThat(distribution.quantiles(0.5)).containsExactly(Double.NaN);
    }

    @Test
    void quantilesAreExactUpTo63AndAtMostAShareOff1Point6PercentBeyond() {
        Random random = new Random(7);
        for (int bits = 1; bits <= 63; bits++) {
            Distribution some = new Distribution();
            long mask = -1L >>> (64 - bits);
            long[] numbers = LongStream.generate(() -> random.nextLong() & mask)
                    .limit(999)
                    .toArray();
            LongStream.of(numbers).forEach(some::add);
            Arrays.sort(numbers);

            double[] found = some.quantiles(0.5, 0.9, 0.99);

            double[] right = {numbers[499], numbers[899], numbers[989]};
            IntStream.range(0, 3)
                    .forEach(i ->
                            assertThat(found[i]).isCloseTo(right[i], within(right[i] < 64 ? 0 : right[i] * 0.016)));
        }
    }

    @Test
    void quantilesForgetAfterFivePeriodsAndCountAndSumNever() {
        distribution.add(7);
        IntStream.range(0, 4).forEach(_ -> distribution.endPeriod());
        assertThat(distribution.quantiles(0.5)).containsExactly(7);

        distribution.add(9);
        distribution.endPeriod();

        assertThat(distribution.quantiles(0.5)).containsExactly(9);
        assertThat(distribution.count()).isEqualTo(2);
        assertThat(distribution.sum()).isEqualTo(16);
    }

    @Test
    void eachPeriodCountsOnce() {
        for (int period = 1; period <= 12; period++) {
            distribution.add(period % 2);
            distribution.endPeriod();

            assertThat(distribution.count()).isEqualTo(period);
        }
        assertThat(distribution.sum()).isEqualTo(6);
    }

    @Test
    void threadsLoseNothing() throws InterruptedException {
        Thread[] threads = IntStream.range(0, 4)
                .mapToObj(_ -> Thread.ofPlatform()
                        .start(() -> LongStream.range(0, 10_000).forEach(number -> distribution.add(number % 100))))
                .toArray(Thread[]::new);
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(distribution.count()).isEqualTo(40_000);
        assertThat(distribution.quantiles(0.5)).containsExactly(49);
    }
}
