package io.arkeeper.member.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PeersServiceTest {

    private static final InetAddress FORMER = InetAddress.ofLiteral("10.96.0.1");
    private static final InetAddress CURRENT = InetAddress.ofLiteral("10.96.0.2");

    private Duration now = Duration.ZERO;
    private List<InetAddress> named = List.of(FORMER);
    private Optional<InetAddress> clusterIp = Optional.of(CURRENT);
    private int lookups;
    private int apiRequests;
    private final PeersService service = service(Runnable::run);

    private PeersService service(Executor executor) {
        return new PeersService(
                () -> {
                    lookups++;
                    return named;
                },
                () -> {
                    apiRequests++;
                    return clusterIp;
                },
                executor,
                () -> now.toNanos(),
                new Random(1));
    }

    @Test
    void whileMembersAnswer_theApiServerIsNotAsked() {
        for (; now.toSeconds() < 5; now = now.plusMillis(50)) {
            assertThat(service.next()).contains(FORMER);
            service.stopWaiting();
        }
        assertThat(apiRequests).isZero();
        assertThat(lookups).isEqualTo(10);
    }

    @Test
    void withoutAnAnswerForASecond_theApiServersAddressIsUsed_forAMinute() {
        assertThat(service.next()).contains(FORMER);
        now = Duration.ofSeconds(1);
        assertThat(service.next()).contains(CURRENT);

        service.stopWaiting();
        now = Duration.ofSeconds(61);
        assertThat(service.next()).contains(FORMER);
    }

    @Test
    void withoutAName_theApiServerIsAskedAtOnce() {
        named = List.of();
        assertThat(service.next()).contains(CURRENT);
    }

    @Test
    void anApiServerThatTellsNothing_isAskedRarely_andDnsStaysInUse() {
        clusterIp = Optional.empty();
        for (; now.toSeconds() < 30; now = now.plusMillis(50)) {
            assertThat(service.next()).contains(FORMER);
        }
        assertThat(apiRequests).isEqualTo(3);
    }

    @Test
    void eachAddressOfTheNameIsUsed() {
        named = List.of(FORMER, CURRENT);
        assertThat(Stream.generate(service::next).limit(20).flatMap(Optional::stream))
                .contains(FORMER, CURRENT);
    }

    @Test
    void aSilentNameServer_holdsOneThread_andTheApiServerIsAsked() {
        List<Runnable> started = new ArrayList<>();
        PeersService waiting = service(started::add);
        for (; now.toSeconds() < 5; now = now.plusMillis(50)) {
            assertThat(waiting.next()).isEmpty();
        }

        assertThat(started).hasSize(2);
        started.getLast().run();
        assertThat(waiting.next()).contains(CURRENT);
    }
}
