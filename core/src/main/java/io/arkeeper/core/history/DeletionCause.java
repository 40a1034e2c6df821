package io.arkeeper.core.history;

import io.arkeeper.core.json.Labelled;

/** Why a znode was deleted although no client asked for that. */
public enum DeletionCause implements Labelled {
    SESSION_CLOSED("sessionClosed", "session closed"),
    SESSION_EXPIRED("sessionExpired", "session expired"),
    /** A container without children, or a znode whose TTL has passed. */
    CLEANUP("cleanup", "empty container or TTL");

    private final String key;
    private final String text;

    DeletionCause(String key, String text) {
        this.key = key;
        this.text = text;
    }

    @Override
    public String label() {
        return key;
    }

    public String text() {
        return text;
    }
}
