package io.arkeeper.systemtest.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** The kinds of transactions that ZooKeeper 3.4 has, on a tree that does not grow. They may be interrupted at any point. */
final class MixedWrites {

    static final int TRANSACTIONS_PER_ROUND = 5;

    private static final int PARENTS = 50;

    private MixedWrites() {}

    static void prepare(ZooKeeper client) throws KeeperException, InterruptedException {
        List<Op> all = new ArrayList<>(List.of(create("/app", 0), create("/ephemeral", 0)));
        for (int number = 0; number < PARENTS; number++) {
            all.addAll(List.of(create(parent(number), 0), create(parent(number) + "/child", 0)));
        }
        client.multi(all);
    }

    /** A snapshot that is taken meanwhile can hold the new parent before the transaction that deletes the old one. */
    static void round(ZooKeeper client, int number) throws KeeperException, InterruptedException {
        String parent = parent(number);
        String child = parent + "/child";
        client.multi(
                List.of(Op.delete(child, -1), Op.delete(parent, -1), create(parent, number), create(child, number)));
        client.setData("/app", data(number), -1);
        client.setACL(child, Ids.READ_ACL_UNSAFE, -1);
        client.delete(client.create("/ephemeral/", data(0), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL), -1);
    }

    /** A request that fails is logged too, and the end of the session deletes the ephemeral znode. */
    static void finish(ZooKeeper client) throws KeeperException, InterruptedException {
        assertThatThrownBy(() -> client.multi(List.of(create("/app", 0))))
                .isInstanceOf(KeeperException.NodeExistsException.class);
        client.create("/ephemeral/", data(0), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    private static String parent(int number) {
        return "/app/parent-" + number % PARENTS;
    }

    private static Op create(String path, int number) {
        return Op.create(path, data(number), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static byte[] data(int number) {
        return Integer.toString(number).repeat(100).getBytes(UTF_8);
    }
}
