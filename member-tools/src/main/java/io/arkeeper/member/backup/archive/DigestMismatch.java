package io.arkeeper.member.backup.archive;

import io.arkeeper.core.backup.ArchivedSnapshot;

/** All files of a replay are sound, but its tree lacks the digest that the leader logged, and nothing explains that. */
final class DigestMismatch extends DamagedBackup {

    private final transient ArchivedSnapshot snapshot;

    DigestMismatch(String what, ArchivedSnapshot snapshot) {
        super(
                what,
                ". To restore the data although some znodes may be wrong, run 'arkeeper restore' with --accept-digest-mismatch");
        this.snapshot = snapshot;
    }

    /** From which the replay began. */
    ArchivedSnapshot snapshot() {
        return snapshot;
    }
}
