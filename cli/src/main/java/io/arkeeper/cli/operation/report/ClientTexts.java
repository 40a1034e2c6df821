package io.arkeeper.cli.operation.report;

import static java.util.regex.Pattern.UNIX_LINES;

import io.arkeeper.core.auth.DigestIds;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks the paths and names that clients choose, unless they are plain. Applications put whole URLs with passwords into
 * the names of znodes, in too many spellings to search for. Such a name may contain slashes and spaces, so all that
 * follows it is masked too.
 */
final class ClientTexts {
    private static final int MAX_NAME = 100;

    /** A longer mix of letters and digits may be a key, or a URL in Base64 or hex. */
    private static final Pattern WORD = Pattern.compile("[\\p{L}0-9]{0,6}|\\p{L}{0,32}[0-9]{0,20}");

    private static final Pattern ANNOUNCES_SECRET =
            Pattern.compile("(?i)pass|pwd|token|secret|credential|(access|private|api).?key|密码");
    private static final String NAME = "[\\p{L}0-9._-]++";
    private static final String PART = "[A-Z]{1,2}=[\\p{L}0-9 .*:_-]++";
    private static final Pattern USER =
            Pattern.compile("super:.*|%1$s(@%1$s|/%1$s@[A-Z.-]++)?|%2$s(,%2$s)*+".formatted(NAME, PART));

    /** Where ZooKeeper and the members write a path. It is the first group, and may have more text after it. */
    private static final List<Pattern> PATHS = Stream.of(
                    "superuser - (?:session \\w++ of the superuser, )?for [^/\\n]*+(/.*?)"
                            + "(?: to \\[[a-z0-9]+:.*)?(?:: [A-Z]++| with \\d++ znodes)?$",
                    "reqpath:(?!n/a\\b)(.*)",
                    "(?:Error Path:|Invalid path |for path |container: |cversion for: |watch table for watcher "
                            + "|node for quota |node for stat |quota stat node |KeeperErrorCode = [\\w ]+? for )"
                            + "(.*?)(?: with session 0x\\p{XDigit}++)?$",
                    "RefusalLog - .*? at (/.*?)(?: \\(\\w++\\) because of the application [\\w-]++)?$",
                    "OverloadLog - .*?, and the path (.*?)(?:\\. Run 'arkeeper doctor')?$",
                    "^arkeeper_sequence_counter_used_ratio\\{parent=\"(.*)\",?} \\S++$",
                    "Quota exceeded: (.*?)(?: \\[current \\w++=\\d++, \\w++=\\d++])?$")
            .map(form -> Pattern.compile(form, UNIX_LINES | Pattern.MULTILINE))
            .toList();

    /** Where the members write the user of a client that they refuse. */
    private static final Pattern LOGGED_USER = Pattern.compile(
            "(?:RefusalLog - (?:would )?refuses?|OverloadLog - .*?; the client is) \\S*+ \\((.*?)(?:\\)(?: at /|, and the path |\\. Run )|$)",
            UNIX_LINES | Pattern.MULTILINE);

    private static final Pattern NEXT_OF_MULTI = Pattern.compile(", (?:create|delete|setData|check) (?=/)");
    private static final Pattern NAMESPACE =
            Pattern.compile("_per_namespace\\w*+\\{key=\"((?:[^\"\\\\\\n]++|\\\\.)*+)");
    private static final Pattern DIGEST = Pattern.compile("digest[:,]'?(([^:\\n]++):[A-Za-z0-9+/=]++)");

    /** In other text, where it may be a file's. Java writes a slash before an address, too. */
    private static final Pattern ANY_PATH =
            Pattern.compile("(?<![^\\s'\"=:,(\\[])/(?!/|\\[|[0-9.]++[:\\s,)]|[0-9a-f]*+:)\\S++");

    private static final Pattern FILE_PATH =
            Pattern.compile("((?:/[\\p{L}0-9._+*-]*+)++)(?:\\Q" + Masker.MASK + "\\E)?['\",;:)\\]}.]*+");

    private ClientTexts() {}

    static Object maskTop(String key, Object counts) {
        return switch (counts) {
            case Map<?, ?> fields -> {
                Map<Object, Object> masked = new LinkedHashMap<>();
                fields.forEach((name, value) -> masked.put(name, maskTop(name.toString(), value)));
                yield masked;
            }
            case List<?> items -> items.stream().map(item -> maskTop(key, item)).toList();
            case String user when key.equals("user") -> maskUser(user);
            case String path when key.matches("paths?|.*Paths?") -> maskPath(path);
            case null, default -> counts;
        };
    }

    static String maskUser(String user) {
        return USER.matcher(user).matches() ? user : Masker.MASK;
    }

    static String maskPath(String path) {
        int plain = plainLength(path);
        return plain == path.length() ? path : path.substring(0, plain) + Masker.MASK;
    }

    /** Marks what must not be shown of any text. */
    static void mark(String text, BitSet hidden) {
        for (Pattern form : PATHS) {
            for (Matcher found = form.matcher(text); found.find(); ) {
                hidden.set(found.start(1) + plainLengthOfAll(found.group(1)), found.end(1));
            }
        }
        for (Matcher found = LOGGED_USER.matcher(text); found.find(); ) {
            if (!USER.matcher(found.group(1)).matches()) {
                hidden.set(found.start(1), found.end(1));
            }
        }
        for (Matcher found = NAMESPACE.matcher(text); found.find(); ) {
            if (!isPlain(found.group(1))) {
                hidden.set(found.start(1), found.end(1));
            }
        }
        for (Matcher found = DIGEST.matcher(text); found.find(); ) {
            if (DigestIds.user(found.group(1)).isEmpty()) {
                hidden.set(found.start(2), found.end(2));
            }
        }
        for (Matcher found = ANY_PATH.matcher(text); found.find(); ) {
            if (!FILE_PATH.matcher(found.group()).matches()) {
                int end = text.indexOf('\n', found.end());
                hidden.set(found.start() + plainLength(found.group()), end < 0 ? text.length() : end);
            }
        }
    }

    /** The superuser's log lists the paths of a {@code multi}. */
    private static int plainLengthOfAll(String paths) {
        int start = 0;
        for (Matcher next = NEXT_OF_MULTI.matcher(paths);
                next.find() && start + plainLength(paths.substring(start, next.start())) == next.start(); ) {
            start = next.end();
        }
        return start + plainLength(paths.substring(start));
    }

    /** Up to the first name that is not plain. */
    private static int plainLength(String path) {
        int end = 0;
        while (path.startsWith("/", end)) {
            int start = end + 1;
            int slash = path.indexOf('/', start);
            end = slash < 0 ? path.length() : slash;
            if (!isPlain(path.substring(start, end))) {
                return start;
            }
        }
        return end;
    }

    private static boolean isPlain(String name) {
        return name.length() <= MAX_NAME
                && !ANNOUNCES_SECRET.matcher(name).find()
                && Stream.of(name.split("[._-]", -1)).allMatch(WORD.asMatchPredicate());
    }
}
