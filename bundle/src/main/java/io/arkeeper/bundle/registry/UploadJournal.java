package io.arkeeper.bundle.registry;

import io.arkeeper.bundle.oci.Digest;
import java.net.URI;
import java.util.Optional;

/** Records unfinished uploads, so that a stopped push can continue them. */
public interface UploadJournal {

    /**
     * An unfinished upload.
     *
     * @param location the URL for the next piece
     * @param smallestPiece the minimum size of every piece but the last
     */
    record Entry(URI location, long smallestPiece) {}

    Optional<Entry> find(String host, String repository, Digest digest);

    void remember(String host, String repository, Digest digest, Entry entry);

    void forget(String host, String repository, Digest digest);
}
