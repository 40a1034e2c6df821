package io.arkeeper.systemtest.twin;

/**
 * The list of reasons for which fewer members than plain servers may serve. The only acceptable reason is that their files
 * prove a loss, or cannot be told from one. No reason excuses a lost write.
 */
enum Excuse {

    /**
     * Plain servers start from what is left, and serve without the rest. A member counts only if the plain server in its role
     * had to load its files too, because a member must keep a tree that the plain server has kept.
     */
    MAJORITY_LOST_FILES_AND_MEMORY("a majority had to start from files that prove the deletion of a part") {
        @Override
        boolean applies(Comparison comparison) {
            Disturbance disturbance = comparison.disturbance();
            long proven = Disturbance.rolesOf(disturbance.unnoticedDeletions()).stream()
                    .filter(comparison.members().damaged()::contains)
                    .filter(comparison.plain().reloaded()::contains)
                    .count();
            return 2 * proven > disturbance.with().roles().size();
        }
    };

    private final String reason;

    Excuse(String reason) {
        this.reason = reason;
    }

    abstract boolean applies(Comparison comparison);

    String reason() {
        return reason;
    }
}
