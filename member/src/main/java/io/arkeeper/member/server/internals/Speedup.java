package io.arkeeper.member.server.internals;

/** The parts that exist only for speed. {@code make bench-parts} switches one off at a time, between its turns. */
@SuppressWarnings("ImmutableEnumChecker")
public enum Speedup {
    DIRECT_SUBMISSION,
    REQUEST_FORWARDER,
    SEND_NOW,
    READ_AHEAD,
    SESSION_WORKERS,
    READ_THREADS,
    EVENT_BATCH;

    public volatile boolean on = true;
}
