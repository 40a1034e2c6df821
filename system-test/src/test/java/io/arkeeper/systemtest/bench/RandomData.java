package io.arkeeper.systemtest.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Data for znodes, which repeat only after more than a block of Snappy. */
final class RandomData {
    private final byte[][] all;
    private final AtomicInteger used = new AtomicInteger();

    /** Bytes that cannot be compressed. */
    RandomData(int bytes) {
        all = new byte[256][bytes];
        Stream.of(all).forEach(new Random(1)::nextBytes);
    }

    /** Like the state of a Solr collection: the same keys, with random numbers. */
    static RandomData json(int bytes) {
        RandomData data = new RandomData(bytes);
        Random random = new Random(1);
        Arrays.setAll(data.all, _ -> {
            StringBuilder text = new StringBuilder();
            while (text.length() < bytes) {
                text.append("""
                        {"core":"products_shard%d_replica_n%d","node_name":"solr-%d.solr-headless:8983_solr",\
                        "state":"active","type":"NRT","leader":"%b"},
                        """.formatted(
                                random.nextInt(64), random.nextInt(1000), random.nextInt(12), random.nextBoolean()));
            }
            return text.substring(0, bytes).getBytes(UTF_8);
        });
        return data;
    }

    byte[] next() {
        return all[Math.floorMod(used.getAndIncrement(), all.length)];
    }
}
