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
import java.time.temporal.ChronoField;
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
                    + "(?: ?(?<half>[AP])M)?"
                    + " ?(?:(?<zone>Z|UTC|GMT|(?:UTC|GMT)?[-+][\\d:]+|[a-z]+/[-\\w/+]+)|(?<abbreviation>[a-z]{3,5}))?)?",
            Pattern.CASE_INSENSITIVE);
    // Seconds since 1970 have ten digits from 2001 to 2286. Further digits are milliseconds and less.
    private static final Pattern UNIX = Pattern.compile("@?(\\d{10})(?:[.,](\\d{1,9})|((?:\\d{3}){0,3}))");

    /** @throws InvalidSetting where the text is no moment, or a future one */
    public Moment parse(String typed) {
        String text = Normalizer.normalize(typed, Normalizer.Form.NFKC)
                .strip()
                .replaceAll("\\s+", " ")
                .replaceFirst("(?i)^[cmp](time|zxid) ?= ?", ""); // a whole line of zkCli's stat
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
        Matcher unix = UNIX.matcher(text);
        Instant time = unix.matches() ? unix(unix) : AGO.matcher(lower).matches() ? ago(lower) : calendar(text);
        if (time.isAfter(now.plus(CLOCKS_DIFFER))) {
            throw new InvalidSetting(
                    "--at",
                    "'%s', which is %s".formatted(text, time),
                    "a time in the past",
                    unix.matches()
                            ? "check the Unix time, or write a zxid in hexadecimal"
                            : "check the day and the time zone");
        }
        return new Moment.AtTime(time);
    }

    private static Instant unix(Matcher digits) {
        return Instant.ofEpochSecond(
                Long.parseLong(digits.group(1)), nanos(Objects.requireNonNullElse(digits.group(2), digits.group(3))));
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
        Matcher parts = CALENDAR.matcher(PrintedDate.withNumbers(text));
        if (!parts.matches() || text.equalsIgnoreCase("T")) {
            throw unknown(text);
        }
        try {
            ZoneId meant = Optional.ofNullable(parts.group("zone"))
                    .map(name -> ZoneId.of(name.contains("/") ? name : name.toUpperCase(Locale.ROOT)))
                    .orElse(zone);
            LocalDateTime local = day(parts, meant)
                    .atTime(
                            hour(parts),
                            number(parts, "minute"),
                            number(parts, "second"),
                            nanos(Objects.requireNonNullElse(parts.group("fraction"), "")));
            if (parts.group("abbreviation") != null) {
                return local.toInstant(offset(text, parts.group("abbreviation"), local));
            }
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

    private ZoneOffset offset(String text, String abbreviation, LocalDateTime local) {
        List<ZoneOffset> offsets = new ZoneAbbreviation(abbreviation).offsets(local, zone);
        if (offsets.size() != 1) {
            throw new InvalidSetting("--at is '%s', but %s %s; write the offset in its place, such as +08:00"
                    .formatted(
                            text,
                            abbreviation,
                            offsets.isEmpty() ? "is no time zone on that day" : "can mean any of " + offsets));
        }
        return offsets.getFirst();
    }

    private static int hour(Matcher parts) {
        int hour = number(parts, "hour");
        return parts.group("half") == null
                ? hour
                : ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(hour) % 12
                        + (parts.group("half").equalsIgnoreCase("P") ? 12 : 0);
    }

    private LocalDate day(Matcher parts, ZoneId meant) {
        return parts.group("year") == null
                ? LocalDate.ofInstant(now, meant).minusDays("yesterday".equalsIgnoreCase(parts.group("word")) ? 1 : 0)
                : LocalDate.of(number(parts, "year"), number(parts, "month"), number(parts, "day"));
    }

    private static int number(Matcher parts, String group) {
        return parts.group(group) == null ? 0 : Integer.parseInt(parts.group(group));
    }

    private static int nanos(String fraction) {
        return Integer.parseInt((fraction + "0".repeat(9)).substring(0, 9));
    }

    private static InvalidSetting unknown(String text) {
        return new InvalidSetting(
                "--at",
                "'" + text.substring(0, Math.min(LONGEST, text.length())) + "'",
                "a time or a zxid",
                "write it like '2026-03-01 14:30', '2026-03-01T14:30:00+08:00', 'yesterday 14:30', '10 minutes ago', a Unix time, what 'date -Ins' prints, or 0x20000004f");
    }
}
