package io.arkeeper.core.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VolumeBudgetTest {

    /** A size of 0 is that of a file system that does not tell it. */
    @ParameterizedTest
    @CsvSource({"1024, 16", "4096, 64", "51200, 64", "0, 64"})
    void aLogFileIsA64thOfTheVolume_andAtMost64MiB(long volumeMebibytes, long fileMebibytes) {
        DiskSpace space = new DiskSpace("", volumeMebibytes << 20, volumeMebibytes << 20);

        assertThat(new VolumeBudget(space, 0).step()).isEqualTo(fileMebibytes << 20);
    }
}
