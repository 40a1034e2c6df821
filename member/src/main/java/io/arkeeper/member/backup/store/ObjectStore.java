package io.arkeeper.member.backup.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Files by names with slashes. The message of each {@link IOException} is a sentence for people. */
public interface ObjectStore {

    /**
     * Stores a file completely or not at all. A file that has this name already stays as it is.
     *
     * @param content its position stays, and the caller may fill it again after the call
     */
    void create(String name, ByteBuffer content) throws IOException;

    /** Empty where there is no such file. */
    Optional<byte[]> read(String name) throws IOException;

    /**
     * The names of the files and folders directly in a folder, sorted; none where it does not exist.
     *
     * @param folder empty, or ends with a slash
     */
    List<String> list(String folder) throws IOException;

    /** Deletes a file if it exists. */
    void delete(String name) throws IOException;
}
