package io.arkeeper.member.browse;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.Sha256;
import io.arkeeper.core.data.DeletionPreview;
import io.arkeeper.member.server.StoredTree;
import io.arkeeper.member.server.StoredTree.Znode;
import io.arkeeper.member.server.requests.GuardedWrites;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;

/** The znodes of a subtree with their versions, and the transactions that delete them, the last znode first. */
final class Deletion {

    private static final int MOST_ZNODES = 200_000; // their list takes 7 MB, and one request must suffice
    private static final int PER_TRANSACTION = 2000; // members apply nothing else meanwhile
    private static final int LISTED = 20;
    private static final int REQUEST_BYTES = 17; // header and end of a multi request
    private static final int OPERATION_BYTES = 17; // beside the path

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Doomed(byte[] path, long czxid, long mzxid, int aversion) {}

    private final List<Doomed> znodes = new ArrayList<>();
    private final int requestBytes;
    private final String fingerprint;
    private final String znodesFingerprint;
    private final List<String> firstEphemerals = new ArrayList<>();
    private int ephemerals;
    private boolean checksVersions = true;

    Deletion(StoredTree tree, String path, int requestBytes) {
        this.requestBytes = requestBytes;
        MessageDigest digest = Sha256.create();
        MessageDigest ofZnodes = Sha256.create();
        ByteBuffer numbers = ByteBuffer.allocate(4 * Long.BYTES);
        Pace pace = new Pace();
        TreeWalk walk = new TreeWalk(tree, ZnodePaths.checked(path), Optional.empty());
        for (Optional<Znode> next = walk.next(); next.isPresent(); next = walk.next()) {
            byte[] found = next.get().path();
            Stat stat = next.get().stat();
            if (znodes.size() == MOST_ZNODES) {
                throw new Refusal(
                        Refusal.Kind.BAD_INPUT,
                        "%s has more than %s znodes; delete its children one by one, or use deleteall in 'arkeeper zk'",
                        path,
                        MOST_ZNODES);
            }
            if (REQUEST_BYTES + OPERATION_BYTES + found.length > requestBytes) {
                throw new Refusal(
                        Refusal.Kind.BAD_INPUT,
                        "a path in %s has %s bytes, too many for limits.requestBytes (%s); raise that",
                        path,
                        found.length,
                        requestBytes);
            }
            znodes.add(new Doomed(found, stat.getCzxid(), stat.getMzxid(), stat.getAversion()));
            if (stat.getEphemeralOwner() != 0 && ephemerals++ < LISTED) {
                firstEphemerals.add(next.get().pathText());
            }
            ofZnodes.update(found);
            ofZnodes.update(numbers.clear().putLong(stat.getCzxid()).flip());
            digest.update(found);
            digest.update(numbers.clear()
                    .putLong(stat.getCzxid())
                    .putLong(stat.getMzxid())
                    .putLong(stat.getPzxid())
                    .putLong(stat.getAversion())
                    .flip());
            pace.step(found.length);
        }
        if (znodes.isEmpty()) {
            throw Refusal.noZnode(path);
        }
        fingerprint = HexFormat.of().formatHex(digest.digest());
        znodesFingerprint = HexFormat.of().formatHex(ofZnodes.digest());
    }

    /** Whether this is the subtree that the user has confirmed, by either fingerprint of {@link DeletionPreview}. */
    boolean confirm(String given) {
        checksVersions = !given.equals(znodesFingerprint);
        return !checksVersions || given.equals(fingerprint);
    }

    int size() {
        return znodes.size();
    }

    String path(int index) {
        return new String(znodes.get(index).path(), UTF_8);
    }

    /** The next transaction, while the first {@code left} znodes still exist. */
    List<Op> transaction(int left) {
        List<Op> deletes = new ArrayList<>();
        long bytes = REQUEST_BYTES;
        for (int i = left - 1; i >= 0 && deletes.size() < PER_TRANSACTION; i--) {
            bytes += OPERATION_BYTES + znodes.get(i).path().length;
            if (bytes > requestBytes) {
                break;
            }
            deletes.add(Op.delete(path(i), condition(znodes.get(i))));
        }
        return deletes;
    }

    /** A version alone would also match a znode that was created again. */
    private int condition(Doomed znode) {
        return checksVersions
                ? GuardedWrites.condition(znode.czxid(), znode.mzxid(), znode.aversion())
                : GuardedWrites.sameZnode(znode.czxid(), GuardedWrites.ANY_VERSION);
    }

    DeletionPreview preview() {
        List<String> first = IntStream.range(0, Math.min(LISTED, size()))
                .mapToObj(this::path)
                .toList();
        return new DeletionPreview(
                path(0),
                size(),
                ephemerals,
                first,
                transaction(size()).size() == size(),
                fingerprint,
                Optional.of(znodesFingerprint),
                firstEphemerals);
    }
}
