package io.arkeeper.member.peers;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The address of the Service that leads to all members, ready or not. No method waits for a lookup.
 *
 * <p>Its cluster IP changes only if the release is installed again, and a DNS cache may then have the former one. So
 * the API server is asked if the name has no address, or if no question gets an answer there.
 */
final class PeersService {

    private static final long BETWEEN_LOOKUPS = Duration.ofMillis(500).toNanos();
    private static final long PATIENCE = Duration.ofSeconds(1).toNanos();
    private static final long BETWEEN_API_REQUESTS = Duration.ofSeconds(10).toNanos();
    private static final long API_ANSWER_LASTS = SearchSchedule.LONGEST.toNanos();

    private final Supplier<List<InetAddress>> dns;
    private final Supplier<Optional<InetAddress>> api;
    private final Executor executor;
    private final LongSupplier nanos;
    private final RandomGenerator random;

    private Optional<List<InetAddress>> named = Optional.empty(); // until the first lookup has ended
    private Optional<InetAddress> clusterIp = Optional.empty();
    private Optional<Long> unansweredSince = Optional.empty();
    private boolean isLookingUp;
    private long lookedUp;
    private long askedApi;

    /**
     * @param dns the addresses of its name: one in a cluster, those of all pods in a local ensemble
     * @param api its cluster IP, if the API server tells it
     */
    PeersService(
            Supplier<List<InetAddress>> dns,
            Supplier<Optional<InetAddress>> api,
            Executor executor,
            LongSupplier nanos,
            RandomGenerator random) {
        this.dns = dns;
        this.api = api;
        this.executor = executor;
        this.nanos = nanos;
        this.random = random;
        this.lookedUp = nanos.getAsLong() - BETWEEN_LOOKUPS;
        this.askedApi = nanos.getAsLong() - BETWEEN_API_REQUESTS;
    }

    /** Where the next question goes; empty while no address is known. */
    synchronized Optional<InetAddress> next() {
        long now = nanos.getAsLong();
        if (!isLookingUp && now - lookedUp >= BETWEEN_LOOKUPS) {
            isLookingUp = true;
            lookedUp = now;
            executor.execute(() -> setNamed(dns.get()));
        }
        if (now - askedApi >= API_ANSWER_LASTS) {
            clusterIp = Optional.empty();
        }
        unansweredSince = unansweredSince.or(() -> Optional.of(now));
        boolean hasNoAddress =
                clusterIp.isEmpty() && named.filter(List::isEmpty).isPresent();
        if ((hasNoAddress || now - unansweredSince.get() >= PATIENCE) && now - askedApi >= BETWEEN_API_REQUESTS) {
            askedApi = now;
            executor.execute(() -> setClusterIp(api.get()));
        }
        return clusterIp.or(() -> named.filter(all -> !all.isEmpty()).map(all -> all.get(random.nextInt(all.size()))));
    }

    /** A member has answered a question, or the search has ended. */
    synchronized void stopWaiting() {
        unansweredSince = Optional.empty();
    }

    private synchronized void setNamed(List<InetAddress> addresses) {
        named = Optional.of(addresses);
        isLookingUp = false;
    }

    private synchronized void setClusterIp(Optional<InetAddress> address) {
        clusterIp = address;
    }
}
