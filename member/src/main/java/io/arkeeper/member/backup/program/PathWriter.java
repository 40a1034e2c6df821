package io.arkeeper.member.backup.program;

import io.arkeeper.member.database.ReplayedTree;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/** Sends changes in their order, several at a time. */
final class PathWriter {

    private static final int IN_FLIGHT = 32;
    private static final int NUMBERS_AT_ONCE = 200;

    private final ReplayedTree backup;
    private final ZooKeeper live;
    private final Semaphore free = new Semaphore(IN_FLIGHT);
    private final Map<PathChange, KeeperException.Code> refused = Collections.synchronizedMap(new LinkedHashMap<>());

    PathWriter(ReplayedTree backup, ZooKeeper live) {
        this.backup = backup;
        this.live = live;
    }

    /** Returns the changes that ZooKeeper refused. */
    Map<PathChange, KeeperException.Code> write(List<PathChange> changes) throws InterruptedException {
        for (PathChange change : changes) {
            String path = change.path();
            switch (change.kind()) {
                case DELETE -> send(change, List.of(Op.delete(path, change.number())));
                case CREATE -> send(change, List.of(create(path, wanted(path))));
                case DATA -> send(change, List.of(Op.setData(path, wanted(path).data(), change.number())));
                case ACL -> {
                    free.acquire();
                    live.setACL(path, wanted(path).acl(), change.number(), (code, _, _, _) -> done(change, code), null);
                }
                case SEQUENCE -> advance(change);
            }
        }
        free.acquire(IN_FLIGHT);
        return refused;
    }

    private ReplayedTree.Znode wanted(String path) {
        return backup.znode(path).orElseThrow();
    }

    private static Op create(String path, ReplayedTree.Znode znode) {
        return Op.create(path, znode.data(), znode.acl(), znode.mode(), znode.ttl());
    }

    /** Only the creation of a child advances the counter. The same transaction deletes it. */
    private void advance(PathChange change) throws InterruptedException {
        String child = PathComparison.child(change.path(), "arkeeper-restore");
        List<Op> one = List.of(
                Op.create(child, null, wanted(change.path()).acl(), CreateMode.PERSISTENT), Op.delete(child, -1));
        for (int left = change.number(); left > 0 && !refused.containsKey(change); left -= NUMBERS_AT_ONCE) {
            send(
                    change,
                    Collections.nCopies(Math.min(left, NUMBERS_AT_ONCE), one).stream()
                            .flatMap(List::stream)
                            .toList());
        }
    }

    private void send(PathChange change, List<Op> operations) throws InterruptedException {
        free.acquire();
        live.multi(operations, (code, _, _, _) -> done(change, code), null);
    }

    private void done(PathChange change, int code) {
        if (code != KeeperException.Code.OK.intValue()) {
            refused.put(change, KeeperException.Code.get(code));
        }
        free.release();
    }
}
