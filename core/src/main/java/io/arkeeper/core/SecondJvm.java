package io.arkeeper.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Starts a JVM beside a member or beside the command. Options in the environment are meant for the first JVM: a JMX port,
 * a debugger or an agent keeps the second from starting, and a heap size doubles the memory. The image's
 * {@code zkJava.sh} does the same for its scripts.
 *
 * <p>In the image, each such JVM starts through {@code fit-heap.sh}, which lowers its heap to what the container's memory
 * limit leaves beside the member, or refuses it.
 */
public final class SecondJvm {

    /** The exit code if the container has no memory for the JVM. */
    public static final int NO_MEMORY = 75;

    private static final String ERROR = "error: ";
    private static final String SHORTAGE = ERROR + "too little memory beside the member";

    private static final List<String> OPTIONS = List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS");

    private SecondJvm() {}

    /**
     * The command for a container of the image, in any of its versions.
     *
     * @param arguments further flags, the main class and its arguments
     */
    public static List<String> inPod(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("env"));
        OPTIONS.forEach(variable -> command.addAll(List.of("-u", variable)));
        // Java decodes arguments by the locale, and extraEnv may set one that the image does not have
        command.add("LC_ALL=C.UTF-8");
        // The first folder has the launcher, which calls fit-heap.sh
        command.addAll(
                List.of("PATH=/opt/arkeeper/bin:/opt/java/bin:/usr/bin:/bin", "java", "@/opt/arkeeper/client.args"));
        command.addAll(arguments);
        return command;
    }

    /**
     * The same for arguments that are no part of the command, because Kubernetes' audit log keeps that. Java reads them
     * as an argument file from the first line of the input, see {@link #argumentLine}. The program gets no input.
     */
    public static List<String> inPodWithArgumentLine() {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "head -n 1 | \"$@\"", "sh"));
        command.addAll(inPod(List.of("@/dev/stdin")));
        return command;
    }

    /** One line of an argument file, with its end. The java command's manual has the syntax. */
    public static String argumentLine(List<String> arguments) {
        return arguments.stream()
                .map(argument -> argument.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r"))
                .collect(Collectors.joining("\" \"", "\"", "\"\n"));
    }

    /** The message among a JVM's errors that names the limit it needs: it was refused, or its lowered heap was full. */
    public static Optional<String> shortage(String errors) {
        return errors.lines()
                .filter(line -> line.startsWith(SHORTAGE))
                .findFirst()
                .map(line -> line.substring(ERROR.length()));
    }

    /** @param environment that of a {@link ProcessBuilder} */
    public static void dropOptions(Map<String, String> environment) {
        OPTIONS.forEach(environment::remove);
    }
}
