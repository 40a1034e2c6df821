package io.arkeeper.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;

/** One client is the only candidate for many partitions, and leads them all. */
public final class LeadingLatches implements Recipe {

    private final List<LeaderLatch> latches;

    public LeadingLatches(int count, CuratorFramework client) {
        this.latches = IntStream.range(0, count)
                .mapToObj(number -> new LeaderLatch(client, "/partitions/" + number))
                .toList();
    }

    @Override
    public String name() {
        return "LeaderLatch of %d partitions".formatted(latches.size());
    }

    @Override
    public void start(Random random) throws Exception {
        for (LeaderLatch latch : latches) {
            latch.start();
        }
        work(random);
    }

    @Override
    public void work(Random random) {
        Recipe.eventually()
                .untilAsserted(() -> assertThat(latches.stream()
                                .filter(LeaderLatch::hasLeadership)
                                .count())
                        .as("latches that lead")
                        .isEqualTo(latches.size()));
    }
}
