package io.arkeeper.cli.kube.overlap;

import java.util.regex.Pattern;

/**
 * The StatefulSet that an adoption replaces. Its Services may select the members, because they are moved to them.
 *
 * @param set empty if there is none
 * @param keepsRunning whether its pods run beside the members
 */
public record Predecessor(String set, boolean keepsRunning) {

    public static final Predecessor NONE = new Predecessor("", false);

    public static Predecessor followed(String set) {
        return new Predecessor(set, true);
    }

    public static Predecessor stopped(String set) {
        return new Predecessor(set, false);
    }

    boolean exists() {
        return !set.isEmpty();
    }

    boolean owns(String pod) {
        return exists() && pod.matches(Pattern.quote(set) + "-[0-9]+");
    }
}
