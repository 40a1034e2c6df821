package io.arkeeper.member.backup.store;

import java.io.IOException;

/** A server has refused a file for its size. {@link ObjectStore#largestFile} says what to try next. */
public final class FileTooLarge extends IOException {

    FileTooLarge(String message) {
        super(message);
    }
}
