package io.arkeeper.core.report;

/** How well a member knows that it has the old ensemble's last acknowledged write; the best comes last. */
public enum Coverage {
    /** The old ensemble may have served while the member did not follow it. */
    UNKNOWN,
    /** The member followed until the end. The old leader may have ended before it sent its last transactions. */
    UNVERIFIED,
    /** The old leader had sent all transactions after it lost its majority. */
    VERIFIED
}
