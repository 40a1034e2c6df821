package io.arkeeper.member.backup.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Files by names with slashes. The message of each {@link IOException} is a sentence for people. */
public interface ObjectStore {

    /**
     * Stores a file completely or not at all. A file that has this name already stays as it is.
     *
     * @param content its position stays, and the caller may fill it again after the call
     * @throws FileTooLarge where a server refuses the size
     */
    void create(String name, ByteBuffer content) throws IOException;

    /** The bytes that a file should not exceed, judged by recent refusals. */
    default int largestFile() {
        return Integer.MAX_VALUE;
    }

    /** Empty where there is no such file. */
    Optional<byte[]> read(String name) throws IOException;

    /**
     * The names of the files and folders directly in a folder, sorted; none where it does not exist.
     *
     * @param folder empty, or ends with a slash
     */
    List<String> list(String folder) throws IOException;

    /**
     * Those of the names that sort after a text, in their order. It makes no request yet. S3 sorts a folder as if its
     * name ended with a slash, which matters only where that name is the beginning of another.
     */
    default Listing list(String folder, String after) {
        return new PagedListing(after, () -> new PagedListing.Page(list(folder), Optional.empty()));
    }

    /** Deletes a file if it exists. */
    void delete(String name) throws IOException;

    /**
     * The same files for a replay: a read or a listing that fails is repeated for about a minute, if the failure may pass.
     *
     * @param say is told why it waits; several threads may call it
     */
    default ObjectStore withRepeatedReads(Consumer<String> say) {
        return this;
    }
}
