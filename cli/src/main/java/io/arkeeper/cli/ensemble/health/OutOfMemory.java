package io.arkeeper.cli.ensemble.health;

import io.arkeeper.core.MemberExit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The memory that a member ran out of. Only the end of its output tells: with {@code ExitOnOutOfMemoryError} the JVM
 * exits with 3, which is also {@link MemberExit#FOREIGN_DISK}, and that cannot be configured. Java code throws the
 * errors about direct memory and threads, so they end a member as {@link MemberExit#UNEXPECTED}.
 */
public enum OutOfMemory {
    HEAP("heap", "Java heap space|GC overhead limit"),
    METASPACE("metaspace", "Metaspace|Compressed class space"),
    DIRECT("direct memory", "[Dd]irect (buffer )?memory"),
    THREADS("threads", "native thread"),
    OTHER("memory", "");

    /** Other threads log until the process has ended, and a stack trace is followed by the lines of the shutdown. */
    public static final int MAX_LINES = 100;

    private static final int JVM_EXIT = 3;
    private static final String ERROR = "java.lang.OutOfMemoryError";
    // Not anchored, because the JVM can write into the line of another thread.
    private static final Pattern TERMINATED = Pattern.compile("(Terminating due to )" + ERROR + ": ([^\"]*)");
    private static final Pattern THROWN = Pattern.compile("()" + ERROR + "(?:: |\",\"message\":\")([^\"]*)");

    private final String memory;
    private final Pattern message;

    OutOfMemory(String memory, String message) {
        this.memory = memory;
        this.message = Pattern.compile(message);
    }

    /** Whether the output must be read to know what this exit code means. */
    public static boolean mayCause(int exitCode) {
        return exitCode == JVM_EXIT || exitCode == MemberExit.UNEXPECTED.number();
    }

    /** @param lines the last lines of a member that has ended, or only their {@link #errorIn} */
    public static Optional<OutOfMemory> of(int exitCode, List<String> lines) {
        return errorIn(exitCode, lines)
                .flatMap(error -> Stream.of(values())
                        .filter(kind -> kind.message.matcher(error).find())
                        .findFirst());
    }

    /** The error that explains the exit code, without the rest of its line. */
    public static Optional<String> errorIn(int exitCode, List<String> lines) {
        return lines.reversed().stream()
                .filter(_ -> mayCause(exitCode))
                .map((exitCode == JVM_EXIT ? TERMINATED : THROWN)::matcher)
                .filter(Matcher::find)
                .map(found -> "%s%s: %s".formatted(found.group(1), ERROR, found.group(2)))
                .findFirst();
    }

    /** A few words, for a table. */
    public String summary() {
        return "out of " + memory;
    }
}
