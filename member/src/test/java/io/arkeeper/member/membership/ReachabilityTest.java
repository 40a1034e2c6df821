package io.arkeeper.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.MemberId;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A member is unreachable after two silent probes of one address, and no longer after one answer. */
final class ReachabilityTest {
    private static final MemberId PEER = new MemberId(2);
    private static final InetAddress OLD = InetAddress.ofLiteral("192.0.2.1");

    private final List<MemberId> others = new ArrayList<>(List.of(PEER));
    private final List<Runnable> probes = new ArrayList<>();
    private Optional<InetAddress> address = Optional.of(OLD);
    private boolean isSilent = true;
    private long now;
    private final Reachability reachability =
            new Reachability(() -> others, _ -> address, _ -> isSilent, () -> now, probes::add);

    private Map<MemberId, InetAddress> after(int millis) {
        now += millis * 1_000_000L;
        reachability.turn();
        probes.forEach(Runnable::run);
        probes.clear();
        return reachability.unreachable();
    }

    @Test
    void twoSilentProbesCount_ifTheyAreASecondApart() {
        assertThat(after(0)).isEmpty();
        assertThat(after(250)).isEmpty();
        assertThat(after(750)).isEqualTo(Map.of(PEER, OLD));
    }

    @Test
    void oneAnswerEndsIt_andTheCountBeginsAgain() {
        after(0);
        after(1000);
        isSilent = false;
        assertThat(after(1000)).isEmpty();
        isSilent = true;
        assertThat(after(1000)).isEmpty();
    }

    @Test
    void aNewAddressBeginsAgain_andANameWithoutAddressDoesNotCount() {
        after(0);
        after(1000);
        address = Optional.of(InetAddress.ofLiteral("192.0.2.2"));
        assertThat(after(1000)).isEmpty();
        address = Optional.empty();
        assertThat(after(1000)).isEmpty();
    }

    @Test
    void aRemovedMemberIsForgotten() {
        after(0);
        after(1000);
        others.clear();
        assertThat(after(1000)).isEmpty();
    }

    @Test
    void aProbeThatHangsIsNotStartedAgain() {
        reachability.turn();
        now += 60_000_000_000L;
        reachability.turn();
        assertThat(probes).hasSize(1);
    }
}
