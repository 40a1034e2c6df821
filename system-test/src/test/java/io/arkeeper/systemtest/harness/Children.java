package io.arkeeper.systemtest.harness;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import java.io.IOException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Numbered znodes below a parent. */
public final class Children {
    private Children() {}

    public static void create(ZooKeeper client, String parent, int count) throws KeeperException, InterruptedException {
        client.create(parent, null, OPEN_ACL_UNSAFE, PERSISTENT);
        for (int i = 0; i < count; i++) {
            client.create(parent + "/" + i, null, OPEN_ACL_UNSAFE, PERSISTENT);
        }
    }

    public static void create(String servers, String parent, int count)
            throws IOException, KeeperException, InterruptedException {
        try (ZooKeeper client = TestEnsemble.connect(servers)) {
            create(client, parent, count);
        }
    }

    /** The zxid that created the newest child. */
    public static long lastZxid(String servers, String parent)
            throws IOException, KeeperException, InterruptedException {
        try (ZooKeeper client = TestEnsemble.connect(servers)) {
            client.sync(parent);
            return client.exists(parent, false).getPzxid();
        }
    }

    /** How many one server has, after it has caught up. */
    public static int at(String server, String parent) throws IOException, KeeperException, InterruptedException {
        try (ZooKeeper client = TestEnsemble.connect(server)) {
            client.sync(parent);
            return client.getChildren(parent, false).size();
        }
    }
}
