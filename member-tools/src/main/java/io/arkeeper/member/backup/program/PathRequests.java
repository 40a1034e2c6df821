package io.arkeeper.member.backup.program;

import io.arkeeper.core.backup.PathDifference;
import io.arkeeper.member.backup.history.ZnodePaths;
import io.arkeeper.member.backup.program.PathChange.Kind;
import io.arkeeper.member.server.requests.GuardedWrites;
import io.arkeeper.member.storage.ReplayedTree;
import io.arkeeper.member.storage.SequenceNumbers;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.CreateOptions;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/**
 * The requests that make changes, and their sizes. A member closes the connection after a request above its limit.
 *
 * @param limit the member's {@code limits.requestBytes}
 * @param isGuarded whether the leader has {@link GuardedWrites}; during an adoption it is plain ZooKeeper
 */
record PathRequests(WantedTree backup, int limit, boolean isGuarded) {

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /** Tries a condition on the leader, which changes nothing. */
    static PathRequests to(ZooKeeper live, WantedTree backup, int limit) throws KeeperException, InterruptedException {
        String path = "/zookeeper";
        try {
            live.multi(List.of(Op.check(path, condition(live.exists(path, false)))));
            return new PathRequests(backup, limit, true);
        } catch (KeeperException.BadVersionException e) {
            return new PathRequests(backup, limit, false);
        }
    }

    static int condition(Stat stat) {
        return GuardedWrites.condition(stat.getCzxid(), stat.getMzxid(), stat.getAversion());
    }

    /**
     * The plan without what the members would refuse. Data that only a request of their own can carry get one.
     *
     * @param otherVersion hears of each znode that will not get its data version
     */
    PathPlan possible(PathPlan plan, Consumer<String> otherVersion) {
        List<PathChange> changes = new ArrayList<>();
        List<PathDifference> obstacles = new ArrayList<>(plan.obstacles());
        Set<String> leftOut = new HashSet<>();
        Set<String> unchanged = new HashSet<>();
        for (PathChange planned : plan.changes()) {
            String path = planned.path();
            if (leftOut.contains(path.substring(0, path.lastIndexOf('/')))) {
                leftOut.add(path);
                continue;
            }
            PathChange change = withPossibleVersions(planned, otherVersion);
            if (change.kind() == Kind.VERSION && change.version() == 0) {
                continue;
            }
            PathChange empty = new PathChange(Kind.CREATE_EMPTY, path, change.number());
            PathChange data = new PathChange(Kind.DATA, path, 0);
            if (fits(change)) {
                changes.add(change);
            } else if (change.kind() != Kind.CREATE) {
                obstacles.add(tooLarge(change.toString(), change));
                unchanged.add(path);
            } else if (!fits(empty.withVersion(change.version()))) {
                obstacles.add(tooLarge("create %s or anything below it".formatted(path), change));
                leftOut.add(path);
            } else if (fits(data)) {
                changes.addAll(List.of(empty.withVersion(change.version() - 1), data));
                if (wanted(path).version() == 0) {
                    otherVersion.accept(path);
                }
            } else if (wanted(path).children().isEmpty()) {
                obstacles.add(tooLarge("create " + path, change));
            } else {
                changes.add(empty); // for the sake of its children
                obstacles.add(tooLarge(data.toString(), data));
            }
        }
        // Data and their ACL change together, or not at all.
        changes.removeIf(change -> unchanged.contains(change.path()) && change.kind() != Kind.SEQUENCE);
        return new PathPlan(changes, obstacles, plan.remarks());
    }

    private PathChange withPossibleVersions(PathChange change, Consumer<String> otherVersion) {
        if (!change.parts().isEmpty()) {
            return change.withParts(change.parts().stream()
                    .map(part -> withPossibleVersions(part, otherVersion))
                    .toList());
        }
        if (change.version() == 0 || (isGuarded && (change.kind().creates() || fits(change)))) {
            return change;
        }
        otherVersion.accept(change.path());
        return change.withVersion(0);
    }

    boolean fits(PathChange change) {
        return bytes(change) <= limit;
    }

    private PathDifference tooLarge(String what, PathChange change) {
        return new PathDifference(
                PathDifference.Kind.TOO_LARGE,
                change.path(),
                "cannot %s: the request has %s bytes, and limits.requestBytes is %s; raise that"
                        .formatted(what, bytes(change), limit));
    }

    int bytes(PathChange change) {
        return bytes(request(change));
    }

    static int bytes(Record request) {
        DataOutputStream counted = new DataOutputStream(OutputStream.nullOutputStream());
        try {
            request.serialize(new BinaryOutputArchive(counted), "request");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return HEADER_BYTES + counted.size();
    }

    Record request(PathChange change) {
        String path = change.path();
        return switch (change.kind()) {
            case DELETE -> new DeleteRequest(path, expected(change));
            case RESTRICT, ACL -> new SetACLRequest(path, acl(change), expected(change));
            case DATA, VERSION ->
                change.version() == 0
                        ? new SetDataRequest(path, wanted(path).data(), expected(change))
                        : new MultiOperationRecord(List.of(
                                Op.check(path, expected(change)),
                                Op.setData(path, wanted(path).data(), GuardedWrites.raiseTo(change.version()))));
            default -> new MultiOperationRecord(operations(change));
        };
    }

    private int expected(PathChange change) {
        return change.seen()
                .map(stat ->
                        isGuarded ? condition(stat) : change.kind().setsAcl() ? stat.getAversion() : stat.getVersion())
                .orElse(-1);
    }

    private List<ACL> acl(PathChange change) {
        return change.interimAcl().isEmpty() ? wanted(change.path()).acl() : change.interimAcl();
    }

    /** A znode gets its version and counter in the transaction that creates it, so no client sees other ones. */
    private List<Op> operations(PathChange change) {
        String path = change.path();
        if (!change.parts().isEmpty()) {
            return change.parts().stream()
                    .flatMap(part -> operations(part).stream())
                    .toList();
        }
        if (change.kind() == Kind.DELETE) {
            return List.of(Op.delete(path, expected(change)));
        }
        List<Op> operations = new ArrayList<>();
        if (change.kind().creates()) {
            byte[] data = change.kind() == Kind.CREATE ? wanted(path).data() : new byte[0];
            operations.add(creation(change, change.version() == 0 ? data : null));
            if (change.version() > 0) {
                operations.add(Op.setData(path, data, GuardedWrites.raiseTo(change.version())));
            }
        }
        if (change.number() > 0) {
            operations.addAll(advance(path, change.number()));
        }
        return List.copyOf(operations);
    }

    /** With options, the answer has the stat, which a later request needs for its condition. */
    private Op creation(PathChange change, byte[] data) {
        ReplayedTree.Znode znode = wanted(change.path());
        return Op.create(
                change.path(),
                data,
                CreateOptions.newBuilder(acl(change), znode.kind().mode())
                        .withTtl(znode.kind().ttl())
                        .build());
    }

    /** Only the creation of a child advances a counter, by at least one. The same transaction deletes it. */
    static List<Op> advance(String path, int number) {
        String child = ZnodePaths.child(path, SequenceNumbers.childBefore(number));
        return List.of(
                Op.create(child, null, ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT), Op.delete(child, -1));
    }

    ReplayedTree.Znode wanted(String path) {
        return backup.znode(path).orElseThrow();
    }
}
