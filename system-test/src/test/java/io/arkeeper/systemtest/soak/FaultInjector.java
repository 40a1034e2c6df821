package io.arkeeper.systemtest.soak;

import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.disk.SmallVolumes;
import io.arkeeper.systemtest.harness.HeavyWrites;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.network.Link;
import io.arkeeper.systemtest.network.NamespaceNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;

/** Causes the faults of a {@link Step}, and heals the ensemble. */
final class FaultInjector {

    private static final String TICK = "tickTimeMs";
    private static final Duration DEFAULT_TICK = Duration.ofSeconds(2);
    private static final Duration SHORT_TICK = Duration.ofMillis(500); // the longest that a Setting leads to
    private static final int SYNC_TICKS = 5;
    private static final Duration FINDING_LEADER = Duration.ofSeconds(2);

    private final TestEnsemble ensemble;
    private final Optional<NamespaceNetwork> network;
    private final Optional<SlowFsync> fsync;
    private final SoakVolumes volumes;
    private final FileFaults files;
    private final List<Fault> happened = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final List<Thread> heavyWriters = new ArrayList<>();
    private final Set<String> paused = new HashSet<>();
    private final Set<Integer> sizes = new TreeSet<>();
    private Duration tick = SHORT_TICK;
    private int pairs;
    private Optional<Setting> setting = Optional.empty();
    private Optional<CarelessFault> careless = Optional.empty();
    private volatile boolean refusesGrowth; // also read by clients
    private volatile int servers; // also read by clients

    /** @param servers the current number of members */
    FaultInjector(TestEnsemble ensemble, SoakEnvironment environment, int servers) {
        this.ensemble = ensemble;
        this.network = environment.network();
        this.fsync = environment.fsync();
        this.volumes = environment.volumes();
        this.files = environment.files();
        this.servers = servers;
        this.sizes.add(servers);
    }

    int servers() {
        return servers;
    }

    /** The connect string for clients, with the members that are currently wanted. */
    String clients() {
        return members().stream().map(ensemble::clientsOf).collect(Collectors.joining(","));
    }

    /** Whether a careless client, or a volume that other files fill, may have brought the tree to a limit in this round. */
    boolean refusesGrowth() {
        return refusesGrowth;
    }

    List<Fault> happened() {
        return List.copyOf(happened);
    }

    /** All numbers of servers that were wanted. */
    Set<Integer> sizes() {
        return sizes;
    }

    /** How often two faults happened at once. */
    int pairs() {
        return pairs;
    }

    private Duration syncLimit() {
        return tick.multipliedBy(SYNC_TICKS);
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    /** @param moment before which no fault begins, on the clock of {@link System#nanoTime()} */
    void happen(Step step, long moment) throws IOException, InterruptedException {
        Random pick = new Random(step.pick());
        waitABit(step.before().toMillis());
        waitUntil(moment - FINDING_LEADER.toNanos());
        if (step.fault().isOperation()) {
            heal();
        }
        boolean first = inject(step.fault(), step, pick, moment);
        if (step.second().isPresent() && inject(step.second().get(), step, pick, moment) && first) {
            pairs++;
        }
        waitABit(step.after().toMillis());
        if (step.heals()) {
            heal();
        }
        if (step.fault() == Fault.ROLL || step.fault() == Fault.CONFIG) {
            finishRoll();
        }
        violations.addAll(files.violations(ensemble));
    }

    /** Gives the ensemble the size and the ticks at the start of a schedule. */
    void begin(Schedule schedule) throws IOException {
        if (schedule.servers() != servers) {
            scale(schedule.servers());
        }
        heal();
        tick = schedule.defaultTicks() ? DEFAULT_TICK : SHORT_TICK;
        boolean hasDefaultTicks = Long.parseLong(ensemble.memberProperties().get(TICK)) == DEFAULT_TICK.toMillis();
        if (hasDefaultTicks != schedule.defaultTicks()) {
            Setting ticks = new Setting(TICK, "tickTime", Long.toString(tick.toMillis()));
            Setting init = new Setting("initTicks", "initLimit", schedule.defaultTicks() ? "10" : "20");
            ensemble.changeMemberProperties(properties -> init.in(ticks.in(properties)));
            members().parallelStream().forEach(ensemble::stop);
            heal();
        }
    }

    /** Ends all faults, and waits until all members are ready and know the same voters. */
    void heal() throws IOException {
        network.ifPresent(NamespaceNetwork::restore);
        if (fsync.isPresent()) {
            fsync.get().restore();
        }
        paused.forEach(this::resume);
        paused.clear();
        ensemble.pods().restoreNames();
        ensemble.names().forEach(pod -> SmallVolumes.free(ensemble.pods().data(pod)));
        members().forEach(ensemble.pods()::start);
        ensemble.awaitSettled(servers);
        ensemble.awaitVoters(servers);
        await("the heavy writes have ended")
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .until(() -> heavyWriters.stream().noneMatch(Thread::isAlive));
        heavyWriters.clear();
        if (careless.isPresent()) {
            careless.get().end(ensemble.pods().address(members().getFirst()));
            careless = Optional.empty();
            ensemble.awaitVoters(servers);
        }
        files.awaitHealed(ensemble);
    }

    /** Returns whether there was a member for the fault. */
    private boolean inject(Fault fault, Step step, Random pick, long moment) throws IOException, InterruptedException {
        Optional<String> leader = fault.isOfTheLeader() ? Optional.of(leader()) : ensemble.leaderAmong(awake());
        waitUntil(moment);
        List<String> awake = awake();
        List<String> others = awake.stream()
                .filter(pod -> awake.size() == 1 || !leader.filter(pod::equals).isPresent())
                .toList();
        if (others.isEmpty()) {
            return false;
        }
        String first = leader.orElse(others.getFirst());
        String other = any(others, pick);
        switch (fault) {
            case KILL_LEADER -> ensemble.pods().kill(first);
            case KILL_FOLLOWER -> ensemble.pods().kill(other);
            case KILL_ALL -> awake.forEach(ensemble.pods()::kill);
            case STOP_LEADER -> ensemble.pods().delete(first);
            case STOP_FOLLOWER -> ensemble.pods().delete(other);
            case PAUSE_LEADER, PAUSE_FOLLOWER -> {
                if (!pause(fault == Fault.PAUSE_LEADER ? first : other)) {
                    return false;
                }
            }
            case WIPE -> wipe(any(awake, pick));
            case OLD_VOLUME -> putBackOldVolume(pick);
            case MOVE -> move(any(awake, pick), pick.nextInt(20));
            case NO_NAMES -> ensemble.pods().loseNames();
            case ROLL -> ensemble.pods().delete(members().getLast());
            case CONFIG -> {
                change(any(Setting.otherThan(ensemble.memberProperties()), pick));
                ensemble.pods().delete(members().getLast());
            }
            case SCALE -> scale(step.servers());
            case RESCALE -> {
                scale(step.abandoned().orElseThrow());
                waitABit(step.after().toMillis());
                scale(step.servers());
            }
            case SCALE_TO_ONE -> scaleToOneAndBack(pick);
            case CUT_LINK, CUT_ONE_WAY, LOSE_PACKETS, SLOW_DOWN -> troubleOneOf(fault, pick);
            case ISOLATE_LEADER -> isolate(ordinal(first));
            case ISOLATE_FOLLOWER -> isolate(ordinal(other));
            case SILENCE_LEADER -> links().cut(Link.from(ordinal(first), servers));
            case DEAFEN_LEADER -> links().cut(Link.to(ordinal(first), servers));
            case SPLIT_OFF_LEADER -> links().cut(Link.split(minority(ordinal(first), true, pick), servers));
            case SPLIT_OFF_FOLLOWERS -> links().cut(Link.split(minority(ordinal(first), false, pick), servers));
            case STALL_TO_LEADER -> links().stall(Set.of(new Link(ordinal(other), ordinal(first))));
            case STALL_FROM_LEADER -> links().stall(Set.of(new Link(ordinal(first), ordinal(other))));
            case STALL_BETWEEN_FOLLOWERS -> {
                List<Integer> followers = allBut(ordinal(first), pick);
                links().stall(Set.of(new Link(followers.get(0), followers.get(1))));
            }
            case STALL_FROM_MAJORITY, STALL_TO_MAJORITY -> {
                int own = ordinal(first);
                links().stall(allBut(own, pick).stream()
                        .limit(servers / 2 + 1)
                        .map(one -> fault == Fault.STALL_TO_MAJORITY ? new Link(own, one) : new Link(one, own))
                        .collect(Collectors.toSet()));
            }
            case STALL_FROM_CLIENTS -> links().stallFromClients(ordinal(any(awake, pick)));
            case STALL_TO_CLIENTS -> links().stallToClients(ordinal(any(awake, pick)));
            case SLOW_FSYNC_ONE -> delayFsync(List.of(any(awake, pick)));
            case SLOW_FSYNC_ALL -> delayFsync(members());
            case HANG_DISK_LEADER -> hangDisk(first, other);
            case HANG_DISK_FOLLOWER -> hangDisk(other, first);
            case FILL_ONE -> fill(any(awake, pick));
            case FILL_ALL -> awake.forEach(this::fill);
            case CUT_POWER_LEADER -> cutPower(List.of(first), pick);
            case CUT_POWER_FOLLOWER -> cutPower(List.of(other), pick);
            case CUT_POWER_ALL -> cutPower(members(), pick);
            case DAMAGE_STOPPED -> files.damageStopped(ensemble, anyMinority(pick), members(), pick);
            case DAMAGE_RUNNING -> files.damageRunning(ensemble, anyMinority(pick), pick);
            case CARELESS_GROWTH, CARELESS_LOAD -> {
                if (careless.isPresent()) {
                    return false; // members promise to withstand one
                }
                refusesGrowth |= fault == Fault.CARELESS_GROWTH;
                String address = ensemble.pods().address(any(awake, pick));
                careless = Optional.of(new CarelessFault(fault == Fault.CARELESS_GROWTH, address, pick));
            }
        }
        happened.add(fault);
        return true;
    }

    private List<String> members() {
        return ensemble.names().subList(0, servers);
    }

    /** The members whose process runs and does not hang. */
    private List<String> awake() {
        List<String> running = ensemble.running();
        return members().stream()
                .filter(running::contains)
                .filter(pod -> !paused.contains(pod))
                .toList();
    }

    private String leader() throws IOException {
        Optional<String> leader = ensemble.leaderAmong(awake());
        if (leader.isPresent()) {
            return leader.get();
        }
        heal();
        return ensemble.awaitLeader(members());
    }

    private int ordinal(String pod) {
        return ensemble.names().indexOf(pod);
    }

    private NamespaceNetwork links() {
        return network.orElseThrow(() -> new IllegalStateException("links cannot be cut here, and yet it was planned"));
    }

    private void troubleOneOf(Fault fault, Random pick) {
        int one = pick.nextInt(servers);
        int other = (one + 1 + pick.nextInt(servers - 1)) % servers;
        switch (fault) {
            case CUT_LINK -> links().cut(Link.between(one, other));
            case CUT_ONE_WAY -> links().cut(Set.of(new Link(one, other)));
            case LOSE_PACKETS -> links().lose(one);
            case SLOW_DOWN -> links().slowDown(one);
            default -> throw new IllegalArgumentException(fault.name());
        }
    }

    private void isolate(int member) {
        links().cut(Link.split(Set.of(member), servers));
        links().cutFromClients(member);
    }

    private void hangDisk(String pod, String writtenThrough) throws IOException {
        fsync.orElseThrow().hang(pod);
        heavyWriters.add(Thread.ofPlatform().daemon().name("heavy-writes").start(() -> {
            try {
                HeavyWrites.through(ensemble.clientsOf(writtenThrough));
            } catch (IOException | InterruptedException | KeeperException | RuntimeException e) {
                // this or another fault has ended its connection
            }
        }));
    }

    /** 2.5 s with the default ticks: longer than a tick, but within {@code syncLimit}. */
    private void delayFsync(List<String> pods) throws IOException {
        for (String pod : pods) {
            fsync.orElseThrow().delay(pod, syncLimit().dividedBy(4));
        }
    }

    /** The other members, in a random order. */
    private List<Integer> allBut(int certain, Random pick) {
        List<Integer> others = IntStream.range(0, servers)
                .filter(member -> member != certain)
                .boxed()
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(others, pick);
        return others;
    }

    /** The largest minority, with or without a certain member. */
    private Set<Integer> minority(int certain, boolean withIt, Random pick) {
        List<Integer> candidates = allBut(certain, pick);
        if (withIt) {
            candidates.addFirst(certain);
        }
        return Set.copyOf(candidates.subList(0, servers / 2));
    }

    private List<String> anyMinority(Random pick) {
        return minority(pick.nextInt(servers), true, pick).stream()
                .sorted()
                .map(ensemble::pod)
                .toList();
    }

    private void cutPower(List<String> pods, Random pick) throws IOException {
        volumes.cutPower(pods, pick);
        pods.forEach(paused::remove);
        pods.forEach(ensemble.pods()::start);
    }

    private boolean pause(String pod) {
        try {
            ensemble.pods().pause(pod);
            paused.add(pod);
            return true;
        } catch (IllegalStateException e) {
            return false; // an earlier fault ended it just now
        }
    }

    private void resume(String pod) {
        try {
            ensemble.pods().resume(pod);
        } catch (IllegalStateException e) {
            // another fault ended it meanwhile
        }
    }

    /**
     * Wipes one volume, and only while all other members are healthy, because the ensemble cannot recover from losing
     * more.
     */
    private void wipe(String pod) throws IOException {
        ensemble.stop(pod);
        ensemble.wipe(pod);
        volumes.flush();
        ensemble.pods().start(pod);
    }

    /**
     * A minority misses writes, and one more member loses them with its volume. Together they are a majority, and start first.
     * The record must be ahead of each of them, because nothing else shows what they lack.
     */
    private void putBackOldVolume(Random pick) throws IOException {
        List<String> shuffled = new ArrayList<>(members());
        Collections.shuffle(shuffled, pick);
        List<String> stale = shuffled.subList(0, servers / 2 + 1);
        String copied = stale.getFirst();
        ensemble.stop(copied);
        ensemble.copyVolume(copied);
        long newestStale = lastLogged(copied);
        heal();
        for (String lagging : stale.subList(1, stale.size())) {
            ensemble.stop(lagging);
            newestStale = Math.max(newestStale, lastLogged(lagging));
        }
        if (pick.nextBoolean()) { // the writes get an epoch that no stale member knows
            String leader = ensemble.awaitLeader(awake());
            ensemble.stop(leader);
            ensemble.pods().start(leader);
        }
        ensemble.awaitRecord(newestStale + 1);
        members().parallelStream().forEach(ensemble::stop);
        ensemble.putBackVolume(copied);
        volumes.flush();
        stale.forEach(ensemble.pods()::start);
    }

    private long lastLogged(String pod) throws IOException {
        return ensemble.files(pod).readForStart().restorable();
    }

    /** The member that is down keeps a configuration in which it and the removed members are a majority. */
    private void scaleToOneAndBack(Random pick) throws IOException {
        int before = servers;
        List<String> others = members().subList(1, before);
        ensemble.stop(any(others, pick));
        ensemble.awaitLeader(awake());
        scale(1);
        heal();
        ensemble.stop(ensemble.pod(0));
        scale(before);
    }

    private void fill(String pod) {
        refusesGrowth = true;
        SmallVolumes.fill(ensemble.pods().data(pod), 0);
    }

    private void move(String pod, int number) {
        int ordinal = ordinal(pod);
        String address = network.map(own -> own.address(ordinal, number))
                .orElse("127.0.211.%d".formatted(20 + ordinal + 10 * number));
        if (fsync.filter(disks -> disks.hangs(pod)).isPresent()) {
            ensemble.pods().kill(pod, false); // as the kubelet would, after the whole grace period
        }
        ensemble.stop(pod);
        ensemble.pods().move(pod, address);
        ensemble.pods().start(pod);
    }

    private void scale(int to) {
        int before = servers;
        sizes.add(to);
        servers = to;
        ensemble.scale(to);
        if (to > before) {
            ensemble.names().subList(before, to).forEach(ensemble.pods()::start);
        } else {
            ensemble.names().subList(to, before).parallelStream().forEach(ensemble.pods()::stop);
        }
    }

    private void change(Setting wanted) {
        setting = Optional.of(wanted);
        ensemble.changeMemberProperties(wanted::in);
    }

    /** The first was restarted already; the others follow in the order in which a StatefulSet does it. */
    private void finishRoll() throws IOException {
        for (String pod : members().reversed().subList(1, servers)) {
            ensemble.pods().delete(pod);
            heal();
        }
        if (setting.isPresent()) {
            for (String pod : members()) {
                List<String> zooCfg =
                        Files.readAllLines(ensemble.pods().data(pod).resolve("conf/zoo.cfg"));
                if (!setting.get().isIn(zooCfg)) {
                    violations.add("%s was restarted and does not have %s".formatted(pod, setting.get()));
                }
            }
        }
    }

    private static <T> T any(List<T> candidates, Random pick) {
        return candidates.get(pick.nextInt(candidates.size()));
    }

    /** A pause of the schedule itself, not a wait for something. */
    private static void waitABit(long millis) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(millis);
    }

    private static void waitUntil(long moment) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(moment - System.nanoTime());
    }
}
