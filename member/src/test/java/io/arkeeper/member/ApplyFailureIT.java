package io.arkeeper.member;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.Cause;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.testing.FailingWatches;
import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.ExistsRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ZooKeeper fails in the middle of a transaction. */
@Tag("pools")
@Tag("pools-in-ci")
final class ApplyFailureIT {

    private static final String METRIC = "arkeeper_apply_failed";

    @TempDir
    private Path root;

    private Path bug;
    private long zxid;

    private MemberProcess start() throws IOException {
        return MemberProcess.start(root, Map.of(), Map.of(), FailingWatches.properties(bug));
    }

    private static MemberReport report(MemberProcess member) throws IOException, InterruptedException {
        return Tree.strict(JSON.std.mapFrom(member.report())).as(MemberReport.class);
    }

    @BeforeEach
    void plant() throws IOException {
        TestNames.lead("127.0.77.1");
        bug = Files.createFile(root.resolve("bug"));
    }

    /** The member ends at once. */
    private void failATransaction() throws Exception {
        try (MemberProcess member = start().awaitReady();
                ZooKeeper client = new ZooKeeper(member.clients(), 10_000, event -> {})) {
            assertThat(member.metric(METRIC)).isZero();
            Stat before = new Stat();
            client.create("/before", null, OPEN_ACL_UNSAFE, PERSISTENT, before);
            zxid = before.getCzxid() + 1;

            assertThatThrownBy(() -> client.create(FailingWatches.PATH, null, OPEN_ACL_UNSAFE, PERSISTENT))
                    .isInstanceOf(ConnectionLossException.class);

            assertThat(member.exitCode()).isEqualTo(1);
            assertThat(member.log().lines().toList().getLast())
                    .contains("its thread for applying transactions died in transaction " + Zxid.text(zxid));
        }
    }

    /**
     * To reproduce the bug in plain ZooKeeper 3.10.0, start a follower with a {@code zookeeper.serverCnxnFactory} whose
     * NIO connections throw an unchecked exception in {@code sendResponse} for {@code /read}, which stands for any bug
     * in a read. There, run {@code create /read}, {@code get /read} and {@code ls /} in zkCli. The server should exit
     * or join again, as after an exception in a write. It logs "CommitProcessor exited loop!" and answers nothing more,
     * while {@code srvr} still says "Mode: follower". If they throw an {@link Error} instead, only that worker ends,
     * and the session gets the answer to {@code ls} in place of the one that it awaits.
     */
    @ParameterizedTest
    @ValueSource(strings = {FailingWatches.PATH, FailingWatches.HALTS})
    void aMemberWhoseThreadDiesInAReadEnds(String path) throws Exception {
        try (MemberProcess member = start().awaitReady();
                SessionSocket session = new SessionSocket(member.clients())) {
            session.send(OpCode.exists, new ExistsRequest(path, true));

            assertThat(member.exitCode()).isEqualTo(1);
            assertThat(member.log()).contains("its thread for applying transactions died at");
        }
    }

    @Test
    void aMemberThatLoadsItsDataAgainReportsTheFailureUntilACleanRestart() throws Exception {
        failATransaction();
        Files.delete(bug);

        try (MemberProcess member = start().awaitReady();
                ZooKeeper client = new ZooKeeper(member.clients(), 10_000, event -> {})) {
            assertThat(client.getChildren("/", false)).contains("before", "fails");
            assertThat(report(member).applyFailure().orElseThrow().zxids()).containsExactly(zxid);
            assertThat(member.metric(METRIC)).isOne();
        }

        try (MemberProcess member = start().awaitReady()) {
            assertThat(report(member).applyFailure()).isEmpty();
            assertThat(member.metric(METRIC)).isZero();
        }
    }

    @Test
    void aMemberThatFailsAgainAtItsStartStaysAndNamesTheTransaction() throws Exception {
        failATransaction();

        try (MemberProcess member = start()) {
            await().atMost(Duration.ofSeconds(60))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> report(member).state().equals("BROKEN"));

            MemberReport report = report(member);
            assertThat(report.cause()).hasValue(Cause.TRANSACTION_FAILED);
            assertThat(report.reason())
                    .startsWith("transaction %s of its log cannot be applied".formatted(Zxid.text(zxid)))
                    .endsWith("'arkeeper recover --skip-transaction %s'".formatted(Zxid.text(zxid)));
            assertThat(member.report()).as("open to the pod network").doesNotContain(FailingWatches.PATH);
            assertThat(member.log()).contains("planted at " + FailingWatches.PATH);
            assertThat(member.metric(METRIC)).isOne();
        }
    }
}
