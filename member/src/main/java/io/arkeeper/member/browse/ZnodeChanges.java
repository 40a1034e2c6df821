package io.arkeeper.member.browse;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.data.DataAnswer;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.data.Deleted;
import io.arkeeper.member.browse.Refusal.Kind;
import io.arkeeper.member.server.StoredTree;
import io.arkeeper.member.server.requests.GuardedWrites;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * An administrator's changes, as requests of an ordinary session.
 *
 * @param requestBytes {@code limits.requestBytes}; the member closes a connection with a larger request
 * @param log takes a line for each deletion, because the session's own lines cut long lists of paths
 */
public record ZnodeChanges(Sessions sessions, int requestBytes, Consumer<String> log) {

    static final DataAnswer CONFLICT = new DataAnswer.Conflict(true);

    private static final Duration LONGEST_DELETION = Duration.ofSeconds(15); // the HTTP server allows 30 s
    private static final int REQUEST_BYTES = 20; // header, lengths of path and data, version or flags
    private static final int GRANT_BYTES = 12; // permissions, lengths of scheme and id
    private static final Set<Code> OUTCOME_UNKNOWN = EnumSet.of(
            Code.CONNECTIONLOSS, Code.SESSIONEXPIRED, Code.SESSIONMOVED, Code.OPERATIONTIMEOUT, Code.REQUESTTIMEOUT);
    private static final Set<Code> SUBTREE_CHANGED = EnumSet.of(Code.BADVERSION, Code.NONODE, Code.NOTEMPTY);

    /** Opens a session of the superuser in a user's name. */
    public interface Sessions {
        ZooKeeper open(String user) throws IOException, InterruptedException;
    }

    DataAnswer write(String user, String path, byte[] data, long czxid, int version) throws InterruptedException {
        requireFit(path, data, changeable(path).length);
        if (version == -1) { // with which ZooKeeper would overwrite any version
            throw new Refusal(Kind.BAD_INPUT, "the version is -1, expected the one that the change is based on");
        }
        try (ZooKeeper session = open(user)) {
            return new DataAnswer.Written(session.setData(path, data, GuardedWrites.sameZnode(czxid, version))
                    .getVersion());
        } catch (KeeperException.BadVersionException e) {
            return CONFLICT;
        } catch (KeeperException e) {
            throw e.code() == Code.NONODE ? Refusal.noZnode(path) : refusal(path, e);
        }
    }

    /** The znode gets its parent's ACL, so that it is as protected as its place. */
    DataAnswer create(StoredTree tree, String user, String path, byte[] data) throws InterruptedException {
        byte[] bytes = changeable(path);
        byte[] parent = ZnodePaths.parent(bytes);
        Refusal noParent = new Refusal(Kind.NO_ZNODE, "%s does not exist; create it first", new String(parent, UTF_8));
        List<ACL> acl = new ArrayList<>(tree.acl(parent).orElseThrow(() -> noParent));
        requireFit(path, data, bytes.length + bytes(acl));
        try (ZooKeeper session = open(user)) {
            session.create(path, data, acl, CreateMode.PERSISTENT);
            return new DataAnswer.Written(0);
        } catch (KeeperException e) {
            throw switch (e.code()) {
                case NONODE -> noParent;
                case NODEEXISTS -> new Refusal(Kind.CHANGED, "%s exists already; nothing was changed", path);
                case NOCHILDRENFOREPHEMERALS ->
                    new Refusal(Kind.BAD_INPUT, "the parent of %s is ephemeral, so it cannot have children", path);
                default -> refusal(path, e);
            };
        }
    }

    private static int bytes(List<ACL> acl) {
        return Integer.BYTES
                + acl.stream()
                        .mapToInt(grant -> GRANT_BYTES
                                + (grant.getId().getScheme() + grant.getId().getId()).getBytes(UTF_8).length)
                        .sum();
    }

    DataAnswer setAcl(StoredTree tree, DataRequest.Acl asked) throws InterruptedException {
        String path = asked.change().path();
        byte[] bytes = changeable(path);
        Refusal changed = new Refusal(
                Kind.CHANGED, "another client has changed the ACL of %s meanwhile; nothing was changed", path);
        Stat stat = ZnodePaths.existing(tree, path).stat();
        if (stat.getCzxid() != asked.czxid() || stat.getAversion() != asked.version()) {
            throw changed;
        }
        List<ACL> current = tree.acl(bytes).orElseThrow(() -> Refusal.noZnode(path));
        List<ACL> acl = new ArrayList<>(); // ZooKeeper asks it for null, which an unmodifiable list refuses
        asked.acl().forEach(grant -> acl.add(Grants.edited(grant, current)));
        if (acl.isEmpty() || REQUEST_BYTES + bytes.length + bytes(acl) > requestBytes) {
            throw new Refusal(
                    Kind.BAD_INPUT,
                    "an ACL needs an entry, and must fit into limits.requestBytes; nothing was changed");
        }
        try (ZooKeeper session = open(asked.change().user())) {
            return new DataAnswer.Written(
                    session.setACL(path, acl, GuardedWrites.sameZnode(asked.czxid(), asked.version()))
                            .getAversion());
        } catch (KeeperException e) {
            throw switch (e.code()) {
                case BADVERSION -> changed;
                case NONODE -> Refusal.noZnode(path);
                case INVALIDACL ->
                    new Refusal(
                            Kind.BAD_INPUT,
                            "a scheme is not enabled in this ensemble, or an identity does not suit its scheme; nothing was changed");
                default -> refusal(path, e);
            };
        }
    }

    Deletion deletion(StoredTree tree, String path) {
        if (changeable(path).length == 1) {
            throw new Refusal(Kind.BAD_INPUT, "/ cannot be deleted; delete its children one by one");
        }
        return new Deletion(tree, path, requestBytes);
    }

    Deleted delete(StoredTree tree, String user, String path, String fingerprint) throws InterruptedException {
        long start = System.nanoTime();
        try (ZooKeeper session = open(user)) { // before the comparison, so that little time follows that
            Deletion deletion = deletion(tree, path);
            if (!deletion.confirm(fingerprint)) {
                throw changed(path);
            }
            int left = deletion.size();
            int transactions = 0;
            for (; left > 0; transactions++) {
                if (transactions > 0 && System.nanoTime() - start > LONGEST_DELETION.toNanos()) {
                    throw unfinished(user, deletion, left, "the time for one deletion is over");
                }
                left -= send(session, user, deletion, left);
            }
            log.accept("for %s: deleted %s with %s znodes".formatted(user, path, deletion.size()));
            return new Deleted(path, deletion.size(), transactions == 1);
        }
    }

    /** Returns how many znodes it has deleted. */
    private int send(ZooKeeper session, String user, Deletion deletion, int left) throws InterruptedException {
        List<Op> deletes = deletion.transaction(left);
        try {
            session.multi(deletes);
            return deletes.size();
        } catch (KeeperException e) {
            boolean hasChanged = SUBTREE_CHANGED.contains(e.code());
            if (OUTCOME_UNKNOWN.contains(e.code())) {
                throw unfinished(
                        user,
                        deletion,
                        left,
                        "the connection broke, and the %s znodes from %s to %s are either all deleted or all kept"
                                .formatted(
                                        deletes.size(),
                                        deletes.getLast().getPath(),
                                        deletes.getFirst().getPath()));
            }
            if (left == deletion.size()) {
                throw hasChanged ? changed(deletion.path(0)) : refusal(deletion.path(0), e);
            }
            throw unfinished(
                    user, deletion, left, hasChanged ? "a client changed the rest" : "ZooKeeper answered " + e.code());
        }
    }

    private Refusal unfinished(String user, Deletion deletion, int left, String why) {
        int all = deletion.size();
        Refusal refusal = new Refusal(
                Kind.UNFINISHED,
                "the deletion of %s stopped: %s. %s. List the subtree again to see what is left",
                deletion.path(0),
                why,
                left == all
                        ? "No other znode was deleted"
                        : "%s of its %s znodes were deleted: those from %s to %s, in the order of the tree"
                                .formatted(all - left, all, deletion.path(left), deletion.path(all - 1)));
        log.accept("for %s: %s".formatted(user, refusal.getMessage()));
        return refusal;
    }

    private static Refusal changed(String path) {
        return new Refusal(
                Kind.CHANGED,
                "%s or a znode below it has changed since it was listed; nothing was deleted. List it again",
                path);
    }

    private static Refusal refusal(String path, KeeperException e) {
        return OUTCOME_UNKNOWN.contains(e.code())
                ? new Refusal(
                        Kind.UNFINISHED,
                        "the connection broke before ZooKeeper answered; read %s to see whether it was changed",
                        path)
                : new Refusal(
                        Kind.BAD_INPUT, "ZooKeeper refuses the change of %s (%s); nothing was changed", path, e.code());
    }

    private ZooKeeper open(String user) throws InterruptedException {
        if (!user.matches("\\P{Cntrl}{1,200}")) {
            throw new Refusal(Kind.BAD_INPUT, "expected a user's name of 1 to 200 characters in one line");
        }
        try {
            return sessions.open(user);
        } catch (IOException e) {
            throw new Refusal(Kind.NOT_NOW, "opens no session (%s)", e.getMessage());
        }
    }

    private static byte[] changeable(String path) {
        byte[] bytes = ZnodePaths.checked(path);
        if ((path + "/").startsWith(ZooDefs.ZOOKEEPER_NODE_SUBTREE)) {
            throw new Refusal(Kind.BAD_INPUT, "%s belongs to ZooKeeper itself; nothing was changed", path);
        }
        return bytes;
    }

    private void requireFit(String path, byte[] data, int otherBytes) {
        int most = requestBytes - REQUEST_BYTES - otherBytes;
        if (data.length > most) {
            throw new Refusal(
                    Kind.BAD_INPUT,
                    "the data has %s bytes, but limits.requestBytes (%s) leaves %s for %s; nothing was changed",
                    data.length,
                    requestBytes,
                    most,
                    path);
        }
    }
}
