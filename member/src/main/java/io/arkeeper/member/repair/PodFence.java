package io.arkeeper.member.repair;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Topology;
import io.arkeeper.core.Verdict;
import io.arkeeper.member.disk.FenceFile;
import io.arkeeper.member.status.MemberContext;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses of pods that {@code arkeeper member replace} has deleted on a dead node. If the node was only cut off,
 * such a pod runs on beside its successor, with the same id and older data. This member exchanges no votes with it and
 * does not lead it.
 *
 * <p>Kubernetes reuses addresses. So once DNS caches have forgotten the deleted pod, an address is accepted while a
 * member's name resolves to it.
 *
 * <p>HTTP threads add addresses under this object's lock, which also guards {@code file}. An address is on the volume
 * before it is refused. The server's threads call {@link #test} without the lock.
 */
public final class PodFence implements Predicate<InetAddress> {
    private static final Logger LOG = LoggerFactory.getLogger(PodFence.class);
    /** Four times the usual TTL of a cluster's DNS. */
    private static final Duration MAX_DNS_CACHE_AGE = Duration.ofMinutes(2);

    private final Function<String, Verdict> mayFence;
    private final Predicate<InetAddress> isOfAMember;
    private final InstantSource clock;
    private final Map<InetAddress, Instant> fenced = new ConcurrentHashMap<>();
    private Optional<FenceFile> file = Optional.empty();

    /**
     * @param mayFence judges a pod's name
     * @param isOfAMember whether a member's name resolves to an address
     */
    PodFence(Function<String, Verdict> mayFence, Predicate<InetAddress> isOfAMember, InstantSource clock) {
        this.mayFence = mayFence;
        this.isOfAMember = isOfAMember;
        this.clock = clock;
    }

    public static PodFence of(MemberContext context) {
        Predicate<MemberId> serves =
                id -> context.questions().ask(Set.of(id)).get(id).serves();
        Topology topology = context.settings().topology();
        return new PodFence(
                pod -> judge(context.self(), pod, context.others(), serves),
                address -> context.others().stream().anyMatch(id -> resolvesTo(topology.host(id), address)),
                InstantSource.system());
    }

    public synchronized void open(FenceFile own) {
        fenced.putAll(own.read());
        file = Optional.of(own);
    }

    /** @param body the pod's name and its addresses, separated by spaces */
    public synchronized Verdict add(String body) {
        List<String> words = List.of(body.split(" "));
        List<InetAddress> addresses = addresses(words.subList(1, words.size()));
        if (addresses.isEmpty()) {
            return Verdict.no(
                    "the order is not understood, expected a pod and its addresses; run 'arkeeper member replace'");
        }
        Verdict verdict = file.isEmpty()
                ? Verdict.no("it has not started its server yet; try again")
                : mayFence.apply(words.getFirst());
        if (verdict.yes()) {
            Map<InetAddress, Instant> all = new HashMap<>(fenced);
            addresses.forEach(address -> all.put(address, clock.instant()));
            file.orElseThrow().write(all);
            fenced.putAll(all);
            LOG.info(
                    "refuses {} from now on: pod {} is being replaced",
                    addresses.stream().map(InetAddress::getHostAddress).toList(),
                    words.getFirst());
        }
        return verdict;
    }

    private static List<InetAddress> addresses(List<String> literals) {
        try {
            return literals.stream().map(InetAddress::ofLiteral).toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Whether connections from and to this address are refused. */
    @Override
    public boolean test(InetAddress address) {
        Instant since = fenced.get(address);
        return since != null
                && (Duration.between(since, clock.instant()).abs().compareTo(MAX_DNS_CACHE_AGE) < 0
                        || !isOfAMember.test(address));
    }

    /** A member that serves may hold acknowledged writes that most others lack, although its node is not ready. */
    static Verdict judge(MemberIdentity self, String pod, Collection<MemberId> others, Predicate<MemberId> serves) {
        return others.stream()
                .filter(id -> self.podName(id).equals(pod))
                .findFirst()
                .map(id ->
                        serves.test(id) ? Verdict.no(pod + " still serves") : Verdict.yes("refuses the old pod " + pod))
                .orElseGet(() -> Verdict.no(pod + " is not another member of its ensemble"));
    }

    private static boolean resolvesTo(String host, InetAddress address) {
        try {
            return List.of(InetAddress.getAllByName(host)).contains(address);
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
