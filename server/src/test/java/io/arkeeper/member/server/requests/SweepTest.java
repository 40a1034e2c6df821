package io.arkeeper.member.server.requests;

import static io.arkeeper.member.server.requests.PipelinedLeader.creation;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.server.EphemeralType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A client changes a znode after ZooKeeper's sweep has picked it, and before the leader prepares its deletion (ZOOKEEPER-5129). */
final class SweepTest {

    private static final String CONTAINER = "/container";
    private static final String EXPIRED = "/expired";
    private static final long TTL = Duration.ofHours(1).toMillis();

    @TempDir
    private Path folder;

    @BeforeAll
    static void asInEveryMember() {
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
    }

    private static void addOf1970(PipelinedLeader leader, String path, long owner) throws KeeperException {
        leader.tree().createNode(path, null, OPEN_ACL_UNSAFE, owner, -1, 1, 1);
    }

    private static PipelinedLeader withDueZnodes(PipelinedLeader leader) throws KeeperException {
        addOf1970(leader, CONTAINER, EphemeralType.CONTAINER_EPHEMERAL_OWNER);
        leader.tree().setCversionPzxid(CONTAINER, 1, 1);
        addOf1970(leader, EXPIRED, EphemeralType.TTL.toEphemeralOwner(TTL));
        return leader;
    }

    private static Arguments recreated(String path, CreateMode mode) {
        Op creation = Op.create(path, null, OPEN_ACL_UNSAFE, mode, mode.isTTL() ? TTL : -1);
        return argumentSet(path + " is created again as " + mode, path, List.of(Op.delete(path, -1), creation));
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                recreated(CONTAINER, CreateMode.PERSISTENT),
                recreated(CONTAINER, CreateMode.CONTAINER),
                recreated(CONTAINER, CreateMode.PERSISTENT_WITH_TTL),
                recreated(EXPIRED, CreateMode.PERSISTENT),
                recreated(EXPIRED, CreateMode.PERSISTENT_WITH_TTL),
                argumentSet("a write renews the time to live", EXPIRED, List.of(Op.setData(EXPIRED, null, -1))));
    }

    private static boolean survives(PipelinedLeader leader, String path, List<Op> changes, boolean areApplied)
            throws KeeperException {
        changes.forEach(withDueZnodes(leader)::prepare);
        if (areApplied) {
            leader.commitAll();
        }
        leader.prepareSweep(path);
        leader.commitAll();
        return leader.tree().getNode(path) != null;
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aZnodeThatIsNoLongerDueIsKept_whichPlainZooKeeperDeletes(String path, List<Op> changes) throws Exception {
        for (boolean areApplied : List.of(true, false)) {
            assertThat(survives(PipelinedLeader.plain(folder), path, changes, areApplied))
                    .isFalse();
            assertThat(survives(PipelinedLeader.member(folder), path, changes, areApplied))
                    .isTrue();
        }
    }

    private PipelinedLeader member() throws IOException, KeeperException {
        return withDueZnodes(PipelinedLeader.member(folder));
    }

    @Test
    void znodesThatAreStillDueAreDeleted_andZooKeepersErrorsStay() throws Exception {
        PipelinedLeader leader = member();

        leader.prepare(creation(CONTAINER + "/child"));
        leader.prepareSweep(CONTAINER);
        leader.prepare(Op.delete(CONTAINER + "/child", -1));
        leader.prepareSweep(CONTAINER);
        leader.prepareSweep(EXPIRED);
        leader.prepareSweep(EXPIRED);

        assertThat(leader.outcomes()).containsExactly(Code.OK, Code.NOTEMPTY, Code.OK, Code.OK, Code.OK, Code.NONODE);
        assertThat(leader.tree().getNode("/").getChildren()).containsExactly("zookeeper");
    }

    /** One pass of the sweep can last longer than the five minutes for which plain ZooKeeper keeps such a container. */
    @Test
    void anOldContainerThatNeverHadAChildIsKept() throws Exception {
        PipelinedLeader leader = member();
        addOf1970(leader, "/unused", EphemeralType.CONTAINER_EPHEMERAL_OWNER);

        leader.prepareSweep("/unused");

        assertThat(leader.outcomes()).containsExactly(Code.BADVERSION);
    }
}
