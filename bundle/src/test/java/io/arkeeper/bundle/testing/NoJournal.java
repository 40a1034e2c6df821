package io.arkeeper.bundle.testing;

import io.arkeeper.bundle.oci.Digest;
import io.arkeeper.bundle.registry.UploadJournal;
import java.util.Optional;

/** Records nothing: every push starts from the beginning. */
public final class NoJournal implements UploadJournal {

    @Override
    public Optional<Entry> find(String host, String repository, Digest digest) {
        return Optional.empty();
    }

    @Override
    public void remember(String host, String repository, Digest digest, Entry entry) {}

    @Override
    public void forget(String host, String repository, Digest digest) {}
}
