package io.arkeeper.systemtest.harness;

import java.io.IOException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** Writes more than a member with a heap of 128 MiB keeps in memory while its disk hangs, and less than the leader queues. */
public final class HeavyWrites {

    private static final int WRITES = 450;
    private static final int BYTES = 100_000;

    private HeavyWrites() {}

    public static void through(String server) throws IOException, InterruptedException, KeeperException {
        try (ZooKeeper client = TestEnsemble.connect(server)) {
            byte[] data = new byte[BYTES];
            String path = client.create("/heavy-", data, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            for (int write = 0; write < WRITES; write++) {
                client.setData(path, data, -1);
            }
        }
    }
}
