package io.arkeeper.member.membership;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.member.common.Loop;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While this member leads, it marks the pod of a member that a majority of the voters cannot reach as not ready, so
 * that Services send it no new connection.
 *
 * <p>It never marks a pod as ready. The kubelet does that, when it finds a status that differs from its own. So a mark
 * does not depend on the leader that made it.
 */
public final class UnreachableMarker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UnreachableMarker.class);
    private static final Duration TURN = Duration.ofMillis(250);
    private static final Duration AGAIN = Duration.ofSeconds(5); // between two requests about one pod

    private final MemberIdentity self;
    private final Supplier<Optional<EnsembleConfig>> leading;
    private final Supplier<SortedMap<MemberId, InetAddress>> unreachable;
    private final Function<Collection<MemberId>, Map<MemberId, Set<String>>> ask;
    private final Predicate<InetAddress> isSilent;
    private final PodReadiness pods;
    private final LongSupplier ticker;
    private final Map<MemberId, Long> asked = new HashMap<>();
    private final Map<MemberId, String> told = new HashMap<>();
    private final Loop loop = new Loop("mark-unreachable", TURN, this::turn);

    /**
     * @param leading the configuration, while this member leads and serves
     * @param unreachable the members that this one cannot reach
     * @param ask asks voters which addresses they cannot reach
     * @param isSilent probes a port that ZooKeeper needs, in case a firewall blocks only the HTTP port
     * @param ticker in nanoseconds
     */
    public UnreachableMarker(
            MemberIdentity self,
            Supplier<Optional<EnsembleConfig>> leading,
            Supplier<SortedMap<MemberId, InetAddress>> unreachable,
            Function<Collection<MemberId>, Map<MemberId, Set<String>>> ask,
            Predicate<InetAddress> isSilent,
            PodReadiness pods,
            LongSupplier ticker) {
        this.self = self;
        this.leading = leading;
        this.unreachable = unreachable;
        this.ask = ask;
        this.isSilent = isSilent;
        this.pods = pods;
        this.ticker = ticker;
    }

    public void start() {
        loop.start();
    }

    void turn() {
        SortedMap<MemberId, InetAddress> silent = unreachable.get();
        asked.keySet().retainAll(silent.keySet());
        told.keySet().retainAll(silent.keySet());
        List<MemberId> due = silent.keySet().stream().filter(this::isDue).toList();
        Optional<EnsembleConfig> config = due.isEmpty() ? Optional.empty() : leading.get();
        if (config.isEmpty()) {
            return;
        }
        Map<MemberId, Set<String>> answers = ask.apply(config.get().voters().stream()
                .filter(id -> !id.equals(self.id()) && !silent.containsKey(id))
                .toList());
        for (MemberId id : due) {
            InetAddress address = silent.get(id);
            Set<MemberId> agreeing = new TreeSet<>(Set.of(self.id()));
            answers.forEach((voter, addresses) -> {
                if (addresses.contains(address.getHostAddress())) {
                    agreeing.add(voter);
                }
            });
            if (config.get().isQuorum(agreeing)) {
                mark(id, address, agreeing);
            }
        }
    }

    private boolean isDue(MemberId id) {
        return !asked.containsKey(id) || ticker.getAsLong() - asked.get(id) >= AGAIN.toNanos();
    }

    /** The last probe comes after the pod is read, so it is about this pod even if another had the address before. */
    private void mark(MemberId id, InetAddress address, Set<MemberId> agreeing) {
        asked.put(id, ticker.getAsLong());
        String name = self.podName(id);
        String message = "%s cannot reach it at %s"
                .formatted(
                        agreeing.stream().map(self::podName).collect(Collectors.joining(", ")),
                        address.getHostAddress());
        try {
            Optional<PodReadiness.Pod> pod = pods.read(name)
                    .filter(found -> found.isReady() && found.addresses().contains(address));
            if (pod.isEmpty() || !isSilent.test(address) || leading.get().isEmpty()) {
                return;
            }
            if (pods.markNotReady(pod.get(), message)) {
                LOG.warn("marked pod {} as not ready, so Services send it no new connection: {}", name, message);
            } else {
                asked.remove(id);
            }
        } catch (PodReadiness.Failure e) {
            if (!e.getMessage().equals(told.put(id, e.getMessage()))) {
                LOG.warn("cannot take unreachable pod {} out of the client Service: {}", name, e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
