package io.arkeeper.core.backup;

import io.arkeeper.core.InvalidSetting;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a moment as people type it. What could mean two moments is refused.
 *
 * @param zone of a time that names none
 */
public record MomentParser(Instant now, ZoneId zone) {

    private static final int LONGEST = 100;
    private static final Duration CLOCKS_DIFFER = Duration.ofMinutes(1);
    private static final String AMOUNT =
            "(\\d{1,6}) ?(seconds?|secs?|s|minutes?|mins?|m|hours?|hrs?|h|days?|d|weeks?|w) ?";
    private static final Pattern AGO = Pattern.compile("-?(?:" + AMOUNT + ")+(?:ago)?");
    private static final Pattern CALENDAR = Pattern.compile(
            "(?:(?<year>\\d{4})[-/.年](?<month>\\d\\d?)[-/.月](?<day>\\d\\d?)日?|(?<word>today|yesterday))?[T ]?"
                    + "(?:(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?"
                    + " ?(?<zone>Z|UTC|GMT|(?:UTC|GMT)?[-+][\\d:]+|[a-z]+/[-\\w/+]+)?)?",
            Pattern.CASE_INSENSITIVE);

    /** @throws InvalidSetting where the text is no moment, or a future one */
    public Moment parse(String typed) {
        String text = Normalizer.normalize(typed, Normalizer.Form.NFKC).strip().replaceAll("\\s+", " ");
        String lower = text.toLowerCase(Locale.ROOT);
        if (text.isEmpty() || text.length() > LONGEST) {
            throw unknown(typed);
        }
        if (lower.equals("latest") || lower.equals("now")) {
            return new Moment.Latest();
        }
        if (lower.matches("0x[0-7]?[0-9a-f]{1,15}")) {
            return new Moment.AtZxid(Long.decode(lower));
        }
        Instant time = AGO.matcher(lower).matches() ? ago(lower) : calendar(text);
        if (time.isAfter(now.plus(CLOCKS_DIFFER))) {
            throw new InvalidSetting(
                    "--at",
                    "'%s', which is %s".formatted(text, time),
                    "a time in the past",
                    "check the day and the time zone");
        }
        return new Moment.AtTime(time);
    }

    private Instant ago(String text) {
        return now.minus(Pattern.compile(AMOUNT)
                        .matcher(text)
                        .results()
                        .map(amount ->
                                unit(amount.group(2)).getDuration().multipliedBy(Long.parseLong(amount.group(1))))
                        .reduce(Duration.ZERO, Duration::plus))
                .truncatedTo(ChronoUnit.MILLIS);
    }

    private static ChronoUnit unit(String word) {
        return switch (word.charAt(0)) {
            case 's' -> ChronoUnit.SECONDS;
            case 'm' -> ChronoUnit.MINUTES;
            case 'h' -> ChronoUnit.HOURS;
            case 'd' -> ChronoUnit.DAYS;
            default -> ChronoUnit.WEEKS;
        };
    }

    private Instant calendar(String text) {
        Matcher parts = CALENDAR.matcher(text);
        if (!parts.matches() || text.equalsIgnoreCase("T")) {
            throw unknown(text);
        }
        try {
            ZoneId meant = Optional.ofNullable(parts.group("zone"))
                    .map(name -> ZoneId.of(name.contains("/") ? name : name.toUpperCase(Locale.ROOT)))
                    .orElse(zone);
            LocalDateTime local = day(parts, meant)
                    .atTime(number(parts, "hour"), number(parts, "minute"), number(parts, "second"), nanos(parts));
            List<ZoneOffset> offsets = meant.getRules().getValidOffsets(local);
            if (offsets.size() != 1) {
                throw new InvalidSetting(
                        "--at is '%s', but the clocks of %s were changed in that hour; add the offset, such as %s"
                                .formatted(text, meant, meant.getRules().getOffset(local)));
            }
            return local.toInstant(offsets.getFirst());
        } catch (DateTimeException e) {
            throw new InvalidSetting(
                    "--at is '%s', which does not exist (%s); correct it".formatted(text, e.getMessage()));
        }
    }

    private LocalDate day(Matcher parts, ZoneId meant) {
        return parts.group("year") == null
                ? LocalDate.ofInstant(now, meant).minusDays("yesterday".equalsIgnoreCase(parts.group("word")) ? 1 : 0)
                : LocalDate.of(number(parts, "year"), number(parts, "month"), number(parts, "day"));
    }

    private static int number(Matcher parts, String group) {
        return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
    }

    private static int nanos(Matcher parts) {
        return Integer.parseInt(
                (Objects.requireNonNullElse(parts.group("fraction"), "") + "0".repeat(9)).substring(0, 9));
    }

    private static InvalidSetting unknown(String text) {
        return new InvalidSetting(
                "--at",
                "'" + text.substring(0, Math.min(LONGEST, text.length())) + "'",
                "a time or a zxid",
                "write it like '2026-03-01 14:30', '2026-03-01T14:30:00+08:00', 'yesterday 14:30', '10 minutes ago' or 0x20000004f");
    }
}
