package io.arkeeper.core;

import java.util.regex.Pattern;

/** Makes a text of a client or a server, such as a path or a user's name, safe to print and to log. */
public final class Printable {
    private static final Pattern OBEYED = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
    private static final Pattern OBEYED_RUN = Pattern.compile(OBEYED.pattern() + "+");

    private Printable() {}

    /** With a question mark for each character that a terminal would obey, line ends included. */
    public static String of(String text) {
        return OBEYED.matcher(text).replaceAll("?");
    }

    /** With one space for each run of such characters, for a server's text that becomes part of a sentence. */
    public static String withSpaces(String text) {
        return OBEYED_RUN.matcher(text).replaceAll(" ");
    }
}
