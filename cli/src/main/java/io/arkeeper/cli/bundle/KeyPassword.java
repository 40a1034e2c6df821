package io.arkeeper.cli.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import java.io.Console;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the password of a private key from the environment or from a prompt.
 *
 * @param prompt reads a line without echo; returns empty if there is no terminal
 */
public record KeyPassword(Map<String, String> environment, Function<String, Optional<String>> prompt) {

    private static final List<String> VARIABLES = List.of("ARKEEPER_KEY_PASSWORD", "COSIGN_PASSWORD");

    public static KeyPassword ofThisProcess() {
        return new KeyPassword(System.getenv(), KeyPassword::ask);
    }

    @SuppressWarnings("SystemConsoleNull") // the result depends on the modules of the runtime
    private static Optional<String> ask(String question) {
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            return Optional.empty();
        }
        char[] typed = console.readPassword("%s", question);
        return typed == null ? Optional.empty() : Optional.of(new String(typed));
    }

    /** The password of an existing key. */
    byte[] existing(String file) {
        return given().or(() -> prompt.apply("Password of " + file + ": "))
                .orElseThrow(KeyPassword::noTerminal)
                .getBytes(UTF_8);
    }

    /** The password of a new key, typed twice because the input is not shown. */
    byte[] fresh(String file) {
        Optional<String> given = given();
        if (given.isPresent()) {
            return given.get().getBytes(UTF_8);
        }
        byte[] first = prompt.apply("New password of " + file + ": ")
                .orElseThrow(KeyPassword::noTerminal)
                .getBytes(UTF_8);
        byte[] second = prompt.apply("Repeat the password: ")
                .orElseThrow(KeyPassword::noTerminal)
                .getBytes(UTF_8);
        if (!Arrays.equals(first, second)) {
            throw BundleFailure.badInput("the two passwords differ; try again");
        }
        return first;
    }

    private Optional<String> given() {
        return VARIABLES.stream()
                .map(environment::get)
                .filter(value -> value != null) // an empty password is valid, as in cosign
                .findFirst();
    }

    private static BundleFailure noTerminal() {
        return BundleFailure.badInput(
                "the key needs a password and there is no terminal to type it; set %s".formatted(VARIABLES.getFirst()));
    }
}
