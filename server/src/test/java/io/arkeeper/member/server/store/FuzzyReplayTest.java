package io.arkeeper.member.server.store;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.arkeeper.member.storage.FuzzyTree;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.OutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * A snapshot taken during random writes, and the transactions since its start, give the leader's tree.
 *
 * <p>To reproduce the bug in plain ZooKeeper 3.10.0, add {@code DataTree::new} to the trees: it fails on an unknown ACL. To
 * lose a child, let a server with empty directories join while a client creates a znode, deletes it, and creates it again
 * with a child, as {@code CopyUnderWritesST} does.
 */
final class FuzzyReplayTest {

    private record Transaction(TxnHeader header, Record body) {}

    static Stream<Supplier<DataTree>> trees() {
        return Stream.of(DigestComparison::new, FuzzyTree::new);
    }

    @ParameterizedTest
    @MethodSource("trees")
    void theReplayEndsWithTheLeadersTree(Supplier<DataTree> trees) throws IOException {
        for (int seed = 0; seed < 500; seed++) {
            BusyLeader leader = new BusyLeader(new Random(seed));
            leader.write(60);
            leader.log.clear();

            DataTree copy = copy(leader, trees.get());
            leader.log.forEach(each -> copy.processTxn(each.header(), each.body()));

            assertThat(listed(copy, "")).as("seed %d", seed).isEqualTo(listed(leader, ""));
            assertThat(copy.getNodeCount()).as("seed %d", seed).isEqualTo(leader.getNodeCount());
            assertThat(copy.getTreeDigest()).as("seed %d", seed).isEqualTo(leader.getTreeDigest());
            if (copy instanceof AccountedTree accounted) {
                AccountedTree loaded = copy(accounted, new AccountedTree());
                assertThat(accounted.aclSum()).as("seed %d", seed).isEqualTo(loaded.aclSum());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("trees")
    void anEphemeralNodeOfALaterSession_getsItsOwnData_ifTheLogListsNoPathsOfAClosedSession(Supplier<DataTree> trees)
            throws IOException {
        List<Transaction> ofZooKeeper35 = List.of(
                new Transaction(new TxnHeader(1, 1, 2, 2, OpCode.setData), new SetDataTxn("/a", new byte[] {1}, 1)),
                new Transaction(new TxnHeader(1, 2, 3, 3, OpCode.closeSession), null),
                new Transaction(
                        new TxnHeader(2, 1, 4, 4, OpCode.create),
                        new CreateTxn("/a", new byte[] {2}, Ids.OPEN_ACL_UNSAFE, true, 2)));
        DataTree leader = new DataTree();
        ofZooKeeper35.forEach(each -> leader.processTxn(each.header(), each.body()));

        DataTree copy = copy(leader, trees.get());
        ofZooKeeper35.forEach(each -> copy.processTxn(each.header(), each.body()));

        assertThat(copy.getNode("/a").getData()).containsExactly(2);
        assertThat(listed(copy, "")).isEqualTo(listed(leader, ""));
        assertThat(copy.getEphemerals(2)).containsExactly("/a");
    }

    @ParameterizedTest
    @MethodSource("trees")
    void aCreateThatALogRepeatsOutOfOrder_keepsTheChildren_asInPlainZooKeeper(Supplier<DataTree> trees) {
        TxnHeader first = new TxnHeader(1, 1, 1, 1, OpCode.create);
        CreateTxn parent = new CreateTxn("/a", new byte[0], Ids.OPEN_ACL_UNSAFE, false, 1);
        CreateTxn child = new CreateTxn("/a/b", new byte[0], Ids.OPEN_ACL_UNSAFE, false, 1);

        for (DataTree tree : List.of(new DataTree(), trees.get())) {
            tree.processTxn(first, parent);
            tree.processTxn(new TxnHeader(1, 2, 2, 2, OpCode.create), child);
            tree.processTxn(first, parent);

            assertThat(tree.getNode("/a").getChildren()).containsExactly("b");
        }
    }

    @Test
    void aZnodeWhoseAclNoTransactionBrings_isMarked_andNamedAtEachStart() throws Exception {
        DataTree plain = new DataTree();
        plain.createNode("/kept", null, Ids.OPEN_ACL_UNSAFE, 0, 1, 1, 1);
        List<ACL> acl = List.of(new ACL(Perms.ALL, new Id("sasl", "app")));
        plain.createNode("/lost", null, acl, 0, 2, 2, 2);
        Long number = plain.getReferenceCountedAclCache().convertAcls(acl);
        plain.getReferenceCountedAclCache().removeUsage(number); // of the line above
        plain.getReferenceCountedAclCache().removeUsage(number); // of the znode
        Logger logger = (Logger) LoggerFactory.getLogger(DigestComparison.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            DigestComparison member = copy(plain, new DigestComparison());
            member.caughtUp();
            copy(member, new DigestComparison()).caughtUp();
            copy(copy(plain, new FuzzyTree()), new DigestComparison()).caughtUp();

            assertThat(member.getACL("/lost", null)).containsExactly(new ACL(0, new Id("digest", "lost-acl:x")));
        } finally {
            logger.detachAppender(lines);
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .hasSize(3)
                .allMatch(line -> line.startsWith("'/lost' permits nothing"));
    }

    static <T extends DataTree> T copy(DataTree from, T to) throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        from.serialize(BinaryOutputArchive.getArchive(snapshot), "tree");
        to.deserialize(BinaryInputArchive.getArchive(new ByteArrayInputStream(snapshot.toByteArray())), "tree");
        return to;
    }

    private static Map<String, String> listed(DataTree tree, String path) {
        DataNode node = tree.getNode(path);
        Map<String, String> znodes = new TreeMap<>(Map.of(path, node.stat + " " + tree.getACL(node)));
        new TreeSet<>(node.getChildren()).forEach(child -> znodes.putAll(listed(tree, path + "/" + child)));
        return znodes;
    }

    /** Writes after each znode of its snapshot, to few paths, so that it often deletes and creates the same. */
    private static final class BusyLeader extends DataTree {
        private final List<Transaction> log = new ArrayList<>();
        private final Random random;

        BusyLeader(Random random) {
            this.random = random;
        }

        @Override
        public void serializeNodeData(OutputArchive out, String path, DataNode node) throws IOException {
            super.serializeNodeData(out, path, node);
            write(random.nextInt(40));
        }

        void write(int attempts) {
            for (int attempt = 0; attempt < attempts; attempt++) {
                String parent = List.of("", "/a", "/b", "/a/a").get(random.nextInt(4));
                if (getNode(parent) != null) {
                    change(getNode(parent), parent + (random.nextBoolean() ? "/a" : "/b"));
                }
            }
        }

        private void change(DataNode parent, String path) {
            DataNode node = getNode(path);
            if (node == null) {
                int type = random.nextBoolean() ? OpCode.create : OpCode.create2;
                commit(type, new CreateTxn(path, new byte[1], acl(), false, parent.stat.getCversion() + 1));
            } else if (node.getChildren().isEmpty() && random.nextInt(8) > 0) {
                commit(OpCode.delete, new DeleteTxn(path));
            } else if (random.nextBoolean()) {
                commit(OpCode.setData, new SetDataTxn(path, new byte[random.nextInt(9)], node.stat.getVersion() + 1));
            } else {
                commit(OpCode.setACL, new SetACLTxn(path, acl(), node.stat.getAversion() + 1));
            }
        }

        private List<ACL> acl() {
            return List.of(new ACL(Perms.ALL, new Id("sasl", "user" + random.nextInt(20))));
        }

        private void commit(int type, Record body) {
            long zxid = lastProcessedZxid + 1;
            log.add(new Transaction(new TxnHeader(7, 1, zxid, zxid, type), body));
            assertThat(processTxn(log.getLast().header(), body).err).isZero();
        }
    }

    /** Another member has lost {@code /app}, leads, and commits what a client asks of it. */
    @ParameterizedTest
    @MethodSource("trees")
    void aCreateOfAZnodeThatOnlyTheLeaderLacks_deletesNothing_asInPlainZooKeeper(Supplier<DataTree> trees) {
        CreateTxn app = new CreateTxn("/app", new byte[] {1}, Ids.OPEN_ACL_UNSAFE, false, 1);
        CreateTxn child = new CreateTxn("/app/a", new byte[0], Ids.OPEN_ACL_UNSAFE, false, 1);
        DataTree plain = new DataTree();
        DataTree member = trees.get();

        for (DataTree tree : List.of(plain, member)) {
            tree.processTxn(new TxnHeader(1, 1, 0x100000001L, 1, OpCode.create), app);
            tree.processTxn(new TxnHeader(1, 2, 0x100000002L, 2, OpCode.create), child);
            tree.processTxn(new TxnHeader(2, 1, 0x200000001L, 3, OpCode.create), app);
        }

        assertThat(listed(member, "")).containsKey("/app/a").isEqualTo(listed(plain, ""));

        for (DataTree tree : List.of(plain, member)) {
            tree.processTxn(new TxnHeader(2, 2, 0x200000002L, 4, OpCode.delete), new DeleteTxn("/app"));
        }

        assertThat(member.getNode("/app/a")).isNotNull();
        assertThat(member.getTreeDigest()).isEqualTo(plain.getTreeDigest());
    }
}
