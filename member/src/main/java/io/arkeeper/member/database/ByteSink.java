package io.arkeeper.member.database;

import java.io.ByteArrayOutputStream;

/** Collects bytes, and hands them on without a copy. */
public final class ByteSink extends ByteArrayOutputStream {

    /** Valid up to {@link #size()}. */
    public synchronized byte[] array() {
        return buf;
    }
}
