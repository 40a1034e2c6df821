package io.arkeeper.member.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Topology;
import io.arkeeper.member.names.KnownAddresses;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Member 1 searches in a network without sockets. */
final class PeerLocatorTest {

    private static final Topology THREE = new Topology("test", "zk", "zk-headless", "cluster.local", Ports.DEFAULT, 3);
    private static final InetAddress SERVICE = InetAddress.ofLiteral("10.96.0.9");
    private static final MemberAddress SELF = member(1, "10.0.0.1");
    private static final MemberAddress SECOND = member(2, "10.0.0.2");
    private static final MemberAddress THIRD = member(3, "10.0.0.3");
    private static final MemberAddress MOVED = member(2, "10.0.0.22");
    private static final Duration SOON = Duration.ofMillis(10);
    private static final Duration NEVER = Duration.ofHours(1);

    private final KnownAddresses known = new KnownAddresses();
    private final List<MemberAddress> endpoints = new CopyOnWriteArrayList<>();
    private final Map<InetAddress, MemberAddress> listening = new ConcurrentHashMap<>();
    private final Map<InetAddress, Optional<MemberAddress>> callers = new ConcurrentHashMap<>();
    private final List<MemberId> told = new CopyOnWriteArrayList<>();
    private final AtomicInteger throughService = new AtomicInteger();
    private PeerLocator locator;

    private static MemberAddress member(int id, String address) {
        return new MemberAddress(new MemberId(id), InetAddress.ofLiteral(address));
    }

    private void run(MemberAddress... members) {
        for (MemberAddress member : members) {
            listening.put(member.address(), member);
            endpoints.add(member);
        }
    }

    private Optional<MemberAddress> ask(String host, InetAddress address, Optional<MemberAddress> caller)
            throws IOException {
        if (address.equals(SERVICE)) {
            List<MemberAddress> now = List.copyOf(endpoints);
            return Optional.of(now.get(throughService.getAndIncrement() % now.size()));
        }
        callers.put(address, caller);
        return Optional.of(Optional.ofNullable(listening.get(address)).orElseThrow(() -> new ConnectException(host)));
    }

    private void start(Duration check, Duration keep) {
        start(check, keep, System::nanoTime);
    }

    private void start(Duration check, Duration keep, LongSupplier nanos) {
        known.put(THREE.host(SELF.id()), SELF.address());
        run(SELF, SECOND, THIRD);
        locator = new PeerLocator(
                new MemberIdentity("test", "zk", 0),
                THREE,
                known,
                told::add,
                this::ask,
                new PeerLocator.Times(check, keep));
        locator.start(new PeersService(() -> List.of(SERVICE), Optional::empty, Runnable::run, nanos, new Random()));
        await().until(() -> told.size() == 2);
    }

    @AfterEach
    void stop() {
        locator.close();
    }

    private Optional<InetAddress> addressOf(MemberAddress member) {
        return known.find(THREE.host(member.id()));
    }

    private void awaitMoreQuestions() {
        int before = throughService.get();
        await().until(() -> throughService.get() > before + 2 * endpoints.size());
    }

    @Test
    void theResolverLearnsWhichNamesAreThoseOfMembers() {
        start(NEVER, NEVER);

        assertThat(known.isMember(THREE.host(MemberId.ofOrdinal(4)))).isTrue();
        assertThat(known.isMember(THREE.peersHost())).isFalse();
    }

    @Test
    void anErrorDoesNotEndTheSearch() {
        Thread test = Thread.currentThread();
        AtomicInteger readings = new AtomicInteger();

        start(NEVER, NEVER, () -> {
            if (!Thread.currentThread().equals(test) && readings.incrementAndGet() == 1) {
                throw new StackOverflowError("on purpose");
            }
            return System.nanoTime();
        });

        assertThat(told).containsExactlyInAnyOrder(SECOND.id(), THIRD.id());
    }

    @Test
    void aStartingMemberFindsTheOthers_andNamesItselfToThem() {
        start(NEVER, NEVER);

        assertThat(addressOf(SECOND)).contains(SECOND.address());
        assertThat(addressOf(THIRD).map(InetAddress::getHostName)).contains(THREE.host(THIRD.id()));
        assertThat(told).containsExactlyInAnyOrder(SECOND.id(), THIRD.id());
        assertThat(callers).isEqualTo(Map.of(SECOND.address(), Optional.of(SELF), THIRD.address(), Optional.of(SELF)));
    }

    @Test
    void aCallerIsFoundThroughTheService_alsoIfItWasNotWanted() {
        MemberAddress observer = member(101, "10.0.0.101");
        start(NEVER, NEVER);
        endpoints.remove(SECOND);
        run(MOVED, observer);

        locator.calledBy(MOVED);
        locator.calledBy(observer);

        await().until(() -> told.size() == 4);
        assertThat(addressOf(MOVED)).contains(MOVED.address());
        assertThat(addressOf(observer)).contains(observer.address());
    }

    @Test
    void theAddressThatACallerNames_isNeitherCalledNorUsed() {
        start(NEVER, NEVER);
        endpoints.remove(SECOND);
        listening.put(MOVED.address(), MOVED); // a pod that is not behind the Service

        locator.calledBy(MOVED);
        awaitMoreQuestions();

        assertThat(addressOf(SECOND)).contains(SECOND.address());
        assertThat(callers).doesNotContainKey(MOVED.address());
    }

    @Test
    void anAddressAtWhichAnotherMemberAnswers_isGivenUp_andNotTakenAgain() {
        start(SOON, NEVER);

        listening.put(SECOND.address(), new MemberAddress(THIRD.id(), SECOND.address()));

        await().until(() -> addressOf(SECOND).isEmpty());
        awaitMoreQuestions();
        assertThat(addressOf(SECOND)).isEmpty();
        assertThat(addressOf(THIRD)).contains(THIRD.address());
    }

    @Test
    void aMemberThatDoesNotAnswer_isLeftToDns_untilItIsFoundAgain() {
        start(SOON, NEVER);

        listening.remove(SECOND.address());
        await().until(() -> addressOf(SECOND).isEmpty());

        run(SECOND);
        await().until(() -> addressOf(SECOND).isPresent());
    }

    @Test
    void aFoundAddressEnds() {
        start(SOON, SOON);

        await().until(() -> addressOf(SECOND).isEmpty() && addressOf(THIRD).isEmpty());
        assertThat(addressOf(SELF)).isPresent();
    }
}
