package io.arkeeper.core.report;

/** What a member last saw at the election port of a server of the old ensemble. */
public enum OldState {
    LEADING,
    FOLLOWING,
    OBSERVING,
    LOOKING,
    /** It accepts connections and does not answer: it hangs, or expects TLS or a login. */
    SILENT,
    /** It closed or refused the last connection, and was not reached since. A deleted pod looks like this. */
    CLOSED,
    /** Its host refuses connections, so no process listens there. */
    STOPPED,
    /** Its host does not answer. The server may run. */
    UNREACHABLE;

    /** Whether a process listens on the port. */
    public boolean runs() {
        return !hasEnded() && this != UNREACHABLE;
    }

    /** Whether the last sign of the server was its end. */
    public boolean hasEnded() {
        return this == CLOSED || this == STOPPED;
    }
}
