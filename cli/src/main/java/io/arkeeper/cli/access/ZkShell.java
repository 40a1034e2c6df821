package io.arkeeper.cli.access;

import java.util.ArrayList;
import java.util.List;

/**
 * The command line of the program that runs zkCli as the superuser, in the member's pod. It fetches its one-time token
 * itself, so the arguments hold no secret.
 *
 * @param user for the member's log
 * @param pod the member
 * @param address of the member, as the program reaches it
 * @param isInteractive whether to print a prompt
 * @param command the zkCli command; if empty, the program reads commands
 */
record ZkShell(
        String user,
        String pod,
        String address,
        int clientPort,
        int controlPort,
        boolean isInteractive,
        List<String> command) {

    private static final String MAIN = "io.arkeeper.member.client.SuperuserShell";
    private static final int LONGEST_NAME = 200;

    /** The main class and its arguments. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        arguments.add(MAIN);
        if (isInteractive) {
            arguments.add("--prompt");
        }
        arguments.add(plain(user));
        arguments.add(pod);
        arguments.add(address + ":" + clientPort);
        arguments.add(address + ":" + controlPort);
        arguments.addAll(command);
        return arguments;
    }

    static String plain(String name) {
        String plain = name.replaceAll("\\p{Cntrl}", "?").strip();
        String known = plain.isEmpty() ? "unknown user" : plain;
        return known.substring(0, Math.min(known.length(), LONGEST_NAME));
    }
}
