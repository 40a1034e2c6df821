package io.arkeeper.member.membership;

import io.arkeeper.core.MemberId;
import io.arkeeper.member.common.Loop;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds the members whose address answers no connection at all, as that of a dead node.
 *
 * <p>The kernel accepts or refuses a connection for a process that is slow, frozen or has ended. Such a member counts
 * as reached, because its kubelet notices it. Each voter keeps checking, so a new leader need not begin to.
 */
public final class Reachability implements AutoCloseable {
    private static final Duration TURN = Duration.ofMillis(250);
    private static final Duration BETWEEN_PROBES = Duration.ofSeconds(1); // from start to start
    private static final int SILENT_PROBES = 2; // in a row

    private final Supplier<Collection<MemberId>> others;
    private final Function<MemberId, Optional<InetAddress>> addresses;
    private final Predicate<InetAddress> isSilent;
    private final LongSupplier ticker;
    private final Executor executor;
    private final Map<MemberId, Silence> silences = new ConcurrentHashMap<>();
    private final Set<MemberId> probing = ConcurrentHashMap.newKeySet();
    private final Map<MemberId, Long> started = new HashMap<>();
    private final Loop loop = new Loop("reachability", TURN, this::turn);

    private record Silence(InetAddress address, int probes) {}

    /**
     * @param addresses empty if the name does not resolve
     * @param ticker in nanoseconds
     * @param executor runs probes side by side, because a probe or a name server may take long
     */
    public Reachability(
            Supplier<Collection<MemberId>> others,
            Function<MemberId, Optional<InetAddress>> addresses,
            Predicate<InetAddress> isSilent,
            LongSupplier ticker,
            Executor executor) {
        this.others = others;
        this.addresses = addresses;
        this.isSilent = isSilent;
        this.ticker = ticker;
        this.executor = executor;
    }

    public void start() {
        loop.start();
    }

    /** The members that it cannot reach, with the address that it tried. */
    public SortedMap<MemberId, InetAddress> unreachable() {
        SortedMap<MemberId, InetAddress> found = new TreeMap<>();
        silences.forEach((id, silence) -> {
            if (silence.probes() >= SILENT_PROBES) {
                found.put(id, silence.address());
            }
        });
        return found;
    }

    void turn() {
        Collection<MemberId> ids = others.get();
        silences.keySet().retainAll(ids);
        long now = ticker.getAsLong();
        for (MemberId id : ids) {
            boolean isDue = !started.containsKey(id) || now - started.get(id) >= BETWEEN_PROBES.toNanos();
            if (isDue && probing.add(id)) {
                started.put(id, now);
                executor.execute(() -> probe(id));
            }
        }
    }

    private void probe(MemberId id) {
        try {
            Optional<InetAddress> silent = addresses.apply(id).filter(isSilent);
            if (silent.isEmpty()) {
                silences.remove(id);
            } else {
                silences.merge(
                        id,
                        new Silence(silent.get(), 1),
                        (before, first) -> before.address().equals(first.address())
                                ? new Silence(first.address(), Math.min(SILENT_PROBES, before.probes() + 1))
                                : first);
            }
        } finally {
            probing.remove(id);
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
