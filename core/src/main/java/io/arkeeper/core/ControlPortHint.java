package io.arkeeper.core;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The answer of a member that requires TLS to a plaintext request. It names the port that answers, for people and for
 * programs. Members and commands of different versions talk to each other, so the words around the port never change.
 */
public final class ControlPortHint {

    private static final Pattern PORT = Pattern.compile("controlPort ([0-9]{1,5}) inside");

    private ControlPortHint() {}

    /** One sentence without a full stop. */
    public static String sentence(int controlPort) {
        return "members speak TLS: ask on httpsPort with a member's certificate, or on controlPort %d inside the pod"
                .formatted(controlPort);
    }

    /** The port that such an answer names; empty if it is another answer. */
    public static OptionalInt port(String answer) {
        Matcher matcher = PORT.matcher(answer);
        return matcher.find() ? OptionalInt.of(Integer.parseInt(matcher.group(1))) : OptionalInt.empty();
    }
}
