package io.arkeeper.core.disk;

import java.util.Arrays;
import java.util.Optional;

/** What the program that exports a copy tells the command. Other lines of its output come from the JVM. */
public enum ExportLine {
    /** The name of a file of the backup, a space, and its content in Base64. */
    FILE,
    /** All files were sent; a sentence follows. */
    COMPLETE,
    /** The same, but transactions behind damage are missing. */
    DAMAGED,
    /** The files are of no use; the reason follows. */
    FAILED;

    public static final String PROGRAM = "io.arkeeper.member.export.ExportProgram";

    public static Optional<ExportLine> of(String line) {
        return Arrays.stream(values())
                .filter(kind -> line.startsWith(kind.with("")))
                .findFirst();
    }

    public String with(String text) {
        return name() + " " + text;
    }

    /** What follows the first word of a line of this kind. */
    public String textOf(String line) {
        return line.substring(with("").length());
    }
}
