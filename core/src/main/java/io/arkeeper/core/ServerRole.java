package io.arkeeper.core;

import io.arkeeper.core.json.Labelled;
import java.util.Arrays;

/** What a member's server does in the ensemble now. {@link Role} is what the configuration allows it to do. */
public enum ServerRole implements Labelled {
    LEADER,
    FOLLOWER,
    OBSERVER,
    /** The server looks for a leader. */
    LOOKING,
    /** The server has not started. */
    NONE,
    /** A member of a newer version has reported a role that this version does not have. */
    UNKNOWN;

    public static ServerRole of(String label) {
        return Arrays.stream(values())
                .filter(role -> role.label().equals(label))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
