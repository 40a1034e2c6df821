package io.arkeeper.member.backup.archive;

import java.io.IOException;

/** A file is encrypted with a key that was not given. */
final class MissingKey extends IOException {

    MissingKey(long id) {
        super(("the backup is encrypted with a key (id %016x) that is not here; give it with --key-file,"
                        + " or add it to the Secret of backup.encryption.existingSecret")
                .formatted(id));
    }
}
