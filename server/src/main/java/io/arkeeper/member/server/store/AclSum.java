package io.arkeeper.member.server.store;

import java.util.List;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;

/**
 * A sum over the paths of a tree and their ACLs, which ZooKeeper's digest leaves out. It depends neither on the order of the
 * changes nor on the numbers that a member gives its ACLs. Like the digest, it ignores the znodes below {@code /zookeeper}.
 *
 * <p>Only the thread that changes the tree may use it.
 */
final class AclSum {

    private static final long ODD = 0x9e3779b97f4a7c15L; // 2^64 divided by the golden ratio
    private static final char REPLACEMENT = 0xfffd;

    private long sum;
    private List<ACL> lastAcl = List.of(); // most znodes share one list
    private long lastHash;

    long get() {
        return sum;
    }

    void clear() {
        sum = 0;
    }

    /** @param sign 1 if the znode gets the ACL, -1 if it gives it up */
    @SuppressWarnings("ReferenceEquality") // comparing the entries would take as long as hashing them
    void count(String path, List<ACL> acl, int sign) {
        if (path.startsWith(ZooDefs.ZOOKEEPER_NODE_SUBTREE)) {
            return;
        }
        if (acl != lastAcl) {
            lastAcl = acl;
            lastHash = hash(acl);
        }
        sum += sign * mixed(lastHash, path.equals("/") ? 0 : path.hashCode()); // the root also has the path ""
    }

    private static long hash(List<ACL> acl) {
        long hash = 0;
        for (ACL entry : acl) {
            hash = mixed(hash, entry.getPerms());
            hash = mixed(hash, hash(entry.getId().getScheme()));
            hash = mixed(hash, hash(entry.getId().getId()));
        }
        return hash;
    }

    /**
     * ZooKeeper writes each half of a surrogate pair by itself, and reads it as the replacement character. So a leader has
     * another id in its memory than its followers if a client sends a character such as an emoji, and no volume is damaged.
     */
    private static long hash(String text) {
        long hash = 0;
        for (int at = 0; text != null && at < text.length(); at++) {
            char next = text.charAt(at);
            hash = hash * ODD + (Character.isSurrogate(next) ? REPLACEMENT : next);
        }
        return hash;
    }

    /** Not linear, so that the sum changes if two znodes exchange their ACLs. */
    private static long mixed(long hash, long value) {
        long product = (hash ^ value) * ODD + 1;
        product = (product ^ (product >>> Integer.SIZE)) * ODD;
        return product ^ (product >>> Integer.SIZE);
    }
}
