package io.arkeeper.core.backup;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites what {@code date} prints in English and Chinese, and zkCli's {@code stat}, as year, month, day and time. */
final class PrintedDate {

    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final String MONTH = "(" + String.join("|", MONTHS) + ")[a-z]*";
    private static final Pattern ENGLISH = Pattern.compile(
            "(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?(?:" + MONTH + " (\\d\\d?)|(\\d\\d?) " + MONTH + "),? (.*)",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern YEAR = Pattern.compile("(?:^| )(\\d{4}),?(?= |$)"); // before or after time and zone

    private PrintedDate() {}

    /** @param text with single spaces; any other form stays as it is */
    static String withNumbers(String text) {
        Matcher english = ENGLISH.matcher(text);
        if (!english.matches()) {
            return text.replaceAll("(?<=[年月]) | ?星期.", "").replaceFirst("(\\d+)时(\\d+)分(\\d+)秒", "$1:$2:$3");
        }
        Matcher year = YEAR.matcher(english.group(5));
        if (!year.find()) {
            return text;
        }
        boolean monthFirst = english.group(1) != null;
        return "%s-%s-%s %s"
                .formatted(
                        year.group(1),
                        MONTHS.indexOf(english.group(monthFirst ? 1 : 4).toLowerCase(Locale.ROOT)) + 1,
                        english.group(monthFirst ? 2 : 3),
                        year.replaceFirst("").strip())
                .strip();
    }
}
