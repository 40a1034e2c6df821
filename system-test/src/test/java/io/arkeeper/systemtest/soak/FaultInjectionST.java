package io.arkeeper.systemtest.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the checked workload with a real member: another client changes its znodes in ways that no server may, and each
 * violation is reported.
 */
@Tag("long")
final class FaultInjectionST {

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final String NAME = "zk-0";

    private static TestEnsemble member;

    @BeforeAll
    static void oneMember(@TempDir Path root) {
        member = TestEnsemble.started(root, 1, 1);
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static CheckedWorkload working(String root) {
        CheckedWorkload workload = new CheckedWorkload(root, 1, PAUSE, member::clients);
        workload.prepare();
        workload.start();
        awaitMoreWork(workload);
        return workload;
    }

    private static void awaitMoreWork(CheckedWorkload workload) {
        awaitMoreWork(workload, 500);
    }

    private static void awaitMoreWork(CheckedWorkload workload, int operations) {
        long enough = workload.heard() + operations;
        await("the clients work").atMost(DEADLINE).until(() -> workload.heard() >= enough);
    }

    private static List<String> violations(CheckedWorkload workload) throws Exception {
        workload.stop();
        return workload.violations(Map.of(NAME, member.clients()));
    }

    @Test
    void withoutTamperingNoViolationIsReported() throws Exception {
        CheckedWorkload workload = working("/calm");
        await("ephemeral znodes go")
                .atMost(DEADLINE)
                .until(() -> workload.checked().ephemerals() > 0);

        assertThat(violations(workload)).isEmpty();
        assertThat(workload.checked().watches().events()).isPositive();
        assertThat(workload.checked().locks().holds()).isPositive();
        assertThat(workload.checked().refused())
                .as("of %s", workload.checked())
                .isBetween(1L, workload.checked().compareAndSets() - 1);
    }

    @Test
    void aMemberThatRestartsAfterTheLastWrite_isCheckedOnceItServes() throws Exception {
        CheckedWorkload workload = working("/restarted");
        workload.stop();

        member.pods().delete(member.pod(0));

        assertThat(violations(workload)).isEmpty();
    }

    @Test
    void eachKindOfTamperingIsReported() throws Exception {
        String root = "/tampered";
        CheckedWorkload workload = working(root);
        String lost;
        String outlives;
        try (ZooKeeper tamperer = TestEnsemble.connect(member.clients())) {
            lost = children(tamperer, root + "/unique").getFirst();
            tamperer.delete(lost, -1);
            tamperer.multi(recreate(root + "/r0"));
            tamperer.create(
                    root + ChangeClient.WATCHED + "/c",
                    new byte[0],
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.PERSISTENT);
            for (String lock : LockClient.locks(root)) { // all, because a holder may be about to release one
                await("a lock is taken from its holder")
                        .atMost(DEADLINE)
                        .ignoreExceptions()
                        .until(() -> {
                            List<String> contenders =
                                    children(tamperer, lock).stream().sorted().toList();
                            if (contenders.size() > 1) {
                                tamperer.delete(contenders.getFirst(), -1);
                            }
                            return contenders.size() > 1;
                        });
            }
            Stat first = new Stat();
            byte[] old = tamperer.getData(root + "/r2", false, first);
            eventually(() -> tamperer.multi(recreateQueue(tamperer, root + "/queue")));
            outlives = eventually(() -> {
                String ephemeral = children(tamperer, root + "/alive").getFirst();
                tamperer.multi(recreate(ephemeral));
                return ephemeral;
            });
            awaitMoreWork(workload);
            writtenUntilRead(workload, tamperer, root + "/r1", "from nowhere", 0);
            writtenUntilRead(workload, tamperer, root + "/r2", new String(old, UTF_8), first.getVersion());
        }
        await("the ephemeral znode is reported")
                .atMost(DEADLINE)
                .until(() -> !workload.surprises().isEmpty());

        List<String> violations = violations(workload);
        assertThat(violations)
                .contains(lost + " was acknowledged and is not there at " + NAME)
                .contains(outlives + " outlived its session at " + NAME);
        assertTold(violations, outlives + " was still there %s s after its session, with one leader all the time");
        assertTold(violations, root + "/r0: version %s was acknowledged to two writers");
        assertTold(violations, root + "/r0: a WRITE saw version %s although version %s was there before it began");
        assertTold(violations, root + "/r0: a READ saw version %s although version %s was there before it began");
        assertTold(violations, root + "/r1: 'from nowhere' was read and never written");
        assertTold(violations, root + "/r2: '%s' is both version %s and version %s");
        assertTold(violations, root + "/queue: number %s was given twice");
        assertTold(violations, "RECURSIVE watch on %s: NodeCreated " + root + "/watched/c at %s was never committed%s");
        assertTold(violations, root + "/lock%s had two holders: %s");
        assertTold(violations, root + "/queue: number %s was given after number %s");
    }

    /** Writes until a client reads the value before the next write, because only then is it reported. */
    private static void writtenUntilRead(
            CheckedWorkload workload, ZooKeeper tamperer, String register, String value, int after) {
        await(value + " is read").atMost(DEADLINE).pollInterval(PAUSE).until(() -> {
            tamperer.setData(register, value.getBytes(UTF_8), -1);
            return workload.registers().stream()
                    .anyMatch(operation -> operation.isDone()
                            && operation.register().equals(register)
                            && operation.version() > after
                            && operation.value().equals(value));
        });
    }

    private static List<String> children(ZooKeeper client, String parent) throws Exception {
        return client.getChildren(parent, false).stream()
                .map(child -> parent + "/" + child)
                .toList();
    }

    private static List<Op> recreate(String path) {
        return List.of(
                Op.delete(path, -1), Op.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
    }

    private static List<Op> recreateQueue(ZooKeeper client, String queue) throws Exception {
        List<Op> operations = new ArrayList<>();
        children(client, queue).forEach(child -> operations.add(Op.delete(child, -1)));
        operations.addAll(recreate(queue));
        return operations;
    }

    /** Repeats a change that fails because the clients changed the same znodes meanwhile. */
    private static <T> T eventually(Callable<T> change) {
        return await("the znodes are changed")
                .atMost(DEADLINE)
                .ignoreExceptionsMatching(e -> e instanceof KeeperException || e instanceof NoSuchElementException)
                .until(change, done -> true);
    }

    /** @param sentence with {@code %s} for random parts */
    private static void assertTold(List<String> violations, String sentence) {
        Pattern pattern = Pattern.compile(Pattern.quote(sentence).replace("%s", "\\E.+\\Q"));
        assertThat(violations)
                .as(sentence)
                .anyMatch(violation -> pattern.matcher(violation).matches());
    }
}
