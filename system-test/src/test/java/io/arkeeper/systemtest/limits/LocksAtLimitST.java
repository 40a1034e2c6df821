package io.arkeeper.systemtest.limits;

import static io.arkeeper.systemtest.limits.FullEnsemble.HOME;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.limits.FullEnsemble.Limit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.zookeeper.KeeperException.BadArgumentsException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Curator's locks and elections while growth is refused. The tests of one limit share its ensemble and its reserve. */
@ParameterizedClass
@EnumSource(Limit.class)
@Tag("long")
final class LocksAtLimitST {

    private static final int RESULTS_OF_A_RUN = 5;

    @TempDir
    private static Path root;

    private static FullEnsemble ensemble;

    @Parameter
    private Limit limit;

    @BeforeParameterizedClassInvocation
    static void start(Limit limit) throws Exception {
        ensemble = new FullEnsemble(root.resolve(limit.name()), limit);
        ensemble.fill();
    }

    @AfterParameterizedClassInvocation
    static void stop() throws InterruptedException {
        ensemble.close();
    }

    private void takeAndRelease(InterProcessLock lock) throws Exception {
        assertThat(lock.acquire(TestEnsemble.DEADLINE.toSeconds(), SECONDS))
                .as("has the lock at the limit of the %s", limit)
                .isTrue();
        lock.release();
    }

    /** Long names use the reserve up with fewer locks. Together they take more than all of it. */
    private String longName(String parent, int number) {
        return "%s/%s/%s-%d".formatted(HOME, parent, "n".repeat(1500), number);
    }

    private int namesBeyondTheReserve() {
        return limit == Limit.TREE ? 2000 : 350;
    }

    @Test
    void aClientTakesLocksWithEverNewNames() throws Exception {
        try (CuratorFramework client = ensemble.client()) {
            for (int i = 0; i < namesBeyondTheReserve(); i++) {
                String path = longName("orders", i);
                takeAndRelease(
                        i % 10 == 0
                                ? new InterProcessSemaphoreMutex(client, path)
                                : new InterProcessMutex(client, path));
            }
        }
    }

    private void failToStoreResults(int first) {
        try (CuratorFramework job = ensemble.client()) {
            for (int i = first; i < first + RESULTS_OF_A_RUN; i++) {
                String result = longName("jobs", i) + "/result";
                assertThatThrownBy(() ->
                                job.create().creatingParentContainersIfNeeded().forPath(result))
                        .isInstanceOf(BadArgumentsException.class);
            }
        }
    }

    @Test
    void aLockWorksAfterAJobWithASessionForEachRunHasLeakedContainers() throws Exception {
        try (ExecutorService jobs = Executors.newFixedThreadPool(20)) { // closing a client takes 100 ms
            List<Future<?>> runs = new ArrayList<>();
            for (int first = 0; first < namesBeyondTheReserve(); first += RESULTS_OF_A_RUN) {
                int from = first;
                runs.add(jobs.submit(() -> failToStoreResults(from)));
            }
            for (Future<?> run : runs) {
                run.get();
            }
        }

        try (CuratorFramework client = ensemble.client()) {
            takeAndRelease(new InterProcessMutex(client, longName("locks", 0)));
        }
    }

    @Test
    void oneClientLeadsBy256Latches() throws Exception {
        try (CuratorFramework client = ensemble.client()) {
            List<LeaderLatch> latches = new ArrayList<>();
            for (int i = 0; i < 256; i++) {
                latches.add(new LeaderLatch(client, HOME + "/partitions/" + i, "worker-1"));
                latches.getLast().start();
            }

            await().atMost(TestEnsemble.DEADLINE)
                    .untilAsserted(() -> assertThat(latches.stream()
                                    .filter(LeaderLatch::hasLeadership)
                                    .count())
                            .isEqualTo(256));
        }
    }
}
