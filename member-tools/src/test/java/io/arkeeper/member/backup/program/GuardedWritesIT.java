package io.arkeeper.member.backup.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.member.backup.program.PathChange.Kind;
import io.arkeeper.member.server.requests.GuardedWrites;
import io.arkeeper.member.storage.ReplayedTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.BadVersionException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

/** What the leader checks and sets for the superuser, and how the writer does without it. */
final class GuardedWritesIT extends PathRestoreFixture {

    private int condition(String path) throws Exception {
        return PathRequests.condition(client.exists(path, false));
    }

    @Test
    void otherClientsCanUseNeitherConditionsNorVersions() throws Exception {
        create("/plain");
        int condition = condition("/plain");

        assertThatThrownBy(() -> client.setData("/plain", null, condition)).isInstanceOf(BadVersionException.class);
        assertThatThrownBy(() -> client.setACL("/plain", ZooDefs.Ids.READ_ACL_UNSAFE, condition))
                .isInstanceOf(BadVersionException.class);
        assertThatThrownBy(() -> client.delete("/plain", condition)).isInstanceOf(BadVersionException.class);
        assertThatThrownBy(() -> client.multi(List.of(Op.setData("/plain", null, GuardedWrites.raiseTo(9)))))
                .isInstanceOf(BadVersionException.class);
    }

    @Test
    void aVersionOnlyRises_aFailedMultiTakesItBack_andTheDigestsStayRight() throws Exception {
        create("/raised");
        Op raise = Op.setData("/raised", null, GuardedWrites.raiseTo(900));
        try (ZooKeeper superuser = superuser()) {
            assertThatThrownBy(() -> superuser.multi(List.of(raise, Op.delete("/none", -1))))
                    .isInstanceOf(KeeperException.NoNodeException.class);
            assertThat(client.setData("/raised", null, 0).getVersion()).isEqualTo(1);
            superuser.multi(List.of(raise, raise, Op.setData("/raised", null, 901)));
        }

        assertThat(client.setData("/raised", null, 902).getVersion()).isEqualTo(903);
        assertThat(restore("/raised", mark())).contains("digests match", "RESULT");
    }

    @Test
    void aConditionSeesChangesThatAreNotAppliedYet() throws Exception {
        create("/pending");
        int condition = condition("/pending");
        try (ZooKeeper superuser = superuser()) {
            assertThatThrownBy(() -> superuser.multi(List.of(
                            Op.delete("/pending", condition),
                            creation("/pending", CreateMode.PERSISTENT),
                            Op.delete("/pending", condition))))
                    .isInstanceOf(BadVersionException.class);
            superuser.delete("/pending", condition);
        }
    }

    /** For an ordinary client, the leader acts as plain ZooKeeper does for the superuser. */
    @Test
    void withAPlainLeader_eachZnodeIsCheckedJustBefore_andVersionsAreNamed() throws Exception {
        create("/older", "/older/again", "/older/gone");
        client.setData("/older/gone", null, -1);
        ReplayedTree wanted = replayNow();
        client.setData("/older", new byte[1], -1);
        client.delete("/older/gone", -1);
        create("/older/later");
        PathRequests requests = PathRequests.to(client, wanted::znode, LIMIT);
        List<String> otherVersions = new ArrayList<>();
        PathPlan plan = requests.possible(
                PathComparison.of(wanted::znode, client, "/older", PathComparison.Source.SAME_HISTORY)
                        .plan(_ -> 0),
                otherVersions::add);
        client.multi(List.of(Op.delete("/older/later", -1), creation("/older/later", CreateMode.PERSISTENT)));

        Map<PathChange, KeeperException.Code> refused =
                new PathWriter(requests, client, () -> false).write(plan.changes(), "/");

        assertThat(otherVersions).containsExactly("/older/gone");
        assertThat(refused.keySet()).map(PathChange::kind).containsExactly(Kind.DELETE);
        assertThat(client.getChildren("/older", false)).containsOnly("again", "gone", "later");
        assertThat(client.getData("/older", false, null)).isNull();
    }
}
