package io.arkeeper.member.server.requests;

import static io.arkeeper.member.server.requests.PipelinedLeader.creation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.arkeeper.member.server.requests.RandomRequests.Mix;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The digest in each transaction beside the leader's tree after it.
 *
 * <p>To reproduce the bug in plain ZooKeeper 3.10.0, send one {@code multi} that sets the data of "/" and creates "/app". Each
 * server logs "First digest mismatch on txn". {@link #wrongInZooKeeper} has the other cases.
 */
final class DigestPredictionTest {

    private static final int SEEDS = Integer.getInteger("seeds", 40);

    @TempDir
    private Path folder;

    @BeforeAll
    static void asInEveryMember() {
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
    }

    private static Named<Consumer<PipelinedLeader>> inFlight(String name, Consumer<PipelinedLeader> requests) {
        return named(name, requests);
    }

    static Stream<Named<Consumer<PipelinedLeader>>> wrongInZooKeeper() {
        Op rootData = Op.setData("/", new byte[] {7}, -1);
        Op sequential = Op.create("/full/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        Op fails = Op.check("/absent", -1);
        return Stream.of(
                inFlight("the root's ACL, then a child", leader -> {
                    leader.prepareSetAcl("/");
                    leader.prepare(creation("/app"));
                }),
                inFlight("a deletion, then the root's data", leader -> {
                    leader.prepare(Op.delete("/full", -1));
                    leader.prepare(rootData);
                }),
                inFlight("the root's data, then the end of a session", leader -> {
                    leader.prepare(Op.create("/lock", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
                    leader.commit();
                    leader.prepare(rootData);
                    leader.prepareClose(1);
                }),
                inFlight("both in one multi", leader -> leader.prepare(rootData, creation("/app"))),
                inFlight("a multi that is rolled back between them", leader -> {
                    leader.prepare(rootData);
                    leader.prepare(creation("/other"), rootData, fails);
                    leader.prepare(creation("/app"));
                }),
                inFlight("a counter that overflows", leader -> leader.prepare(sequential)),
                inFlight(
                        "a plain creation with the flag of a container",
                        leader -> leader.prepare(
                                1, OpCode.create, new CreateRequest("/app", null, Ids.OPEN_ACL_UNSAFE, 4))),
                inFlight(
                        "a multi that ends in a runtime exception",
                        leader -> leader.prepare(
                                creation("/app"),
                                Op.create("/other", null, RandomRequests.withoutId(), CreateMode.PERSISTENT))),
                inFlight("a rollback that forgets the deletion of a sequential name", leader -> {
                    leader.prepare(creation("/new"), creation("/new/n-0000000001"));
                    leader.commit();
                    leader.prepare(Op.delete("/new/n-0000000001", -1));
                    leader.prepare(
                            Op.create("/new/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL), fails);
                    leader.prepare(Op.setData("/new/n-0000000001", null, -1));
                }));
    }

    private static boolean isRight(Request committed, PipelinedLeader leader) {
        return committed.getTxnDigest() == null
                || committed.getTxnDigest().getTreeDigest() == leader.tree().getTreeDigest();
    }

    private static List<Boolean> predictions(PipelinedLeader leader, Consumer<PipelinedLeader> requests)
            throws Exception {
        leader.addParent("/full", Integer.MAX_VALUE);
        requests.accept(leader);
        List<Boolean> areRight = new ArrayList<>();
        while (leader.inFlight() > 0) {
            areRight.add(isRight(leader.commit(), leader));
        }
        return areRight;
    }

    @ParameterizedTest
    @MethodSource("wrongInZooKeeper")
    void aMemberPredictsRightWherePlainZooKeeperDoesNot(Consumer<PipelinedLeader> requests) throws Exception {
        assertThat(predictions(PipelinedLeader.plain(folder), requests)).endsWith(false);
        assertThat(predictions(PipelinedLeader.member(folder), requests)).containsOnly(true);
    }

    @ParameterizedTest(name = "closeSessionTxn.enabled={0}")
    @ValueSource(booleans = {true, false})
    void eachPredictionForRandomRequestsIsRight(boolean namesEphemerals) throws Exception {
        boolean before = ZooKeeperServer.isCloseSessionTxnEnabled();
        ZooKeeperServer.setCloseSessionTxnEnabled(namesEphemerals);
        try {
            for (int seed = 0; seed < SEEDS; seed++) {
                PipelinedLeader leader = PipelinedLeader.member(folder);
                List<String> wrong = new ArrayList<>();
                new RandomRequests(leader, seed, Mix.SUPERUSER).run(400, committed -> {
                    if (!isRight(committed, leader)) {
                        wrong.add(committed.getHdr() + " " + committed.getTxn());
                    }
                });
                assertThat(wrong).as("seed %d", seed).isEmpty();
            }
        } finally {
            ZooKeeperServer.setCloseSessionTxnEnabled(before);
        }
    }
}
