package io.arkeeper.core.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.volumes.VolumeChoice.Chosen;
import io.arkeeper.core.volumes.VolumeChoice.NoMajority;
import io.arkeeper.core.volumes.VolumeChoice.SizeNeeded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class VolumeChoiceTest {

    @Test
    void eachMemberGetsTheVolumeOfItsOrdinal_andOneWithoutStartsEmpty() {
        assertThat(VolumeChoice.of(OptionalInt.of(3), 3, Map.of(0, 7L, 2, 9L)))
                .isEqualTo(chosen(3, Map.of(0, 0, 2, 2)));
    }

    @Test
    void oneVolumeOfThreeIsRefused() {
        assertThat(VolumeChoice.of(OptionalInt.of(3), 3, Map.of(1, 9L))).isEqualTo(new NoMajority(1, 2));
    }

    @Test
    void anEvenEnsembleLosesTheVolumeThatIsFurthestBehind() {
        assertThat(VolumeChoice.of(OptionalInt.of(4), 4, Map.of(0, 9L, 1, 5L, 2, 9L, 3, 9L)))
                .isEqualTo(chosen(3, Map.of(0, 0, 1, 3, 2, 2)));
    }

    @Test
    void volumesLeftByAScaleDownNeedTheSize_andAreThenIgnored() {
        Map<Integer, Long> zxids = Map.of(0, 9L, 1, 4L, 2, 4L);

        assertThat(VolumeChoice.of(OptionalInt.empty(), 3, zxids)).isEqualTo(new SizeNeeded());
        assertThat(VolumeChoice.of(OptionalInt.of(1), 3, zxids)).isEqualTo(chosen(1, Map.of(0, 0)));
    }

    @Test
    void noMajorityOfTheChosenVolumesLacksAnAcknowledgedWrite() {
        Random random = new Random(20);
        int chosen = 0;
        for (int round = 0; round < 5000; round++) {
            int old = 1 + random.nextInt(7);
            int claimed = old + random.nextInt(4);
            List<Integer> servers =
                    new ArrayList<>(IntStream.range(0, old).boxed().toList());
            Collections.shuffle(servers, random);
            List<Integer> acknowledging = servers.subList(0, old / 2 + 1);
            Map<Integer, Long> zxids = new TreeMap<>();
            IntStream.range(0, claimed)
                    .filter(ordinal -> random.nextInt(5) > 0)
                    .forEach(ordinal -> zxids.put(ordinal, acknowledging.contains(ordinal) ? 9L : 4L));
            OptionalInt replicas = random.nextBoolean() ? OptionalInt.of(old) : OptionalInt.empty();

            if (VolumeChoice.of(replicas, claimed, zxids) instanceof Chosen choice) {
                chosen++;
                assertThat(choice.sources().values().stream().filter(ordinal -> zxids.get(ordinal) < 9))
                        .as("%s of %d, told %s", zxids, old, replicas)
                        .hasSizeLessThanOrEqualTo(choice.servers() / 2);
            }
        }
        assertThat(chosen).isGreaterThan(2000);
    }

    private static Chosen chosen(int servers, Map<Integer, Integer> sources) {
        return new Chosen(servers, new TreeMap<>(sources));
    }
}
