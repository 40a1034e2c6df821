package io.arkeeper.core.backup;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A line between the command and the program that reads backups, exports and imports. The program needs ZooKeeper's classes, and the
 * members' credentials and volume, so it runs in a pod. The command sends a {@link Kind#REQUEST}; then the program speaks.
 */
public record ProgramLine(Kind kind, String text) {

    private static final String MAIN = "io.arkeeper.member.backup.program.BackupProgram";

    public enum Kind {
        /** JSON: what to do. */
        REQUEST,
        /** A line for the user. */
        SAY,
        /** How far it is. The next such line replaces it. */
        PROGRESS,
        /** JSON: {@link PathDifferences}, if the request asks for them. Otherwise they come as {@link #SAY}. */
        DIFFERENCES,
        /** A question for the user; the answer is {@link #OK} or {@link #NONE}. */
        CONFIRM,
        /** Asks for the names in a folder on the command's machine; {@link #OK} has them, separated by slashes. */
        LIST,
        /** Asks for a file there; the answer is {@link #OK} with Base64, or {@link #NONE}. */
        READ,
        /** Base64: the next part of an export file. It has no answer. */
        WRITE,
        OK,
        NONE,
        /** JSON; the last line after success. Each further kind is the last line after a failure. */
        RESULT,
        REFUSED,
        DAMAGED,
        FAILED
    }

    /** Empty for other output, such as a warning of the JVM. */
    public static Optional<ProgramLine> parse(String line) {
        return Stream.of(Kind.values())
                .filter(kind -> line.startsWith(kind + " "))
                .findFirst()
                .map(kind -> new ProgramLine(kind, line.substring(kind.name().length() + 1)));
    }

    /** With its line end. */
    public String line() {
        return kind + " " + text.replace('\n', ' ').replace('\r', ' ') + "\n";
    }

    /** The JVM's flags after those of the distribution, and the main class. */
    public static List<String> arguments(long heapBytes) {
        return List.of(
                "-XX:-UseG1GC",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=4",
                "-XX:-ExitOnOutOfMemoryError",
                "-XX:CompileCommand=quiet",
                // only compiled code decrypts with the processor's instructions
                "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.02",
                "-Xss16m", // as the member, which has applied the same transactions
                "-Xms96m",
                "-Xmn48m",
                "-Xmx" + (heapBytes >> 20) + "m",
                MAIN);
    }
}
