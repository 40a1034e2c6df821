package io.arkeeper.member.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.Role;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.member.common.DiskFailures;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that comes back long after it has got an order. */
final class OutdatedOrdersIT {

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final DiskOrder.Reform REFORM =
            new DiskOrder.Reform("id", Instant.EPOCH, 7, List.of(), OptionalLong.empty());

    private MemberSettings settings;

    @BeforeEach
    void aVolumeWithData(@TempDir Path root) throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        settings = TestMember.settings(root, 0, 1);
        try (TestMember member = TestMember.start(settings)) {
            member.awaitReady(DEADLINE);
            member.create("/kept", "value");
        }
    }

    @Test
    void anOrderThatHasNotBegunExpires() throws Exception {
        assertThat(epochAfter(disk -> disk.orders().give(new DiskOrder.Resync("id", Instant.EPOCH))))
                .isEqualTo(2);
        assertThat(epochAfter(disk -> disk.orders().give(REFORM))).isEqualTo(3);
    }

    @Test
    void aRecoveryThatHasBegunIsFinished() throws Exception {
        EnsembleConfig alone = EnsembleConfig.of(
                Zxid.endOf(REFORM.epoch()),
                List.of(settings.topology().seat(settings.identity().id(), Role.VOTER)));

        long epoch = epochAfter(disk -> {
            disk.orders().give(REFORM);
            disk.repair().backUp(REFORM);
            DiskFailures.writing(settings.data(), () -> disk.configs().write(alone));
        });

        assertThat(epoch).isEqualTo(REFORM.epoch() + 1);
    }

    private long epochAfter(Consumer<MemberDisk> change) throws Exception {
        try (MemberDisk disk = MemberDisk.open(settings.data(), Optional.empty())) {
            change.accept(disk);
        }
        try (TestMember member = TestMember.start(settings)) {
            member.awaitReady(DEADLINE);
            assertThat(member.read("/kept")).isEqualTo("value");
            assertThat(member.member().disk().get().orElseThrow().orders().pending())
                    .isEmpty();
            return member.member().status().server().orElseThrow().epoch().orElseThrow();
        }
    }
}
