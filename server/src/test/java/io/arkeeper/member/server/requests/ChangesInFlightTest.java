package io.arkeeper.member.server.requests;

import static io.arkeeper.member.server.requests.PipelinedLeader.creation;
import static org.apache.zookeeper.KeeperException.Code.NOAUTH;
import static org.apache.zookeeper.KeeperException.Code.NOCHILDRENFOREPHEMERALS;
import static org.apache.zookeeper.KeeperException.Code.NOTEMPTY;
import static org.apache.zookeeper.KeeperException.Code.OK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.arkeeper.member.server.requests.RandomRequests.Mix;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.txn.CloseSessionTxn;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A request has the same outcome whether the changes before it are applied or still in flight. {@link #wrongInZooKeeper} has the
 * requests for which plain ZooKeeper 3.10.0 breaks that rule; to reproduce one there, send them without waiting for responses.
 */
final class ChangesInFlightTest {

    private static final int SEEDS = Integer.getInteger("seeds", 10);

    @TempDir
    private Path folder;

    @BeforeAll
    static void asInEveryMember() {
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
    }

    /** The outcomes are those of the last request. */
    private static Arguments requests(String name, Code right, Code plain, Consumer<PipelinedLeader> requests) {
        return argumentSet(name, right, plain, requests);
    }

    static Stream<Arguments> wrongInZooKeeper() {
        Op deleteParent = Op.delete("/app", -1);
        Op deleteChild = Op.delete("/app/child", -1);
        return Stream.of(
                requests("a multi that ends in a runtime exception deletes nothing", NOTEMPTY, OK, leader -> {
                    leader.prepare(creation("/app/child"));
                    leader.prepare(
                            deleteChild, Op.create("/other", null, RandomRequests.withoutId(), CreateMode.PERSISTENT));
                    leader.prepare(deleteParent);
                }),
                requests("a multi that fails does not bring a deleted znode back", NOTEMPTY, OK, leader -> {
                    Op deleteNumbered = Op.delete("/app/n-0000000002", -1);
                    leader.prepare(creation("/app/child"), creation(deleteNumbered.getPath()));
                    leader.commit();
                    leader.prepare(deleteNumbered);
                    leader.prepare(
                            Op.create("/app/n-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL),
                            Op.check("/absent", -1));
                    leader.prepare(deleteNumbered);
                    leader.prepare(deleteParent);
                }),
                requests("the end of a session empties a parent", OK, NOTEMPTY, leader -> {
                    endSessionWithAChild(leader);
                    leader.prepare(deleteParent);
                }),
                requests("the root's applied ACL holds while its children change", NOAUTH, OK, leader -> {
                    leader.prepare(1, OpCode.setACL, new SetACLRequest("/", Ids.READ_ACL_UNSAFE, -1));
                    leader.prepare(PipelinedLeader.SUPERUSER, OpCode.delete, deleteParent.toRequestRecord());
                    leader.commit();
                    leader.prepare(creation("/other"));
                }),
                requests("a container with the ephemeral flag takes children", OK, NOCHILDRENFOREPHEMERALS, leader -> {
                    int flag = CreateMode.EPHEMERAL.toFlag();
                    leader.prepare(1, OpCode.createContainer, new CreateRequest("/c", null, Ids.OPEN_ACL_UNSAFE, flag));
                    leader.prepare(creation("/c/child"));
                }));
    }

    private static void endSessionWithAChild(PipelinedLeader leader) {
        Op lock = Op.create("/app/lock", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        leader.prepare(2, OpCode.create, lock.toRequestRecord());
        leader.commit();
        leader.prepareClose(2);
    }

    private static Code lastOutcome(PipelinedLeader leader, Consumer<PipelinedLeader> requests) throws Exception {
        leader.addParent("/app", 0);
        requests.accept(leader);
        return leader.outcomes().getLast();
    }

    @ParameterizedTest
    @MethodSource("wrongInZooKeeper")
    void aMemberDecidesRightWherePlainZooKeeperDoesNot(Code right, Code plain, Consumer<PipelinedLeader> requests)
            throws Exception {
        assertThat(lastOutcome(PipelinedLeader.plain(folder), requests)).isEqualTo(plain);
        assertThat(lastOutcome(PipelinedLeader.member(folder), requests)).isEqualTo(right);
    }

    /** Without digests, ZooKeeper makes no record of the parent. */
    @Test
    void theEndOfASessionEmptiesAParent_alsoWithoutDigests() throws Exception {
        ZooKeeperServer.setDigestEnabled(false);
        try {
            assertThat(lastOutcome(PipelinedLeader.member(folder), leader -> {
                        endSessionWithAChild(leader);
                        leader.prepare(Op.delete("/app", -1));
                    }))
                    .isEqualTo(OK);
        } finally {
            ZooKeeperServer.setDigestEnabled(true);
        }
    }

    @ParameterizedTest(name = "closeSessionTxn.enabled={0}")
    @ValueSource(booleans = {true, false})
    void theTransactionsAreThoseOfPlainZooKeeperWithNothingInFlight(boolean namesEphemerals) throws Exception {
        boolean before = ZooKeeperServer.isCloseSessionTxnEnabled();
        ZooKeeperServer.setCloseSessionTxnEnabled(namesEphemerals);
        try {
            for (int seed = 0; seed < SEEDS; seed++) {
                PipelinedLeader plain = PipelinedLeader.plain(folder).serial();
                PipelinedLeader member = PipelinedLeader.member(folder);
                assertThat(transactions(new RandomRequests(member, seed, Mix.ODD).wherePlainIsRight()))
                        .as("seed %d", seed)
                        .containsExactlyElementsOf(
                                transactions(new RandomRequests(plain, seed, Mix.ODD).wherePlainIsRight()));
            }
        } finally {
            ZooKeeperServer.setCloseSessionTxnEnabled(before);
        }
    }

    @Test
    void theSweepAndTheSuperuserDoNotDependOnWhatIsInFlightEither() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            PipelinedLeader serial = PipelinedLeader.member(folder).serial();
            assertThat(transactions(new RandomRequests(PipelinedLeader.member(folder), seed, Mix.SUPERUSER)))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(transactions(new RandomRequests(serial, seed, Mix.SUPERUSER)));
        }
    }

    /** Responses and stats follow from them. An error needs no digest, and the end of a session lists its nodes in any order. */
    private static List<String> transactions(RandomRequests requests) {
        List<String> all = new ArrayList<>();
        requests.run(
                400,
                committed -> all.add("%x %d %b %s"
                        .formatted(
                                committed.getHdr().getZxid(),
                                committed.getHdr().getType(),
                                committed.getTxnDigest() != null
                                        && committed.getHdr().getType() != OpCode.error,
                                switch (committed.getTxn()) {
                                    case null -> "";
                                    case CloseSessionTxn end -> new TreeSet<>(end.getPaths2Delete());
                                    case Record txn ->
                                        HexFormat.of()
                                                .formatHex(RequestRecord.fromRecord(txn)
                                                        .readBytes());
                                })));
        return all;
    }
}
