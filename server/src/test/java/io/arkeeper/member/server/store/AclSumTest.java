package io.arkeeper.member.server.store;

import static io.arkeeper.member.server.store.FuzzyReplayTest.copy;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;

final class AclSumTest {

    private static final List<ACL> ANN = acl(Perms.ALL, "sasl", "ann");
    private static final List<ACL> BOB = acl(Perms.ALL, "sasl", "bob");

    private static List<ACL> acl(int permissions, String scheme, String id) {
        return List.of(new ACL(permissions, new Id(scheme, id)));
    }

    private static AccountedTree tree(List<ACL> ofA, List<ACL> ofB) throws KeeperException {
        AccountedTree tree = new AccountedTree();
        tree.createNode("/a", null, ofA, 0, 1, 1, 1);
        tree.createNode("/b", null, ofB, 0, 2, 2, 2);
        tree.lastProcessedZxid = 2;
        return tree;
    }

    @Test
    void eachPartOfAnAclAndItsZnodeChangeTheSum_butNotZooKeepersDigest() throws Exception {
        List<AccountedTree> trees = List.of(
                tree(ANN, BOB),
                tree(BOB, ANN),
                tree(ANN, ANN),
                tree(BOB, BOB),
                tree(OPEN_ACL_UNSAFE, BOB),
                tree(acl(Perms.ALL ^ 1, "sasl", "ann"), BOB),
                tree(acl(Perms.ALL, "x509", "ann"), BOB),
                tree(acl(Perms.ALL, "sasl", "ano"), BOB),
                tree(Stream.concat(ANN.stream(), BOB.stream()).toList(), BOB));

        assertThat(trees).extracting(AccountedTree::aclSum).doesNotHaveDuplicates();
        assertThat(trees)
                .extracting(AccountedTree::getTreeDigest)
                .containsOnly(trees.getFirst().getTreeDigest());
    }

    @Test
    void theSumDependsOnTheAclsThatZnodesHave_andNotOnHowTheyGotThem() throws Exception {
        AccountedTree tree = tree(BOB, OPEN_ACL_UNSAFE);
        tree.setACL("/a", ANN, 1);
        assertThatThrownBy(() -> tree.createNode("/b", null, BOB, 0, 2, 2, 2)).isInstanceOf(NodeExistsException.class);
        tree.createNode("/deleted", null, acl(Perms.READ, "sasl", "eve"), 0, 3, 3, 3);
        tree.deleteNode("/deleted", 4);
        assertThatThrownBy(() -> tree.deleteNode("/deleted", 5)).isInstanceOf(NoNodeException.class);
        assertThatThrownBy(() -> tree.setACL("/deleted", ANN, 1)).isInstanceOf(NoNodeException.class);
        assertThatThrownBy(() -> tree.createNode("/deleted/child", null, ANN, 0, 1, 6, 6))
                .isInstanceOf(NoNodeException.class);

        assertThat(tree.aclSum()).isEqualTo(tree(ANN, BOB).aclSum());
    }

    @Test
    void theRootCounts_andACopyHasTheSameSum() throws Exception {
        AccountedTree tree = tree(ANN, BOB);
        tree.setACL("/", ANN, 1);

        assertThat(tree.aclSum())
                .isNotEqualTo(tree(ANN, BOB).aclSum())
                .isEqualTo(copy(tree, new AccountedTree()).aclSum());
    }

    /** Otherwise any client could make the leader refuse all others. */
    @Test
    void anIdThatZooKeeperCannotWriteAsItIsMakesNoDifference() throws Exception {
        AccountedTree leaders = tree(acl(Perms.ALL, "digest", Character.toString(0x1f600) + ":x"), BOB);
        AccountedTree followers = copy(leaders, new AccountedTree());

        assertThat(followers.getACL("/a", null)).isNotEqualTo(leaders.getACL("/a", null));
        assertThat(followers.aclSum()).isEqualTo(leaders.aclSum());
    }
}
