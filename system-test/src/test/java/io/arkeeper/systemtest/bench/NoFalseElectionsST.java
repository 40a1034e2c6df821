package io.arkeeper.systemtest.bench;

import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.bench.IdleSessions.Losses;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.server.util.ZxidUtils;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code make test-elections}: three members with the default ticks keep their leader, although the processors are
 * saturated, the heaps are mostly full, and snapshots are written all the time. One follower joins again and again with an
 * empty volume, so that the majority mostly depends on the other one. Idle clients lose no more connections and sessions
 * than they do afterwards with plain ZooKeeper under the same load.
 */
@EnabledIfSystemProperty(named = "elections.minutes", matches = "[0-9]+")
final class NoFalseElectionsST {

    private static final Duration TIME = Duration.ofMinutes(Long.getLong("elections.minutes", 0));
    private static final int ZNODES = Integer.getInteger("elections.znodes", 1_000_000);
    private static final int HEAP_MIB = Integer.getInteger("elections.heap.mib", 2048); // the chart's default
    private static final int FULL_PERCENT = Integer.getInteger("elections.heap.percent", 65); // of live objects
    private static final long HEAP_BYTES = (long) HEAP_MIB << 20;
    private static final int BYTES = 1024;
    private static final double STEP = 0.75; // of what is missing, because a znode takes more than its data
    private static final int AT_ONCE = 50; // creates
    private static final int SERVERS = 3;
    private static final int SUBNET = 229;
    private static final Duration JOIN = Duration.ofMinutes(10);
    private static final List<String> SETTINGS = List.of(
            "initTicks=300",
            "zooCfg.snapCount=4000",
            "limits.treePercent=0"); // the limit would keep the heaps from filling

    private static final String PLAIN_SETTINGS = "initLimit=300\nsnapCount=4000\n";
    private static final Pattern GC_PAUSE = Pattern.compile(" Pause (\\w+) .* ([0-9.]+)ms$", Pattern.MULTILINE);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path work;

    private Commands commands;
    private boolean plain;
    private final List<Server> servers = new ArrayList<>();
    private final Set<Path> snapshots = new HashSet<>();

    private void startServers() throws IOException {
        commands = new Commands(Checkout.member(), work.resolve(side()), SERVERS, HEAP_MIB + "m", SETTINGS);
        commands.wantServers(SERVERS);
        for (int ordinal = 0; ordinal < SERVERS; ordinal++) {
            servers.add(start(ordinal));
        }
        awaitAll();
    }

    @AfterEach
    void stopServers() throws IOException {
        for (Server server : servers) {
            server.close();
        }
        servers.clear();
        snapshots.clear();
    }

    @Test
    void theLeaderStays_andClientsLoseNoMoreThanWithPlainZooKeeper() throws Exception {
        SoftAssertions checks = new SoftAssertions();
        Losses ofMembers = overload(checks);
        stopServers();
        commands.deleteData();
        plain = true;
        Losses ofPlain = overload(checks);

        checks.assertThat(ofMembers.connections()).as("lost connections").isLessThanOrEqualTo(ofPlain.connections());
        checks.assertThat(ofMembers.sessions()).as("lost sessions").isLessThanOrEqualTo(ofPlain.sessions());
        checks.assertAll();
    }

    private String side() {
        return plain ? "plain" : "members";
    }

    private Losses overload(SoftAssertions checks) throws Exception {
        startServers();
        fill();
        awaitAll(); // measuring a heap stops its member, which may cause an election
        int leader = withMode("leader").getFirst();
        int follower = withMode("follower").getFirst();
        int joiner = withMode("follower").getLast();
        List<Integer> steady = List.of(leader, follower);
        Map<Integer, Integer> gcLogged =
                Map.of(leader, gcLog(leader).length(), follower, gcLog(follower).length());
        noteSnapshots(steady);
        int snapshotsBefore = snapshots.size();
        Instant begin = Instant.now();
        System.out.printf("%s: zk-%d leads, zk-%d joins; the logs are in %s%n", begin, leader, joiner, work);
        Set<Long> epochs = new TreeSet<>();
        int joins = 0;
        long written;
        double busy;
        Losses losses;
        try (ZooKeeper client = connect(follower);
                IdleSessions idle = new IdleSessions(
                        steady.stream().map(NoFalseElectionsST::clients).toList());
                ProcessorHog hog = new ProcessorHog();
                RandomWrites writes = new RandomWrites(client, ZNODES, BYTES)) {
            epochs.add(epoch(follower));
            while (Instant.now().isBefore(begin.plus(TIME)) && writes.epochs().size() <= 1) {
                joinWithEmptyVolume(joiner, steady);
                System.out.printf("%s: join %d, %,d writes%n", Instant.now(), ++joins, writes.acknowledged());
            }
            epochs.add(epoch(follower));
            epochs.addAll(writes.epochs());
            written = writes.acknowledged();
            busy = hog.busyPercent();
            losses = idle.losses();
        }
        Duration took = Duration.between(begin, Instant.now());
        MatchResult pause = longestGcPause(gcLogged);
        if (!plain && FULL_PERCENT < 80) {
            checks.assertThat(Files.readString(log(leader)))
                    .as("the leader's log, which says when the short limit of silence is off")
                    .doesNotContain(LogSentence.HEAP_NEARLY_FULL.text());
        }
        double full = Math.min(livePercent(leader), livePercent(follower));
        int complete = snapshots.size() - snapshotsBefore - steady.size(); // the last of each may not be

        System.out.printf(
                Locale.ROOT,
                "%s: %d elections in %d s: processors %.1f %% busy, heaps of %d MiB %.0f %% full of live objects, %,d znodes of 1 KiB,"
                        + " %,d writes, %d snapshots, %d joins with an empty volume; longest GC pause %s ms (%s);"
                        + " %d idle clients lost %d connections and %d sessions%n",
                side(),
                epochs.size() - 1,
                took.toSeconds(),
                busy,
                HEAP_MIB,
                full,
                ZNODES,
                written,
                complete,
                joins,
                pause.group(2),
                pause.group(1),
                losses.clients(),
                losses.connections(),
                losses.sessions());
        if (!plain) {
            checks.assertThat(epochs).as("epochs").hasSize(1);
        }
        checks.assertThat(busy).as("percent of processor time used").isGreaterThan(95);
        checks.assertThat(full).as("percent of the heap that is live").isGreaterThan(FULL_PERCENT - 5.0);
        checks.assertThat(complete).as("snapshots").isGreaterThanOrEqualTo(steady.size());
        checks.assertThat(joins).as("joins").isGreaterThan(1);
        return losses;
    }

    /** Adds larger znodes until the heap is full enough. They are small beside the heap, as the commit log keeps 500. */
    private void fill() throws Exception {
        try (ZooKeeper client = connect(0)) {
            Znodes.create(client, ZNODES, BYTES);
            client.create("/ballast", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            writeSome(client);
        }
        int bytes = (int) (HEAP_BYTES >> 16);
        RandomData data = new RandomData(bytes);
        for (double live = livePercent(0); live < FULL_PERCENT - 1; live = livePercent(0)) {
            long missing = (long) ((FULL_PERCENT - live) / 100 * HEAP_BYTES * STEP / bytes);
            awaitAll();
            try (ZooKeeper client = connect(0)) {
                for (long added = 1; added <= missing; added++) {
                    client.create(
                            "/ballast/",
                            data.next(),
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT_SEQUENTIAL,
                            (_, _, _, _) -> {},
                            null);
                    if (added % AT_ONCE == 0) {
                        client.exists("/", false); // is answered after them
                    }
                }
                writeSome(client);
            }
            for (int ordinal = 0; ordinal < SERVERS; ordinal++) {
                purge(ordinal);
            }
        }
    }

    private void purge(int ordinal) throws IOException {
        if (plain) {
            commands.purgePlain(ordinal);
        } else {
            commands.purgeMember(ordinal);
        }
    }

    /** The heap then has what the load needs, and the commit log has no large znodes. */
    private static void writeSome(ZooKeeper client) throws InterruptedException {
        try (RandomWrites writes = new RandomWrites(client, ZNODES, BYTES)) {
            await("writes are acknowledged").atMost(JOIN).until(() -> writes.acknowledged() > 1_000);
        }
    }

    private void joinWithEmptyVolume(int joiner, List<Integer> steady) throws Exception {
        servers.get(joiner).process().destroyForcibly().waitFor();
        if (plain) {
            commands.wipePlain(joiner);
        } else {
            commands.emptyMember(joiner);
        }
        servers.set(joiner, start(joiner));
        await("the member with an empty volume follows")
                .atMost(JOIN)
                .pollInterval(Duration.ofSeconds(1))
                .failFast(
                        "a member has ended",
                        () -> servers.stream()
                                .anyMatch(server -> !server.process().isAlive()))
                .until(() -> {
                    noteSnapshots(steady);
                    return servers.get(joiner).srvr().contains("Mode: follower");
                });
    }

    /** Also deletes the old ones, which would fill the disk. */
    private void noteSnapshots(List<Integer> members) throws IOException {
        for (int ordinal : members) {
            if (snapshots.addAll(plain ? commands.snapshotsOfPlain(ordinal) : commands.snapshotsOfMember(ordinal))) {
                purge(ordinal);
            }
        }
    }

    private Server start(int ordinal) throws IOException {
        String gcLog = "-Xlog:gc:file=%s:utctime:filecount=0".formatted(gcFile(ordinal));
        ProcessBuilder command = plain
                ? commands.plain(Commands.addresses(SUBNET), ordinal, Optional.empty(), PLAIN_SETTINGS)
                : commands.member(SUBNET, ordinal, gcLog);
        if (plain) {
            command.command().add(1, gcLog);
        }
        return Server.start(command, Commands.address(SUBNET, ordinal), log(ordinal));
    }

    private Path log(int ordinal) {
        return work.resolve("%s-%d.log".formatted(side(), ordinal));
    }

    private void awaitAll() throws IOException {
        for (Server server : servers) {
            server.millisUntilServing(JOIN);
        }
    }

    private List<Integer> withMode(String mode) {
        return await("a member has the mode " + mode)
                .atMost(JOIN)
                .until(
                        () -> IntStream.range(0, SERVERS)
                                .filter(ordinal -> servers.get(ordinal).srvr().contains("Mode: " + mode))
                                .boxed()
                                .toList(),
                        found -> found.size() == (mode.equals("leader") ? 1 : SERVERS - 1));
    }

    private static ZooKeeper connect(int ordinal) throws IOException, InterruptedException {
        return Members.connect(clients(ordinal), new ZKClientConfig());
    }

    private static String clients(int ordinal) {
        return Commands.address(SUBNET, ordinal) + ":" + Members.CLIENTS;
    }

    private static long epoch(int ordinal) throws Exception {
        try (ZooKeeper client = connect(ordinal)) {
            return ZxidUtils.getEpochFromZxid(
                    client.setData("/", new byte[0], -1).getMzxid());
        }
    }

    private double livePercent(int ordinal) throws IOException {
        return 100.0 * servers.get(ordinal).liveHeapBytes() / HEAP_BYTES;
    }

    private Path gcFile(int ordinal) {
        return work.resolve("%s-gc-%d.log".formatted(side(), ordinal));
    }

    private String gcLog(int ordinal) throws IOException {
        return Files.readString(gcFile(ordinal));
    }

    /** @param from where to begin in the log of each member */
    private MatchResult longestGcPause(Map<Integer, Integer> from) throws IOException {
        List<MatchResult> pauses = new ArrayList<>();
        for (Map.Entry<Integer, Integer> member : from.entrySet()) {
            GC_PAUSE.matcher(gcLog(member.getKey()).substring(member.getValue()))
                    .results()
                    .forEach(pauses::add);
        }
        return Collections.max(pauses, Comparator.comparingDouble(pause -> Double.parseDouble(pause.group(2))));
    }
}
