package io.arkeeper.member.backup.history;

/** A znode, or a subtree. It never includes {@code /zookeeper}, which members also change without transactions. */
public record Scope(String root, boolean subtree) {
    private static final String OWN = "/zookeeper";

    boolean includes(String path) {
        return subtree ? ZnodePaths.isAtOrBelow(path, root) && !ZnodePaths.isAtOrBelow(path, OWN) : path.equals(root);
    }

    /** The subtree of the root's top-level ancestor. An incident that includes the scope's root is in there. */
    Scope topLevel() {
        int end = root.indexOf('/', 1);
        return new Scope(end < 0 ? root : root.substring(0, end), true);
    }
}
