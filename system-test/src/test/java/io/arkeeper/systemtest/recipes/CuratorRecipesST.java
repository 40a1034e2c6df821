package io.arkeeper.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.HeapShares;
import io.arkeeper.systemtest.bench.PlainServers;
import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.harness.EnsembleDiagnosis;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.recipes.RecipeRun.Fault;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Within the documented limits, the recipes of Curator that work on plain ZooKeeper work on members. Both sides run the same
 * tests, with a heap of 128 MiB and the default ticks. Recipes swallow errors, so the tests assert what an application sees.
 *
 * <p>The system property {@code recipes.seed} chooses the clients' servers, the data and the order of faults. To run one side or
 * one part: {@code scripts/test long -Dit.test='CuratorRecipesST$Members#twoTreeCaches*'}.
 */
@Tag("long")
final class CuratorRecipesST {

    private static final long SEED = Long.getLong("recipes.seed", 20_261_229L);
    private static final long TREE_LIMIT = new HeapShares(128L << 20, HeapShares.DEFAULT_TREE_PERCENT).tree();
    private static final List<Integer> ALL = List.of(0, 1, 2);

    @Nested
    final class Members extends Parts {

        private TestEnsemble ensemble;

        Members() {
            super("members", true);
        }

        @Override
        List<String> start() {
            ensemble = TestEnsemble.started(root.resolve("pods"), TestRelease.WITH_DEFAULT_TICKS.with(disks.values()));
            ensemble.pods().automaticRestarts(false);
            return ensemble.names().stream().map(ensemble.pods()::address).toList();
        }

        @Override
        int leader() {
            return ensemble.names().indexOf(ensemble.leader());
        }

        @Override
        void restart(List<Integer> ordinals) {
            List<String> pods = ordinals.stream().map(ensemble::pod).toList();
            pods.forEach(ensemble.pods()::kill);
            pods.forEach(ensemble::awaitEnd);
            pods.forEach(ensemble.pods()::start);
            ensemble.awaitReady();
        }

        @Override
        String diagnosis() {
            return new EnsembleDiagnosis(ensemble).text();
        }

        @Override
        void stop() {
            if (ensemble != null) {
                ensemble.close();
            }
        }
    }

    @Nested
    final class Plain extends Parts {

        private PlainServers servers;

        Plain() {
            super("plain ZooKeeper", false);
        }

        @Override
        List<String> start() throws IOException {
            List<String> addresses = List.of("127.0.211.1", "127.0.211.2", "127.0.211.3");
            servers = new PlainServers(
                    new PlainServers.Setup(
                            Checkout.member(), root.resolve("plain"), addresses::get, Optional.empty(), "", ""),
                    (command, ordinal) -> command.environment().putAll(disks.environment(pod(ordinal))));
            servers.awaitServing();
            return addresses;
        }

        @Override
        int leader() {
            return servers.awaitLeader();
        }

        @Override
        void restart(List<Integer> ordinals) throws IOException, InterruptedException {
            servers.restart(ordinals);
        }

        @Override
        String diagnosis() {
            return "The test asks too much if plain ZooKeeper fails it.";
        }

        @Override
        void stop() {
            if (servers != null) {
                servers.close();
            }
        }
    }

    abstract static class Parts {

        @TempDir
        Path root;

        SlowFsync disks;
        private final String side;
        private final boolean refusesGrowth;
        private final Random random = new Random(SEED);
        private Clients clients;
        private RecipeRun run;

        Parts(String side, boolean refusesGrowth) {
            this.side = side;
            this.refusesGrowth = refusesGrowth;
        }

        /** Starts three servers, and returns their addresses when all serve. */
        abstract List<String> start() throws IOException;

        abstract int leader();

        /** Kills these servers, starts them again, and waits until all serve. */
        abstract void restart(List<Integer> ordinals) throws IOException, InterruptedException;

        abstract String diagnosis();

        abstract void stop();

        @BeforeEach
        void prepare() throws IOException {
            disks = SlowFsync.compiledIn(root);
            clients = new Clients(start(), random);
            run = new RecipeRun("%s with -Drecipes.seed=%d".formatted(side, SEED), random, clients, this::diagnosis);
        }

        @AfterEach
        void close() {
            try {
                if (run != null) {
                    run.close();
                }
            } finally {
                stop();
            }
        }

        @Test
        void allRecipesWorkThroughRestartsAndSlowDisks() throws Exception {
            List<CuratorFramework> contenders = clients.anywhere(6);
            for (ExclusiveTurns.Kind kind : ExclusiveTurns.Kind.values()) {
                run.add(new ExclusiveTurns(kind, contenders));
            }
            for (CachedZnodes.Kind kind : CachedZnodes.Kind.values()) {
                run.add(new CachedZnodes(kind, 1_000, clients.anywhere(), clients.anywhere()));
            }
            run.add(new RotatingSelectors(contenders));
            run.add(new DiscoveredServices(50, clients.anywhere(), clients.anywhere()));
            run.add(new QueuedMessages(5, 1_000, clients.anywhere(), clients.anywhere()));
            run.add(new KeptNode(clients.anywhere(), clients.anywhere()));

            List<Fault> faults = new ArrayList<>(List.of(
                    restartOfTheLeader(),
                    new Fault("a follower restarts", () -> restart(List.of(anyFollower()))),
                    new Fault("all servers restart", () -> restart(ALL)),
                    slowDisks(),
                    new Fault("the leader's fsync takes 500 ms", () -> delay(List.of(leader()), 500)),
                    new Fault("a follower's fsync takes 500 ms", () -> delay(List.of(anyFollower()), 500))));
            Collections.shuffle(faults, random);
            for (Fault fault : faults) {
                through(fault);
            }
        }

        /** Its 90,000 watches and its znodes take less than half of the heap. */
        @Test
        @Tag("alone")
        void aTreeCacheOf45000ZnodesSeesEveryUpdate() throws Exception {
            int follower = anyFollower();
            run.add(new CachedZnodes(CachedZnodes.Kind.TREE_CACHE, 45_000, clients.anywhere(), clients.at(follower)));

            through(new Fault("its server restarts", () -> restart(List.of(follower))));
        }

        @Test
        @Tag("alone")
        void twoTreeCachesThatMeetAtOneFollowerSeeEveryUpdate() throws Exception {
            int leader = leader();
            int stopping = anyFollower();
            int staying = 3 - leader - stopping;
            for (CuratorFramework reader : List.of(clients.at(staying), clients.at(stopping, staying))) {
                run.add(new CachedZnodes(CachedZnodes.Kind.TREE_CACHE, 22_000, clients.at(leader), reader));
            }

            through(new Fault("the follower of one restarts", () -> restart(List.of(stopping))));
        }

        /** The znodes take about three quarters of their limit. */
        @Test
        @Tag("alone")
        void cachesAndDiscoveryFollow140000Znodes() throws Exception {
            CuratorFramework writer = clients.anywhere();
            run.add(new CachedZnodes(CachedZnodes.Kind.CURATOR_CACHE, 120_000, writer, clients.anywhere()));
            run.add(new CachedZnodes(CachedZnodes.Kind.PATH_CHILDREN_CACHE, 19_000, writer, clients.anywhere()));
            run.add(new DiscoveredServices(1_000, clients.anywhere(), clients.anywhere()));

            through(restartOfTheLeader());
        }

        /** The messages take about three quarters of the limit for znodes. */
        @Test
        void aQueueKeeps45MegabytesWhileItsConsumerIsAway() throws Exception {
            QueuedMessages queue = new QueuedMessages(1, 10_000, clients.anywhere(), clients.anywhere());
            run.add(queue);

            delay(ALL, 20);
            run.step(queue, "while each fsync takes 20 ms", () -> queue.put(4_500));
            disks.restore();
            through(restartOfTheLeader());
        }

        @Test
        void fiftyLeadersThatWrite200KilobytesAtOnceKeepTheirLeadership() throws Exception {
            int follower = anyFollower();
            run.add(new WritingLeaders(
                    IntStream.range(0, 50).mapToObj(_ -> clients.at(follower)).toList(), 200_000));

            through(slowDisks());
        }

        @Test
        void locksAndElectionsWorkWithAFullTree() throws Exception {
            assertThat(isRefusedBeyondTheLimit(clients.anywhere()))
                    .as("%s refused growth", side)
                    .isEqualTo(refusesGrowth);
            List<CuratorFramework> contenders = clients.anywhere(6);
            run.add(new LocksOfOrders(500, clients.anywhere()));
            run.add(new LeadingLatches(256, clients.anywhere()));
            for (ExclusiveTurns.Kind kind : ExclusiveTurns.Kind.values()) {
                run.add(new ExclusiveTurns(kind, contenders));
            }
            run.add(new RotatingSelectors(contenders));

            through(restartOfTheLeader());
        }

        /** Plain ZooKeeper gets as much as members would if their znodes took nothing but the data. */
        private boolean isRefusedBeyondTheLimit(CuratorFramework client) throws Exception {
            byte[] data = new byte[20_000];
            try {
                for (int number = 0; number <= TREE_LIMIT / data.length; number++) {
                    client.create().forPath("/ballast-" + number, data);
                }
                return false;
            } catch (KeeperException.BadArgumentsException e) {
                return true;
            }
        }

        private void through(Fault fault) throws Exception {
            run.through(fault);
            disks.restore();
        }

        private Fault restartOfTheLeader() {
            return new Fault("the leader restarts", () -> restart(List.of(leader())));
        }

        private Fault slowDisks() {
            return new Fault("each fsync takes 20 ms", () -> delay(ALL, 20));
        }

        private void delay(List<Integer> ordinals, int millis) throws IOException {
            for (int ordinal : ordinals) {
                disks.delay(pod(ordinal), Duration.ofMillis(millis));
            }
        }

        private int anyFollower() {
            return (leader() + 1 + random.nextInt(2)) % 3;
        }

        static String pod(int ordinal) {
            return "zk-zookeeper-" + ordinal;
        }
    }
}
