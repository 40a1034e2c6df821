package io.arkeeper.member.backup.program;

import java.util.List;

/**
 * What {@code restore --path} will do.
 *
 * @param changes in their order
 * @param obstacles a sentence for each znode that will not get its state of the backup
 * @param remarks sentences about znodes that the backup does not have
 */
record PathPlan(List<PathChange> changes, List<String> obstacles, List<String> remarks) {

    /** The znodes that are deleted, or get other data. */
    List<String> replaced() {
        return changes.stream()
                .filter(change -> change.kind() == PathChange.Kind.DELETE || change.kind() == PathChange.Kind.DATA)
                .map(PathChange::path)
                .toList();
    }
}
