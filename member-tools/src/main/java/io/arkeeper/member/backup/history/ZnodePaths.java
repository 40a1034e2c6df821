package io.arkeeper.member.backup.history;

/** How valid paths relate to each other. */
final class ZnodePaths {
    private ZnodePaths() {}

    static boolean isAtOrBelow(String path, String top) {
        return top.equals("/")
                || (path.startsWith(top) && (path.length() == top.length() || path.charAt(top.length()) == '/'));
    }

    /** That of the root is the root. */
    static String parent(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }

    /** It may be one of the two. */
    static String commonAncestor(String one, String other) {
        String common = one;
        while (!isAtOrBelow(other, common)) {
            common = parent(common);
        }
        return common;
    }
}
