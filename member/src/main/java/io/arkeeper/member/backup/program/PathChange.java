package io.arkeeper.member.backup.program;

/**
 * One request of {@code restore --path}.
 *
 * @param number the version that the znode or its ACL must still have; for {@link Kind#SEQUENCE}, how many numbers to skip
 */
record PathChange(Kind kind, String path, int number) {

    /** In the order in which they are made; deletions come first because of quotas. */
    enum Kind {
        DELETE("delete"),
        CREATE("create"),
        DATA("set the data of"),
        ACL("set the ACL of"),
        SEQUENCE("advance the sequence counter of");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    @Override
    public String toString() {
        return kind.words + " " + path;
    }
}
