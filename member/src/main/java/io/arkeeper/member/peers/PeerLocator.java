package io.arkeeper.member.peers;

import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Topology;
import io.arkeeper.member.names.KnownAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the addresses of other members while DNS caches have their former ones, or none.
 *
 * <p>A starting member asks the {@link PeersService} again and again which member answers, and calls each one at the
 * address in its answer. The called member then searches for the caller in the same way. It never takes the address
 * that a caller names, because any pod may reach {@code httpPort}, while only members are behind the Service.
 *
 * <p>A found address replaces the answer of DNS for a few minutes, and only while its member answers there.
 */
public final class PeerLocator implements AutoCloseable {

    /** Asks which member answers at an address. */
    interface Question {
        /**
         * @param caller makes the answering member search for this one
         * @return empty if no member of this ensemble answers, or one that does not know the question
         */
        Optional<MemberAddress> ask(String host, InetAddress address, Optional<MemberAddress> caller)
                throws IOException;
    }

    /**
     * @param check the time between two checks of a found address
     * @param keep how long a found address is used
     */
    record Times(Duration check, Duration keep) {}

    private static final Logger LOG = LoggerFactory.getLogger(PeerLocator.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Times TIMES = new Times(Duration.ofSeconds(1), Duration.ofMinutes(3));
    private static final int MOST_QUESTIONS = 64; // at once; a question to a deleted pod gets no answer
    private static final Executor THREADS =
            task -> Thread.ofVirtual().name("peer-search").start(task);

    private final MemberIdentity self;
    private final Topology topology;
    private final KnownAddresses known;
    private final Consumer<MemberId> onFound;
    private final Question question;
    private final Times times;
    private final long created = System.nanoTime();
    private final SearchSchedule schedule = new SearchSchedule(System::nanoTime);
    private final Semaphore questions = new Semaphore(MOST_QUESTIONS);
    private final Set<MemberAddress> unconfirmed = ConcurrentHashMap.newKeySet();
    private final Map<MemberId, Found> found = new HashMap<>(); // guarded by this
    private volatile Optional<Thread> searcher = Optional.empty();
    private volatile boolean closed;

    private record Found(MemberAddress member, long at) {}

    /** @param onFound is told when a member's name has got a found address */
    public PeerLocator(MemberIdentity self, Topology topology, Consumer<MemberId> onFound) {
        this(
                self,
                topology,
                KnownAddresses.OF_PROCESS,
                onFound,
                new AddressQuestion(self, topology.ports().http()),
                TIMES);
    }

    PeerLocator(
            MemberIdentity self,
            Topology topology,
            KnownAddresses known,
            Consumer<MemberId> onFound,
            Question question,
            Times times) {
        this.self = self;
        this.topology = topology;
        this.known = known;
        this.onFound = onFound;
        this.question = question;
        this.times = times;
    }

    /**
     * Begins to search for the other members; an observer needs only the voters.
     *
     * @param bindAddress its own address from now on; without one, the pod's {@code /etc/hosts} has it
     * @param clusterIp asks the API server for the Service's address
     */
    public void start(Optional<InetAddress> bindAddress, Supplier<Optional<InetAddress>> clusterIp) {
        bindAddress.ifPresent(address -> known.put(topology.host(self.id()), address));
        start(new PeersService(
                () -> resolve(topology.peersHost()), clusterIp, THREADS, System::nanoTime, new Random()));
    }

    void start(PeersService service) {
        known.setMembersDomain(topology.membersDomain());
        topology.wanted().forEach(this::searchFor);
        if (!self.isObserver()) {
            topology.wantedObservers().forEach(this::searchFor);
        }
        Thread thread = Thread.ofPlatform().daemon().name("peer-search").unstarted(() -> search(service));
        searcher = Optional.of(thread);
        thread.start();
    }

    /** Empty while its own name does not resolve. */
    public Optional<MemberAddress> own() {
        String host = topology.host(self.id());
        return known.find(host)
                .or(() -> resolve(host).stream().findFirst())
                .map(address -> new MemberAddress(self.id(), address));
    }

    /** Searches for a caller, unless it was found at the address that it names. */
    public synchronized void calledBy(MemberAddress caller) {
        if (!isFound(caller)) {
            searchFor(caller.id());
        }
    }

    private synchronized boolean isFound(MemberAddress member) {
        Found last = found.get(member.id());
        return last != null && last.member().equals(member);
    }

    private void searchFor(MemberId id) {
        if (!id.equals(self.id())) {
            schedule.add(id);
            searcher.ifPresent(LockSupport::unpark);
        }
    }

    private void search(PeersService service) {
        while (!closed) {
            try {
                searchOnce(service);
            } catch (RuntimeException | Error e) {
                LOG.warn("the search for other members failed; trying again", e);
                pause(RETRY_INTERVAL);
            }
        }
    }

    private void searchOnce(PeersService service) {
        Optional<Duration> pause = schedule.pause();
        if (pause.isEmpty()) {
            service.stopWaiting();
            LockSupport.park();
        } else {
            service.next()
                    .filter(_ -> questions.tryAcquire())
                    .ifPresent(address -> THREADS.execute(() -> askService(service, address)));
            pause(pause.get());
        }
    }

    /** A new search ends the pause, but not its first part: callers must not raise the rate of questions. */
    private void pause(Duration pause) {
        try {
            Thread.sleep(SearchSchedule.QUICK);
            LockSupport.parkNanos(pause.minus(SearchSchedule.QUICK).toNanos());
        } catch (InterruptedException e) {
            closed = true;
        }
    }

    private void askService(PeersService service, InetAddress address) {
        try {
            Optional<MemberAddress> answer = question.ask(topology.peersHost(), address, Optional.empty());
            answer.ifPresent(_ -> service.stopWaiting());
            answer.filter(member -> schedule.has(member.id())).ifPresent(this::confirm);
        } catch (IOException e) {
            LOG.debug("no answer through {} at {}: {}", topology.peersHost(), address.getHostAddress(), e.toString());
        } finally {
            questions.release();
        }
    }

    private void confirm(MemberAddress member) {
        if (unconfirmed.add(member)) {
            try {
                if (answers(member) && use(member)) {
                    onFound.accept(member.id());
                }
            } finally {
                unconfirmed.remove(member);
            }
        }
    }

    /** Only a starting member names itself. Otherwise two members would renew each other's address for ever. */
    private boolean answers(MemberAddress member) {
        boolean isStarting = System.nanoTime() - created < SearchSchedule.LONGEST.toNanos();
        try {
            return question.ask(topology.host(member.id()), member.address(), isStarting ? own() : Optional.empty())
                    .equals(Optional.of(member));
        } catch (IOException e) {
            return false;
        }
    }

    /** @return whether the address is new */
    private synchronized boolean use(MemberAddress member) {
        schedule.remove(member.id());
        if (closed || isFound(member)) {
            return false;
        }
        Found now = new Found(member, System.nanoTime());
        found.put(member.id(), now);
        known.put(topology.host(member.id()), member.address());
        LOG.info(
                "found {} at {} through the Service {}",
                self.podName(member.id()),
                member.address().getHostAddress(),
                topology.peersService());
        THREADS.execute(() -> watch(now));
        return true;
    }

    private void watch(Found watched) {
        boolean answers = true;
        while (answers
                && isInUse(watched)
                && System.nanoTime() - watched.at() < times.keep().toNanos()) {
            LockSupport.parkNanos(times.check().toNanos());
            answers = closed || answers(watched.member());
        }
        if (forget(watched) && !answers) {
            searchFor(watched.member().id()); // it may have been too busy to answer
        }
    }

    private synchronized boolean isInUse(Found watched) {
        return !closed && watched.equals(found.get(watched.member().id()));
    }

    private synchronized boolean forget(Found watched) {
        boolean wasInUse = found.remove(watched.member().id(), watched);
        if (wasInUse) {
            known.remove(topology.host(watched.member().id()));
        }
        return wasInUse;
    }

    private static List<InetAddress> resolve(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    @Override
    public void close() {
        closed = true;
        searcher.ifPresent(LockSupport::unpark);
    }
}
