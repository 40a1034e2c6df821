package io.arkeeper.core.backup;

import io.arkeeper.core.EnsembleId;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the folder of a {@link Timeline}. Later timelines have higher numbers, whatever the clocks say. */
public record TimelineId(int number, EnsembleId ensemble, Instant began) {

    private static final Pattern NAME = Pattern.compile("(\\d{6})-([0-9a-f]{16})-(\\d{1,15})");

    /** Empty for the name of anything else. */
    public static Optional<TimelineId> parse(String name) {
        return Optional.of(NAME.matcher(name))
                .filter(Matcher::matches)
                .map(parts -> new TimelineId(
                        Integer.parseInt(parts.group(1)),
                        new EnsembleId(parts.group(2)),
                        Instant.ofEpochMilli(Long.parseLong(parts.group(3)))));
    }

    public String name() {
        return String.format(Locale.ROOT, "%06d-%s-%d", number, ensemble, began.toEpochMilli());
    }
}
