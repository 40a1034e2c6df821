package io.arkeeper.core.backup;

import io.arkeeper.core.json.JsonObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The outcome of a replay of the newest snapshot and the transactions after it. */
public record Verification(Instant at, boolean passed) implements JsonObject {

    private static final Pattern NAME = Pattern.compile("(\\d{1,15})-(passed|failed)");

    /** Empty for the name of anything else. */
    public static Optional<Verification> parse(String name) {
        return Optional.of(NAME.matcher(name))
                .filter(Matcher::matches)
                .map(parts -> new Verification(
                        Instant.ofEpochMilli(Long.parseLong(parts.group(1))),
                        parts.group(2).equals("passed")));
    }

    /** The newest of these that is not from the future; such a one would hide all that follow it. */
    public static Optional<Verification> last(List<Verification> all, Instant now) {
        return all.stream()
                .filter(each -> !Clocks.isFuture(each.at(), now))
                .max(Comparator.comparing(Verification::at));
    }

    public String name() {
        return at.toEpochMilli() + (passed ? "-passed" : "-failed");
    }
}
