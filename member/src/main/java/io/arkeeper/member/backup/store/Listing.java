package io.arkeeper.member.backup.store;

import java.io.IOException;
import java.util.Optional;

/** Names that are fetched as they are needed. It holds nothing that must be closed, so a caller may stop at any name. */
public interface Listing {

    /** Empty after the last name. */
    Optional<String> next() throws IOException;
}
