package io.arkeeper.member.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.member.disk.DiskPaths;
import io.arkeeper.member.disk.FenceFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Member 1 is told that the pod of member 2 is being replaced. */
final class PodFenceTest {
    private static final InetAddress OLD = InetAddress.ofLiteral("192.0.2.1");

    @TempDir
    private Path volume;

    private Instant now = Instant.EPOCH;
    private boolean serves;
    private boolean resolves;

    private PodFence start() {
        PodFence fence = new PodFence(
                pod -> PodFence.judge(new MemberIdentity("ns", "zk", 0), pod, List.of(new MemberId(2)), _ -> serves),
                _ -> resolves,
                () -> now);
        fence.open(new FenceFile(new DiskPaths(volume, Optional.empty())));
        return fence;
    }

    @Test
    void theOldPodIsRefused_alsoAfterARestartWeeksLater() {
        PodFence fence = start();
        assertThat(fence.add("zk-1 192.0.2.1 2001:db8::1").yes()).isTrue();
        assertThat(fence).accepts(OLD).rejects(InetAddress.ofLiteral("192.0.2.2"));
        now = now.plus(Duration.ofDays(30));
        assertThat(start()).accepts(OLD, InetAddress.ofLiteral("2001:db8::1"));
    }

    @Test
    void aMemberMayHaveTheAddress_onceDnsCachesHaveExpired() {
        PodFence fence = start();
        fence.add("zk-1 192.0.2.1");
        resolves = true;
        now = now.plusSeconds(119);
        assertThat(fence.test(OLD)).isTrue();
        now = now.plusSeconds(1);
        assertThat(fence.test(OLD)).isFalse();
    }

    @Test
    void aMemberThatServesIsNotFenced() {
        serves = true;
        PodFence fence = start();
        assertThat(fence.add("zk-1 192.0.2.1").reason()).isEqualTo("zk-1 still serves");
        assertThat(fence.test(OLD)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "zk-1", "zk-1 zk-1.zk", "zk-0 192.0.2.1", "other-1 192.0.2.1"})
    void otherOrdersAreRefused(String body) {
        assertThat(start().add(body).yes()).isFalse();
        assertThat(volume).isEmptyDirectory();
    }

    @Test
    void aDamagedLineIsSkipped() throws IOException {
        Files.writeString(volume.resolve("replaced-pods"), "invalid\n192.0.2.9\n192.0.2.1 1970-01-01T00:00:00Z\n");
        assertThat(start().test(OLD)).isTrue();
    }
}
