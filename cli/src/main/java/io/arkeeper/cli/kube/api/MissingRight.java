package io.arkeeper.cli.kube.api;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A right that the user lacks, from the message of an API server, which Helm passes on unchanged.
 *
 * @param user as in {@code user 'jane'}
 * @param right as in {@code create pods/exec}
 * @param place as in {@code in namespace zk}
 */
public record MissingRight(String user, String right, String place) {

    // pods "x" is forbidden: User "jane" cannot create resource "pods/exec" in API group "" in the namespace "kube-a"
    private static final Pattern FORBIDDEN = Pattern.compile(
            ".*(User \"[^\"]*\") cannot (\\S+) resource \"([^\"]+)\" in API group \"([^\"]*)\""
                    + "(?: in the namespace \"([^\"]+)\"| at the cluster scope)?.*",
            Pattern.DOTALL);

    /** Empty if the message is about something else. */
    public static Optional<MissingRight> in(String message) {
        Matcher found = FORBIDDEN.matcher(message);
        if (!found.matches()) {
            return Optional.empty();
        }
        String resource = found.group(4).isEmpty() ? found.group(3) : found.group(3) + "." + found.group(4);
        return Optional.of(new MissingRight(
                "u" + found.group(1).substring(1).replace('"', '\''),
                found.group(2) + " " + resource,
                Optional.ofNullable(found.group(5))
                        .map(namespace -> "in namespace " + namespace)
                        .orElse("in the whole cluster")));
    }

    /** For the user. */
    public String sentence() {
        return "%s has no right to %s %s; ask for a Role that allows it".formatted(user, right, place);
    }

    /** The same with the context of the kubeconfig. */
    public String sentence(String context) {
        return new MissingRight("%s of context '%s'".formatted(user, context), right, place).sentence();
    }
}
