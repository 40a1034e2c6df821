package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.SmallDisk;
import io.arkeeper.testing.TestNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DisposableCopiesIT {

    @TempDir
    private Path root;

    @Test
    void aDisposableCopyDoesNotLowerTheLimitOfGrowth_andGoesWhenItsRoomIsNeeded() throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        MemberSettings settings = TestMember.settings(root, 0, 1);
        try (SmallDisk disk = SmallDisk.mount(settings.data(), "32m")) {
            Path disposable = Files.createDirectory(disk.root().resolve("set-aside"));
            Files.write(disposable.resolve("snapshot.1"), new byte[14 << 20]);
            Files.createFile(disposable.resolve("disposable"));
            Path kept = Files.write(
                    Files.createDirectory(disk.root().resolve("set-aside-1")).resolve("snapshot.1"), new byte[1 << 20]);

            try (TestMember member = TestMember.start(settings)) {
                member.awaitReady(Duration.ofSeconds(60));
                member.create("/small", "");
                assertThat(disposable).exists();

                for (int i = 0; i < 18; i++) { // 27 % of the volume
                    member.create("/n" + i, "x".repeat(500_000));
                }

                assertThat(disposable).doesNotExist();
                assertThat(kept).exists();
            }
        }
    }
}
