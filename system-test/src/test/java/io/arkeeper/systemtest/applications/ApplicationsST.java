package io.arkeeper.systemtest.applications;

import static io.arkeeper.systemtest.applications.Client.PASSWORD;
import static io.arkeeper.systemtest.harness.TestEnsemble.DEADLINE;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.MetricsPage;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.replication.HeldConnectionsST;
import io.arkeeper.systemtest.secrets.SaslUser;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.SessionSocket.Answer;
import io.arkeeper.testing.TestAuthority;
import io.arkeeper.testing.TestAuthority.Issued;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications that share three members and an observer. {@code -Dapplications.seed=N} repeats a run. */
@Tag("long")
final class ApplicationsST {

    private static final long SEED = Long.getLong("applications.seed", 46);
    private static final int QUOTA = 100; // znodes
    private static final int QUOTA_BYTES = 65_536;
    private static final String OBSERVER = "zk-zookeeper-observer-0";
    private static final String SECRET = "zk-zookeeper-applications";
    private static final String KAFKA = "  kafka: {path: /kafka, quota: {bytes: %d}}\n".formatted(QUOTA_BYTES);
    private static final String APPLICATIONS = """
            applications:
              solr: {path: /apps/solr, readers: [monitor]}
              clickhouse: {path: /apps/clickhouse, quota: {znodes: %d}}
            """.formatted(QUOTA) + KAFKA;
    private static final Map<String, String> PASSWORDS =
            Map.of("kafka", PASSWORD, "clickhouse", PASSWORD, "monitor", PASSWORD);

    @TempDir
    private Path root;

    private final Random random = new Random(SEED);
    private final TestAuthority authority = new TestAuthority("House");
    private final Client kafka = Client.bySasl("kafka", "/kafka");
    private final Client clickhouse = Client.byDigest("clickhouse", "/apps/clickhouse");
    private final Client solr = Client.byCertificate(
            "solr", "/apps/solr", authority.context(authority.issue("solr")).getSocketFactory());
    private final Client stranger = Client.guessing("/kafka-of-others", "kafka", "clickhouse", "solr", "super");
    private final Client monitor = Client.bySasl("monitor", stranger.home(), solr.home());
    private final List<Client> clients = List.of(kafka, clickhouse, solr, stranger, monitor);
    private final SharedTree tree = new SharedTree(random, List.of(kafka, clickhouse, solr), stranger);
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private TestEnsemble ensemble;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable newest : opened) {
            newest.close();
        }
    }

    private <T extends AutoCloseable> T open(T closeable) {
        opened.push(closeable);
        return closeable;
    }

    private void start(String values) throws IOException {
        Issued members = authority.issue("*.zk-zookeeper-headless.test.svc.cluster.local");
        ensemble = open(TestEnsemble.started(
                root,
                TestRelease.WITH_DEFAULT_TICKS
                        .with("{observers: 1, tls: {enabled: true, plaintextClients: true, existingSecret: own}}")
                        .with(APPLICATIONS)
                        .with(values)
                        .with(Map.of(
                                SECRET,
                                PASSWORDS,
                                "own",
                                Map.of(
                                        "tls.crt", members.certificate(),
                                        "tls.key", members.key(),
                                        "ca.crt", authority.certificate())))));
        ensemble.awaitRole(OBSERVER, ServerRole.OBSERVER);
        awaitPaths(address(OBSERVER), kafka, clickhouse, solr);
        tree.fill(address(OBSERVER));
    }

    private static void awaitPaths(String member, Client... applications) {
        for (Client application : applications) {
            await().atMost(DEADLINE)
                    .ignoreExceptions()
                    .until(() -> exists(application, member, application.home()), Code.OK::equals);
        }
    }

    private static Code exists(Client client, String member, String path) throws IOException {
        try (SessionSocket session = client.connect(member)) {
            return session.ask(OpCode.exists, new ExistsRequest(path, false)).code();
        }
    }

    private String address(String pod) {
        return ensemble.pods().address(pod);
    }

    private List<String> addresses() {
        return ensemble.names().stream().map(this::address).toList();
    }

    private static void assertAllRefused(SharedTree tree, List<Client> clients, List<String> members)
            throws IOException {
        Map<String, List<Answer>> before = tree.content(members.getFirst());
        for (String member : members) {
            for (Client client : clients) {
                tree.assertRefused(client, member);
            }
        }
        for (String member : members) {
            assertThat(tree.content(member)).as("the znodes at " + member).isEqualTo(before);
        }
    }

    /** Each client watches all that it can, from the root and by the request that clients send after they reconnect. */
    private Map<Client, SessionSocket> watch(String member) throws IOException {
        Map<Client, SessionSocket> watchers = new LinkedHashMap<>();
        for (Client client : clients) {
            SessionSocket session = open(client.connect(member));
            for (AddWatchMode mode : AddWatchMode.values()) {
                session.ask(OpCode.addWatch, new AddWatchRequest("/", mode.getMode()));
            }
            session.ask(OpCode.setWatches2, Attempt.watches(tree.watched()));
            watchers.put(client, session);
        }
        return watchers;
    }

    /** The events of its own znodes show that a client's watches were there, and that its connection stayed. */
    private static void assertEachSawOnlyItsOwn(Map<Client, SessionSocket> watchers, List<String> changed)
            throws IOException {
        for (Map.Entry<Client, SessionSocket> watcher : watchers.entrySet()) {
            Client client = watcher.getKey();
            watcher.getValue().sync();
            assertThat(watcher.getValue().events())
                    .as("events for " + client.name())
                    .containsAll(changed.stream()
                            .filter(client::mayRead)
                            .map(path -> "NodeCreated " + path)
                            .toList())
                    .allMatch(event -> event.endsWith(" /")
                            || event.endsWith(" /zookeeper/config")
                            || client.mayRead(event.substring(event.indexOf('/'))));
        }
    }

    @Test
    @Tag("alone") // beside other ensembles, four members with TLS can need all of the deadline to start
    void noRequestAndNoEventCrossesToAnotherApplication() throws Exception {
        start("{}");
        tree.assertAllowedAtHome(kafka, address(OBSERVER));
        assertAllRefused(tree, clients, addresses());

        // The paused observer holds its connections when it resumes, and gets the changes while it synchronizes.
        String leader = ensemble.leader();
        Map<Client, SessionSocket> held = watch(address(OBSERVER));
        HeldConnectionsST.awaitHolding(ensemble, List.of(OBSERVER));
        ensemble.pods().automaticRestarts(false);
        ensemble.pods().pause(OBSERVER);
        ensemble.pods().kill(leader);
        String next = ensemble.awaitLeaderByProbes(ensemble.pods().release().voters().stream()
                .filter(pod -> !pod.equals(leader))
                .toList());
        Map<Client, SessionSocket> atLeader = watch(address(next));
        List<String> changed = tree.change(address(next));
        ensemble.pods().resume(OBSERVER);

        await().atMost(DEADLINE)
                .ignoreExceptions()
                .until(() -> exists(kafka, address(OBSERVER), kafka.home()), Code.OK::equals);
        assertEachSawOnlyItsOwn(held, changed);
        assertEachSawOnlyItsOwn(atLeader, changed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingCrossesDuringOrAfterElections(boolean stockZooKeeper) throws Exception {
        start("stockZooKeeper: " + stockZooKeeper);
        Map<String, List<Answer>> before = tree.content(address(OBSERVER));
        List<Consumer<String>> faults = new ArrayList<>(List.of(ensemble.pods()::kill, ensemble.pods()::delete));
        Collections.shuffle(faults, random);
        for (Consumer<String> fault : faults) {
            String leader = ensemble.leader();
            AtomicBoolean elected = new AtomicBoolean();
            List<CompletableFuture<Void>> trying = addresses().stream()
                    .map(member ->
                            CompletableFuture.runAsync(() -> tryUntil(elected, member), Thread.ofVirtual()::start))
                    .toList();
            try {
                await().atMost(DEADLINE)
                        .until(() -> MetricsPage.of(address(leader)).sum("num_alive_connections") > 0);
                fault.accept(leader);
                ensemble.leaderOtherThan(leader);
                ensemble.awaitReady();
            } finally {
                elected.set(true);
            }
            trying.forEach(CompletableFuture::join);
        }
        assertThat(tree.content(address(OBSERVER))).isEqualTo(before);
        assertAllRefused(tree, clients, addresses());
        for (String member : addresses()) {
            Map<Client, SessionSocket> watchers = watch(member);
            assertEachSawOnlyItsOwn(watchers, tree.change(member));
        }
    }

    private void tryUntil(AtomicBoolean elected, String member) {
        await().atMost(DEADLINE.multipliedBy(3)).pollInSameThread().until(() -> {
            try {
                tree.assertRefusedWhileConnected(clients.get(random.nextInt(clients.size())), member);
                return elected.get();
            } catch (IOException e) {
                return false;
            }
        });
    }

    @Test
    void aQuotaHoldsForPipelinedWrites_andLeavesTheOthersAlone() throws Exception {
        start("{}");
        List<String> learners = List.of(address(ensemble.anyFollower()), address(OBSERVER));

        assertThat(flood(clickhouse, learners, 0)).isEqualTo(QUOTA - 1); // it had one
        // Each has a path of 23 bytes, and the two znodes that it had count less than one of them.
        assertThat(flood(kafka, learners, 1000)).isEqualTo(QUOTA_BYTES / 1023);
        assertThat(flood(solr, learners, 1000)).isEqualTo(2 * 5 * QUOTA);

        ensemble.loseLeader();
        assertThat(flood(clickhouse, learners, 0)).isZero();
        try (SessionSocket session = clickhouse.connect(address(OBSERVER))) {
            session.sync();
            assertThat(session.ask(OpCode.getAllChildrenNumber, new GetAllChildrenNumberRequest(clickhouse.home()))
                            .as(new GetAllChildrenNumberResponse())
                            .getTotalNumber())
                    .isEqualTo(QUOTA);
        }
    }

    /** Sends many creations through each member before it reads an answer. Returns how many succeeded. */
    private int flood(Client client, List<String> members, int bytes) throws IOException {
        List<SessionSocket> sessions = new ArrayList<>();
        for (String member : members) {
            sessions.add(open(client.connect(member)));
        }
        for (int i = 0; i < 5 * QUOTA; i++) {
            for (SessionSocket session : sessions) {
                String path = "%s/%016x".formatted(client.home(), random.nextLong());
                session.send(OpCode.create, Attempt.create(path, new byte[bytes], PERSISTENT));
            }
        }
        List<Code> codes = new ArrayList<>();
        for (SessionSocket session : sessions) {
            for (int i = 0; i < 5 * QUOTA; i++) {
                codes.add(session.next().code());
            }
        }
        assertThat(codes).isSubsetOf(Code.OK, Code.BADARGUMENTS);
        return Collections.frequency(codes, Code.OK);
    }

    @Test
    void aPasswordChangesWithoutAFailedRequest() throws Exception {
        start("{}");
        SaslUser first = new SaslUser("kafka", PASSWORD);
        SaslUser second = new SaslUser("kafka.2", "the next password 2");
        AtomicReference<ZooKeeper> current = new AtomicReference<>(open(first.connect(ensemble.clients(), Map.of())));
        current.get().create("/kafka/own", null, CREATOR_ALL_ACL, PERSISTENT);
        AtomicInteger writes = new AtomicInteger();
        AtomicBoolean changed = new AtomicBoolean();
        FutureTask<Void> writer = new FutureTask<>(() -> {
            while (!changed.get()) {
                current.get().setData("/kafka/own", null, writes.get());
                writes.incrementAndGet();
            }
            return null;
        });
        Thread.ofVirtual().start(writer);
        try {
            ensemble.pods().replaceSecret(SECRET, Map.of(first.name(), PASSWORD, second.name(), second.password()));
            awaitLogin(second, true);
            current.set(open(second.connect(ensemble.clients(), Map.of())));
            ensemble.pods().replaceSecret(SECRET, Map.of(second.name(), second.password()));
            awaitLogin(first, false);
            int before = writes.get();
            await().atMost(DEADLINE).until(() -> writer.isDone() || writes.get() > before);
        } finally {
            changed.set(true);
        }
        writer.get();
        assertThat(ensemble.restarts().values()).containsOnly(0);
    }

    private void awaitLogin(SaslUser user, boolean accepted) {
        for (String pod : ensemble.names()) {
            await().atMost(DEADLINE)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> (user.outcome(ensemble.clientsOf(pod), Map.of()) == Code.OK) == accepted);
        }
    }

    @Test
    void aRestoreKeepsConfinement_quotas_logins_andRemovedEntries() throws Exception {
        LocalShell shell = open(new LocalShell(root));
        Files.writeString(root.resolve("users"), "admin=%1$s\nkafka=%1$s\nclickhouse=%1$s\n".formatted(PASSWORD));
        Files.writeString(root.resolve("all.yaml"), APPLICATIONS);
        Files.writeString(root.resolve("without-kafka.yaml"), APPLICATIONS.replace(KAFKA, ""));
        SharedTree small = new SharedTree(random, List.of(kafka, clickhouse), stranger);
        shell.up("--users users -f all.yaml --set observers=1");
        List<String> members =
                shell.instance().pods().stream().map(PodStatus::address).toList();
        String member = members.getLast();
        awaitPaths(member, kafka, clickhouse);
        small.fill(member);
        assertThat(flood(clickhouse, List.of(member), 0)).isEqualTo(QUOTA - 1);
        Map<String, List<Answer>> saved = small.content(member);
        String moment = awaitArchived(shell);

        String lost = saved.keySet().stream()
                .filter(path -> path.startsWith(clickhouse.home() + "/"))
                .findFirst()
                .orElseThrow();
        try (SessionSocket session = clickhouse.connect(member)) {
            assertThat(session.ask(OpCode.delete, new DeleteRequest(lost, -1)).code())
                    .isEqualTo(Code.OK);
        }
        awaitArchived(shell);
        assertThat(shell.run("arkeeper restore --path %s --at %s".formatted(clickhouse.home(), moment)))
                .contains("create " + lost, "Made 1 change.");
        Map<String, List<Answer>> repaired = small.content(member);
        assertThat(repaired).containsOnlyKeys(saved.keySet());
        awaitArchived(shell);

        // The new ensemble can know kafka's path only from the backup.
        shell.close();
        shell.up("--users users -f without-kafka.yaml --set observers=1");
        shell.run("arkeeper restore");

        for (String each : members) {
            awaitPaths(each, kafka, clickhouse);
        }
        assertThat(small.content(member)).isEqualTo(repaired);
        assertAllRefused(small, List.of(kafka, clickhouse, stranger), members);
        assertThat(flood(clickhouse, members, 0)).isZero();
        assertThat(flood(kafka, members, 1000)).isEqualTo(QUOTA_BYTES / 1023);
    }

    /** Returns the leader's last zxid, once the backup has it. */
    private static String awaitArchived(LocalShell shell) {
        String last = shell.leader().flatMap(MemberReport::zxid).orElseThrow();
        await().atMost(LocalShell.TIMEOUT)
                .until(() -> shell.leader()
                        .flatMap(MemberReport::backup)
                        .filter(backup -> backup.hasArchived(Long.decode(last))
                                && backup.snapshotAt().isPresent())
                        .isPresent());
        return last;
    }
}
