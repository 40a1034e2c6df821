package io.arkeeper.cli.command.local;

import io.arkeeper.bundle.TextFile;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.up.LocalSecret;
import io.arkeeper.core.InvalidSettings;
import io.arkeeper.core.auth.Passwords;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The users of a local ensemble. In a cluster they are in a Secret that the chart does not create; here a file replaces
 * it, in the format of {@code kubectl create secret generic --from-env-file}.
 */
public final class UsersOption {

    /** A part of a line that a shell would drop. */
    private record Surprise(Pattern pattern, String what) {}

    private static final List<Surprise> SURPRISES = List.of(
            new Surprise(Pattern.compile("^\\h*[\"'“‘].*[\"'”’]\\h*($|#)"), "its quotes"),
            new Surprise(Pattern.compile("^\\h|\\h$"), "the spaces at its start or end"),
            new Surprise(Pattern.compile("\\h#"), "the # and the text after it"));

    @Option(
            names = "--users",
            paramLabel = "FILE",
            description = "Users that may log in, as NAME=PASSWORD, one per line. Replaces the Secret that"
                    + " auth.users.existingSecret names.")
    Optional<Path> file = Optional.empty();

    @Spec(Spec.Target.MIXEE)
    CommandSpec spec;

    public boolean isGiven() {
        return file.isPresent();
    }

    /** @throws CommandFailure with all that is wrong with the file */
    public List<LocalSecret> secrets() {
        return file.map(this::read).map(LocalSecret::users).stream().toList();
    }

    private Map<String, String> read(Path file) {
        List<String> problems = new ArrayList<>();
        try {
            Map<String, String> users = parse(file, problems);
            if (problems.isEmpty()) {
                return Passwords.parse(users).byUser();
            }
        } catch (NoSuchFileException e) {
            problems.add("there is no file %s; check the path given with --users".formatted(file));
        } catch (IOException e) {
            problems.add("%s cannot be read (%s); check the path given with --users".formatted(file, e));
        } catch (InvalidSettings e) {
            e.problems().forEach(problem -> problems.add("%s: %s".formatted(file, problem)));
        }
        throw new CommandFailure(ExitCode.BAD_INPUT, problems);
    }

    /** Skips what {@code kubectl} skips: blank lines, comments, white space before a name, and a byte order mark. */
    private Map<String, String> parse(Path file, List<String> problems) throws IOException {
        Map<String, String> users = new TreeMap<>();
        int number = 0;
        for (String each : TextFile.read(file).lines().toList()) {
            number++;
            String line = each.stripLeading();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            int equals = line.indexOf('=');
            if (equals <= 0) {
                problems.add("%s: line %d is not a user, expected NAME=PASSWORD; correct it".formatted(file, number));
            } else if (users.put(line.substring(0, equals), line.substring(equals + 1)) != null) {
                problems.add(
                        "%s: line %d has a user that an earlier line has; remove one of them".formatted(file, number));
            } else {
                warnOfSurprises("%s: line %d".formatted(file, number), line.substring(equals + 1));
            }
        }
        return users;
    }

    private void warnOfSurprises(String where, String password) {
        for (Surprise surprise : SURPRISES) {
            if (surprise.pattern().matcher(password).find()) {
                spec.commandLine()
                        .getErr()
                        .printf(
                                "warning: %s: the password includes %s, as with kubectl --from-env-file; correct the line unless you mean that%n",
                                where, surprise.what())
                        .flush();
            }
        }
    }
}
