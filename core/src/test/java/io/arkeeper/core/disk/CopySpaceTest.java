package io.arkeeper.core.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class CopySpaceTest {

    private static CopySpace volumeOf1000(long free, Map<String, Long> copies) {
        return new CopySpace(new DiskSpace("/data", free, 1000), new TreeMap<>(copies));
    }

    @Test
    void copiesTakeAtMostHalfOfTheVolume() {
        CopySpace space = volumeOf1000(300, Map.of("backup", 100L, "set-aside", 200L));

        assertThat(space.mayAdd(200).yes()).isTrue();
        assertThat(space.mayAdd(201).yes()).isFalse();
        assertThat(space.mayAdd(201).reason())
                .contains("(backup with 100 B, set-aside with 200 B) would take more than half of the 1000 B of /data");
    }

    @Test
    void theFirstCopyIsNeverRefused() {
        assertThat(volumeOf1000(100, Map.of()).mayAdd(900).yes()).isTrue();
    }

    @Test
    void sparseFilesCountAsMuchAsTheyCanUse() {
        assertThat(volumeOf1000(900, Map.of("set-aside", 800L)).mayAdd(800).yes())
                .isTrue();
    }
}
