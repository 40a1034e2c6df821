package io.arkeeper.member.server.requests;

import static io.arkeeper.member.server.requests.PipelinedLeader.creation;
import static org.apache.zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL;
import static org.apache.zookeeper.KeeperException.Code.BADARGUMENTS;
import static org.apache.zookeeper.KeeperException.Code.NODEEXISTS;
import static org.apache.zookeeper.KeeperException.Code.NONODE;
import static org.apache.zookeeper.KeeperException.Code.OK;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.server.EphemeralType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each contender for a lock has a prefix of its own, as with Curator, so ZooKeeper sees no name twice.
 *
 * <p>To reproduce the bug in plain ZooKeeper 3.10.0, load a snapshot in which a parent's counter is 2147483647, and create two sequential
 * children with different prefixes. Both get that number, or the second a negative one if the first is still in flight.
 */
final class CounterEndTest {

    private static final int LAST = Integer.MAX_VALUE;

    @TempDir
    private Path folder;

    private PipelinedLeader leader;

    @BeforeEach
    void aParentAtItsEnd() throws Exception {
        System.setProperty("zookeeper.extendedTypesEnabled", "true"); // as in every member
        leader = PipelinedLeader.member(folder);
        leader.addParent("/lock", LAST);
    }

    private static Op contender(String name) {
        return Op.create("/lock/" + name + "-", null, OPEN_ACL_UNSAFE, EPHEMERAL_SEQUENTIAL);
    }

    private static Op release(String name) {
        return Op.delete("/lock/" + name + "-" + LAST, -1);
    }

    private Set<String> children() {
        return leader.tree().getNode("/lock").getChildren();
    }

    @Test
    void plainZooKeeperGivesTheLastNumberAgain_andNegativeOnesWhileItIsInFlight() throws Exception {
        leader = PipelinedLeader.plain(folder);
        leader.addParent("/lock", LAST);

        leader.prepare(contender("a"));
        leader.commit();
        leader.prepare(contender("b"));
        leader.prepare(contender("c"));
        leader.commitAll();

        assertThat(children()).containsExactlyInAnyOrder("a-2147483647", "b-2147483647", "c--2147483648");
    }

    @ParameterizedTest
    @EnumSource(names = ".*SEQUENTIAL.*", mode = EnumSource.Mode.MATCH_ALL)
    void onlyOneChildHasTheLastNumber_whetherItIsInFlightOrApplied(CreateMode mode) throws Exception {
        leader.addParent("/near", LAST - 1);

        for (String name : List.of("a", "b", "c", "d")) {
            if (name.equals("d")) {
                assertThat(leader.outcomes()).containsExactly(OK, OK, BADARGUMENTS);
            }
            leader.prepare(Op.create("/near/" + name + "-", null, OPEN_ACL_UNSAFE, mode, mode.isTTL() ? 60_000 : -1));
        }

        assertThat(leader.outcomes()).containsExactly(BADARGUMENTS);
        assertThat(leader.tree().getNode("/near").getChildren()).containsExactly("a-2147483646", "b-2147483647");
    }

    @Test
    void aLockWithoutContentionGoesOn_afterAReleaseOrTheEndOfASession() {
        leader.prepare(contender("a"));
        leader.prepare(release("a"));
        leader.prepare(2, OpCode.create, contender("b").toRequestRecord());
        leader.prepareClose(2);
        leader.prepare(contender("c"));

        assertThat(leader.outcomes()).containsOnly(OK);
        assertThat(children()).containsExactly("c-" + LAST);
    }

    @Test
    void theSameNameGetsZooKeepersOwnError() {
        leader.prepare(contender("a"));
        leader.prepare(contender("a"));

        assertThat(leader.outcomes()).containsExactly(OK, NODEEXISTS);
    }

    @Test
    void aMultiFailsAsAWhole_andCountsItsOwnOperations() {
        leader.prepare(creation("/other"), contender("a"), contender("b"));
        leader.prepare(contender("c"));
        leader.prepare(release("c"), contender("d"));

        assertThat(leader.outcomes()).containsExactly(BADARGUMENTS, OK, OK);
        assertThat(children()).containsExactly("d-" + LAST);
        assertThat(leader.tree().getNode("/other")).isNull();
    }

    @Test
    void aReleaseInAMultiThatFailsFreesNoNumber() {
        leader.prepare(contender("a"));
        leader.prepare(release("a"), contender("b"), Op.check("/absent", -1));
        leader.prepare(contender("c"));

        assertThat(leader.outcomes()).containsExactly(OK, NONODE, BADARGUMENTS);
    }

    @Test
    void childrenWithoutANumberAreCreated_andDoNotMoveTheCounter() {
        leader.prepare(creation("/lock/config"));
        leader.prepare(Op.create("/lock/leases", null, OPEN_ACL_UNSAFE, CreateMode.CONTAINER));
        leader.prepare(Op.create("/lock/cache", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, 60_000));
        leader.prepare(contender("a"));
        leader.prepare(creation("/lock/more"));

        assertThat(leader.outcomes()).containsOnly(OK);
        assertThat(children()).containsExactly("a-" + LAST, "cache", "config", "leases", "more");
    }

    @Test
    void aContainerWithASequentialFlagIsRefusedToo() {
        int flag = CreateMode.PERSISTENT_SEQUENTIAL.toFlag();

        leader.prepare(contender("a"));
        leader.prepare(1, OpCode.createContainer, new CreateRequest("/lock/b-", null, OPEN_ACL_UNSAFE, flag));

        assertThat(leader.outcomes()).containsExactly(OK, BADARGUMENTS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"x-2147483647", "12147483647", "x-3000000000", "x--2147483648", "x--2147483001", "x__-2147483001"
            })
    void aChildOfAnEarlierLeaderWithTheLastOrALaterNumberCounts(String name) throws Exception {
        leader.tree().createNode("/lock/" + name, null, OPEN_ACL_UNSAFE, 0, LAST, 1, 1);

        leader.prepare(contender("a"));
        leader.prepare(Op.delete("/lock/" + name, -1));
        leader.prepare(contender("b"));

        assertThat(leader.outcomes()).containsExactly(BADARGUMENTS, OK, OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x-2147483646", "x-0000000001", "started-1799999999999", "x"})
    void otherChildrenDoNotCount(String name) {
        leader.prepare(creation("/lock/" + name));
        leader.prepare(contender("a"));

        assertThat(leader.outcomes()).containsExactly(OK, OK);
    }

    @Test
    void aChildWhoseClientChoseTheLastNumberCounts() {
        leader.prepare(contender("a"), release("a"));
        leader.prepare(creation("/lock/b-" + LAST));
        leader.prepare(contender("c"));

        assertThat(leader.outcomes()).containsExactly(OK, OK, BADARGUMENTS);
    }

    @Test
    void theRootHasTheSameEnd() throws Exception {
        leader.addParent("/", LAST);

        leader.prepare(Op.create("/a-", null, OPEN_ACL_UNSAFE, EPHEMERAL_SEQUENTIAL));
        leader.prepare(Op.create("/b-", null, OPEN_ACL_UNSAFE, EPHEMERAL_SEQUENTIAL));

        assertThat(leader.outcomes()).containsExactly(OK, BADARGUMENTS);
    }

    @Test
    void anAdvanceDoesNotLowerACounterAtItsEnd() {
        String child = "/lock/" + CounterAdvance.CHILD + "0000000007";
        List<Op> advance = List.of(creation(child), Op.delete(child, -1));

        leader.prepare(PipelinedLeader.SUPERUSER, OpCode.multi, new MultiOperationRecord(advance));
        leader.prepare(contender("a"));

        assertThat(leader.outcomes()).containsOnly(OK);
        assertThat(children()).containsExactly("a-" + LAST);
    }

    @Test
    void aContainerAtItsEndIsSwept_andThenCountsFromZero() throws Exception {
        leader.tree().deleteNode("/lock", 1);
        leader.tree().createNode("/lock", null, OPEN_ACL_UNSAFE, EphemeralType.CONTAINER_EPHEMERAL_OWNER, -1, 1, 1);
        leader.tree().setCversionPzxid("/lock", LAST, 1);

        leader.prepare(contender("a"), release("a"));
        leader.prepareSweep("/lock");
        leader.prepare(creation("/lock"), contender("b"), contender("c"));

        assertThat(leader.outcomes()).containsOnly(OK);
        assertThat(children()).containsExactly("b-0000000000", "c-0000000001");
    }
}
