package io.arkeeper.member.backup.program;

import io.arkeeper.core.backup.PathDifference;
import java.util.List;

/**
 * One request of {@code restore --path}.
 *
 * @param number the version that the znode or its ACL must still have; if the kind {@link Kind#setsCounter}, the least
 *     number for the next sequential child
 * @param parts the deletions and creations of a change that needs several in one transaction
 * @param detail for people: what these parts bring about
 */
record PathChange(Kind kind, String path, int number, List<PathChange> parts, String detail) {

    /**
     * In the order in which they are made. Deletions come early, to make room below a hard quota. A quota that differs
     * is absent meanwhile, because the backup's znodes may exceed both its old and its new limits.
     */
    enum Kind {
        DELETE_QUOTA,
        DELETE,
        SEQUENCE,
        /** Gives a znode another kind. */
        RECREATE,
        CREATE,
        /** Takes the place of a creation whose data do not fit into its request. */
        CREATE_EMPTY,
        DATA,
        ACL,
        CREATE_QUOTA;

        /** Both kinds of creation keep their order, because a parent comes before its children. */
        Kind phase() {
            return this == CREATE_EMPTY ? CREATE : this;
        }

        boolean setsCounter() {
            return this == SEQUENCE || this == CREATE || this == CREATE_EMPTY;
        }

        boolean setsAcl() {
            return this == ACL || this == CREATE || this == CREATE_EMPTY;
        }
    }

    PathChange(Kind kind, String path, int number) {
        this(kind, path, number, List.of(), "");
    }

    /** The changes of single znodes that it consists of. */
    List<PathChange> steps() {
        return parts.isEmpty() ? List.of(this) : parts;
    }

    PathDifference difference() {
        return new PathDifference(
                switch (kind) {
                    case DELETE -> PathDifference.Kind.DELETE;
                    case SEQUENCE -> PathDifference.Kind.SEQUENCE;
                    case RECREATE, CREATE, CREATE_EMPTY -> PathDifference.Kind.CREATE;
                    case DATA, DELETE_QUOTA, CREATE_QUOTA -> PathDifference.Kind.DATA;
                    case ACL -> PathDifference.Kind.ACL;
                },
                path,
                toString());
    }

    @Override
    public String toString() {
        String counter = number > 0 ? ", with sequence numbers from " + number : "";
        return switch (kind) {
            case DELETE_QUOTA -> "delete the quota of %s (%s)".formatted(path, detail);
            case DELETE -> "delete " + path;
            case SEQUENCE -> "advance the sequence counter of %s to %s".formatted(path, number);
            case RECREATE -> "recreate %s %s".formatted(path, detail);
            case CREATE -> "create " + path + counter;
            case CREATE_EMPTY -> "create " + path + " without data" + counter;
            case DATA -> "set the data of " + path;
            case ACL -> "set the ACL of " + path;
            case CREATE_QUOTA -> "set the quota of %s (%s)".formatted(path, detail);
        };
    }
}
