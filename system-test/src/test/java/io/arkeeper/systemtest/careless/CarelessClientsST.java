package io.arkeeper.systemtest.careless;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.core.HeapShares;
import io.arkeeper.core.json.Tree;
import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.harness.EnsembleDiagnosis;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.QuickMember;
import io.arkeeper.systemtest.harness.ReleasedMember;
import io.arkeeper.systemtest.harness.ServedClients;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.hostile.Footprint;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.ClientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * No single client can take the ensemble down. Three members have a small heap, and otherwise the default values.
 *
 * <p>System properties: {@code careless.seed}; {@code careless.heap} in MiB; {@code careless.values} of the chart; {@code
 * careless.kinds} and {@code careless.tls}, with commas; {@code careless.commit} runs the members of that commit.
 */
@Tag("pools")
final class CarelessClientsST {

    private static final long SEED = Long.getLong("careless.seed", 20_261_227L);
    private static final long HEAP = Long.getLong("careless.heap", 128) << 20;
    private static final List<Carelessness> KINDS = Optional.ofNullable(System.getProperty("careless.kinds"))
            .map(kinds -> Stream.of(kinds.split(",")).map(Carelessness::valueOf).toList())
            .orElse(List.of(Carelessness.values()));
    static final List<Boolean> WITH_TLS = Stream.of(
                    System.getProperty("careless.tls", "false,true").split(","))
            .map(Boolean::valueOf)
            .toList();
    private static final long ROOM_FOR_LOCKS = 10_000; // they may have come from the reserve, above the limit
    private static final Duration FROZEN = Duration.ofSeconds(15); // at most; later its liveness probe would restart it
    private static final String TLS = "tls: {enabled: true, extraNames: [127.0.211.1, 127.0.211.2, 127.0.211.3]}";

    @TempDir
    private Path root;

    private final Random random = new Random(SEED);
    private TestEnsemble ensemble;
    private Optional<ClientFiles> tls = Optional.empty();

    private void start(boolean withTls, String values) throws IOException {
        TestRelease release = TestRelease.WITH_DEFAULT_TICKS
                .with("heap: %dm".formatted(HEAP >> 20))
                .with(withTls ? TLS : "{}")
                .with(values)
                .with(System.getProperty("careless.values", "{}"));
        MemberDistribution built = withTls // the quick member encrypts without the processor's instructions
                ? new MemberDistribution(Checkout.member())
                : QuickMember.DISTRIBUTION;
        String commit = System.getProperty("careless.commit");
        ensemble = TestEnsemble.started(
                root,
                release,
                commit == null
                        ? built
                        : ReleasedMember.of(commit, Files.createDirectory(root.resolve("released")))
                                .distribution());
        if (withTls) {
            tls = Optional.of(ensemble.clientFiles(root.resolve("client")));
            await("members have switched to TLS")
                    .atMost(TestEnsemble.DEADLINE)
                    .until(() -> ensemble.names().stream()
                            .allMatch(pod -> ensemble.ask(pod)
                                    .filter(report -> report.ready()
                                            && report.tls().orElseThrow().required())
                                    .isPresent()));
        }
    }

    @AfterEach
    void stop() {
        if (ensemble != null) {
            ensemble.close();
        }
    }

    @Test
    void aLeakOfZnodesIsRefused_andRewritesGoOn() throws Exception {
        start(false, "{}");
        try (ServedClients normal = served(ensemble.names());
                Ballast ballast = new Ballast(port(ensemble.leader()), HEAP)) {
            check(Carelessness.PIPELINED_REWRITES, ensemble.anyFollower(), normal, ballast::fill);
            ballast.free(ROOM_FOR_LOCKS);
            assertGrowthIsAllowed();
        }
    }

    @Tag("long")
    @ParameterizedTest(name = "TLS: {0}")
    @FieldSource("WITH_TLS")
    void noKindDoesHarm(boolean withTls) throws Exception {
        start(withTls, "{}");
        try (ServedClients normal = served(ensemble.names())) {
            for (Carelessness kind : KINDS) {
                check(kind, anyMember(), normal, () -> {});
                assertGrowthIsAllowed();
            }
        }
    }

    /** The ballast makes room for what the client creates, and then takes the rest. */
    @Tag("long")
    @ParameterizedTest(name = "TLS: {0}")
    @FieldSource("WITH_TLS")
    void noKindDoesHarmWithTheTreeAtItsLimit(boolean withTls) throws Exception {
        start(withTls, "{}");
        try (ServedClients normal = served(ensemble.names());
                Ballast ballast = new Ballast(port(ensemble.leader()), HEAP)) {
            ballast.fill();
            for (Carelessness kind : KINDS) {
                ballast.free(kind.ofGrowth() == Code.OK ? 1 << 20 : HEAP / 6);
                check(kind, anyMember(), normal, ballast::fill);
                ballast.free(ROOM_FOR_LOCKS);
                assertGrowthIsAllowed();
                ballast.fill();
            }
        }
    }

    @Tag("long")
    @ParameterizedTest(name = "TLS: {0}")
    @FieldSource("WITH_TLS")
    void atTheLimitMembersElect_refillAnEmptyMember_andRestart_alsoWithALowerLimit(boolean withTls) throws Exception {
        start(withTls, "{}");
        Carelessness kind = withTls ? Carelessness.LARGE_ZNODES : Carelessness.SMALL_ZNODES;
        try (CarelessClient careless = new CarelessClient(kind, port(anyMember()), HEAP, SEED)) {
            assertThat(careless.grow()).isEqualTo(Code.BADARGUMENTS);
            int znodes = znodesOf(kind, ensemble.leader());
            printLiveHeap(kind);

            ensemble.loseLeader();
            assertAllServe(kind, znodes);

            String emptied = ensemble.anyFollower();
            ensemble.stop(emptied);
            ensemble.wipe(emptied);
            ensemble.pods().start(emptied);
            assertAllServe(kind, znodes);

            for (String percent : List.of(String.valueOf(HeapShares.DEFAULT_TREE_PERCENT), "20")) {
                ensemble.stopAll();
                ensemble.changeMemberProperties(properties -> {
                    Map<String, String> changed = new HashMap<>(properties);
                    changed.put("limits.treePercent", percent);
                    return changed;
                });
                ensemble.pods().start();
                assertAllServe(kind, znodes);
            }
        }
        assertGrowthIsAllowed();
    }

    @Tag("long")
    @ParameterizedTest(name = "TLS: {0}")
    @FieldSource("WITH_TLS")
    void aFollowerThatIsFrozenOrHasASlowDiskFillsNoHeap(boolean withTls) throws Exception {
        SlowFsync fsync = SlowFsync.compiledIn(root);
        start(withTls, fsync.values());
        String leader = ensemble.leader();
        String slow = ensemble.anyFollower();
        List<String> others =
                ensemble.names().stream().filter(pod -> !pod.equals(slow)).toList();
        try (ServedClients normal = served(others);
                Ballast ballast = new Ballast(port(leader), HEAP);
                CarelessClient careless =
                        new CarelessClient(Carelessness.PIPELINED_REWRITES, port(leader), HEAP, SEED)) {
            assertThat(careless.grow()).isEqualTo(Code.OK);
            ballast.fill();

            ensemble.pods().pause(slow);
            FutureTask<Code> besideFrozen = new FutureTask<>(careless::use);
            Thread.ofPlatform().daemon().start(besideFrozen).join(FROZEN);
            ensemble.pods().resume(slow);
            assertThat(besideFrozen.get()).isEqualTo(Code.OK);
            assertCatchesUp(slow, normal);

            fsync.delay(slow, Duration.ofSeconds(2));
            Code besideSlow = careless.use();
            fsync.restore();
            assertCatchesUp(slow, normal);
            assertThat(besideSlow).isEqualTo(Code.OK);
        }
    }

    @Tag("long")
    @Test
    void doctorNamesTheClientAndThePathOfEachKind() throws Exception {
        try (LocalShell shell = new LocalShell(root);
                AutoCloseableSoftAssertions softly = new AutoCloseableSoftAssertions()) {
            shell.run("arkeeper up -d --timeout 300 --set heap=%dm".formatted(HEAP >> 20));
            List<PodStatus> pods = shell.instance().pods();
            for (Carelessness kind : KINDS) {
                ClientPort port =
                        new ClientPort(pods.get(random.nextInt(pods.size())).address(), Optional.empty());
                try (CarelessClient careless = new CarelessClient(kind, port, HEAP, SEED)) {
                    assertThat(List.of(careless.grow(), careless.use())).containsExactly(kind.ofGrowth(), kind.ofUse());

                    Tree doctor = Tree.of("doctor", JSON.std.mapFrom(shell.run("arkeeper doctor -o json || true")));
                    softly.assertThat(doctor.trees("findings").stream()
                                    .map(finding -> finding.text("sentence").orElseThrow()))
                            .as("findings about %s", kind)
                            .anyMatch(sentence -> sentence.contains("127.0.0.1") && sentence.contains(kind.root()));
                }
            }
        }
    }

    private void assertCatchesUp(String pod, ServedClients normal) throws Exception {
        normal.assertUnharmed();
        await(pod + " serves again")
                .atMost(TestEnsemble.DEADLINE)
                .ignoreExceptions()
                .until(() -> {
                    try (ZooKeeper client = port(pod).connect()) {
                        client.sync("/");
                        return true;
                    }
                });
        normal.assertUnharmed();
    }

    private interface Step {
        void run() throws Exception;
    }

    private void check(Carelessness kind, String pod, ServedClients normal, Step afterGrowth) throws Exception {
        System.out.printf(
                "%tT seed %d: %s at %s; %s leads%n", System.currentTimeMillis(), SEED, kind, pod, ensemble.leader());
        try (CarelessClient careless = new CarelessClient(kind, port(pod), HEAP, SEED)) {
            Code growth = careless.grow();
            normal.assertUnharmed();
            assertThat(growth).as("growth of %s", kind).isEqualTo(kind.ofGrowth());
            afterGrowth.run();

            Code use = careless.use();
            normal.assertUnharmed();
            assertThat(use).as("use of %s", kind).isEqualTo(kind.ofUse());
        } catch (Exception | AssertionError e) {
            throw new AssertionError(
                    "%s at %s: %s%n%s".formatted(kind, pod, e, new EnsembleDiagnosis(ensemble).text()), e);
        }
        normal.assertUnharmed();
    }

    private void assertGrowthIsAllowed() throws Exception {
        try (ZooKeeper client = port(ensemble.leader()).connect()) {
            assertThat(client.create("/new", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL))
                    .isNotNull();
        }
    }

    private void assertAllServe(Carelessness kind, int znodes) throws Exception {
        ensemble.awaitReady();
        try (ServedClients normal = served(ensemble.names())) {
            for (String pod : ensemble.names()) {
                assertThat(znodesOf(kind, pod)).as("znodes at %s", pod).isEqualTo(znodes);
            }
            normal.assertUnharmed();
        }
    }

    private int znodesOf(Carelessness kind, String pod) throws Exception {
        try (ZooKeeper client = port(pod).connect()) {
            client.sync("/");
            return client.getAllChildrenNumber(kind.root());
        }
    }

    private void printLiveHeap(Carelessness kind) throws Exception {
        String leader = ensemble.leader();
        long pid = ensemble.pods().status(leader).process().orElseThrow().pid();
        System.out.printf(
                "The leader at the limit, with %s: %s%n",
                kind, Footprint.of(ensemble.pods().address(leader), pid));
    }

    private String anyMember() {
        return random.nextBoolean() ? ensemble.leader() : ensemble.anyFollower();
    }

    private ClientPort port(String pod) {
        return new ClientPort(ensemble.pods().address(pod), tls);
    }

    private ServedClients served(List<String> pods) {
        return new ServedClients(ensemble, pods.stream().map(this::port).toList());
    }
}
