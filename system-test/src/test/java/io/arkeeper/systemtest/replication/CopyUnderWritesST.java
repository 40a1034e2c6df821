package io.arkeeper.systemtest.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.bench.Znodes;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copy that a leader sends while clients write has parts of the transactions that follow it. */
final class CopyUnderWritesST {

    private static final int THOUSANDS_OF_ZNODES = 30;
    private static final String ZOOKEEPERS_LINE = "First digest mismatch";

    @TempDir
    private Path root;

    private final AtomicBoolean isDone = new AtomicBoolean();

    @Test
    void aMemberWithANewVolume_hasAllZnodes_andReportsNoDifference() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3);
                ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(ensemble.leader()));
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            Znodes.create(client, THOUSANDS_OF_ZNODES * 1000, 100);
            String follower = ensemble.anyFollower();
            Future<List<String>> writes = threads.submit(() -> recreateParents(client));
            try {
                await("a copy is ahead of its transactions")
                        .pollInSameThread()
                        .atMost(Duration.ofMinutes(3))
                        .until(() -> logAfterANewVolume(ensemble, follower).contains(ZOOKEEPERS_LINE));
            } finally {
                isDone.set(true);
            }
            List<String> parents = writes.get();

            try (ZooKeeper reader = TestEnsemble.connect(ensemble.clientsOf(follower))) {
                reader.sync("/");
                for (String parent : parents) {
                    assertThat(reader.getChildren(parent, false)).as(parent).containsExactly("child");
                }
            }
            assertThat(ensemble.sum("digest_mismatches_count"))
                    .as("mismatches that count as a difference")
                    .isZero();
            assertThat(ensemble.log(follower)).doesNotContain(LogSentence.DATA_DIFFER.text());
        }
    }

    /** A copy can hold the second znode of a path, with its child, before the transaction that deletes the first. */
    private List<String> recreateParents(ZooKeeper client) throws Exception {
        List<String> parents = new ArrayList<>();
        while (!isDone.get()) {
            String parent = "/p%d/again%d".formatted(parents.size() % THOUSANDS_OF_ZNODES, parents.size());
            client.multi(List.of(create(parent), Op.delete(parent, -1), create(parent), create(parent + "/child")));
            parents.add(parent);
        }
        return parents;
    }

    private static Op create(String path) {
        return Op.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static String logAfterANewVolume(TestEnsemble ensemble, String pod) throws Exception {
        ensemble.stop(pod);
        ensemble.wipe(pod);
        ensemble.pods().start(pod);
        ensemble.awaitReady();
        return ensemble.log(pod);
    }
}
