package io.arkeeper.member.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.arkeeper.core.MemberExit;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.common.MemberFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file on the member's volume that records that all members have used TLS, so that plaintext stays refused after a
 * restart.
 */
public final class TlsRequiredMarker {

    private static final String TEXT =
            "All members use TLS. Plaintext between members is refused until tls.enabled is false.\n";

    private final Path file;

    /** @param volume the member's data volume */
    public TlsRequiredMarker(Path volume) {
        this.file = volume.resolve("tls-required");
    }

    /** An error of the volume must not let plaintext in again. */
    public boolean isSet() {
        try {
            return Directories.exists(file);
        } catch (IOException e) {
            throw new MemberFailure(
                    MemberExit.DISK_NOT_WRITABLE,
                    "%s cannot be read (%s), so it is unknown whether TLS is required; repair the volume"
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    public void set() throws IOException {
        Files.writeString(file, TEXT, UTF_8, CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
    }

    public void clear() throws IOException {
        Files.deleteIfExists(file);
    }
}
