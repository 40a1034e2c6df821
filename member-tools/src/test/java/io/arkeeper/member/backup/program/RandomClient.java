package io.arkeeper.member.backup.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** A client that changes the tree below /app at random, with every kind of write. */
record RandomClient(ZooKeeper session, Random random) {
    private static final List<String> NAMES = List.of("a", "b", "配置");
    private static final List<CreateMode> MODES =
            List.of(CreateMode.PERSISTENT, CreateMode.PERSISTENT, CreateMode.PERSISTENT_WITH_TTL, CreateMode.EPHEMERAL);

    /** A refused write is a transaction too. */
    KeeperException.Code change() throws InterruptedException {
        String path = path();
        try {
            switch (random.nextInt(16)) {
                case 0, 1 -> session.setData(path, data(), -1);
                case 2, 3 -> session.setACL(path, acl(), -1);
                case 4, 5 -> ZKUtil.deleteRecursive(session, path);
                case 6 ->
                    session.multi(List.of(
                            Op.delete(path, -1),
                            Op.create(path, data(), acl(), CreateMode.PERSISTENT),
                            Op.setData(path(), data(), -1)));
                case 7 -> session.create(path + "/q", data(), acl(), CreateMode.PERSISTENT_SEQUENTIAL);
                default -> {
                    CreateMode mode = MODES.get(random.nextInt(MODES.size()));
                    session.create(path, data(), acl(), mode, null, mode.isTTL() ? 86_400_000 : -1);
                }
            }
            return KeeperException.Code.OK;
        } catch (KeeperException e) {
            return e.code();
        }
    }

    private String path() {
        return random.ints(random.nextInt(1, 4), 0, NAMES.size())
                .mapToObj(NAMES::get)
                .collect(Collectors.joining("/", "/app/", ""));
    }

    private byte[] data() {
        return random.nextInt(5) == 0 ? null : "é".repeat(random.nextInt(9)).getBytes(UTF_8);
    }

    private List<ACL> acl() {
        return Arrays.asList(
                ZooDefs.Ids.OPEN_ACL_UNSAFE.getFirst(),
                new ACL(ZooDefs.Perms.READ, new Id("digest", "user:" + random.nextInt(99))));
    }
}
