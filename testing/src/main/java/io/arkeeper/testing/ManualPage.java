package io.arkeeper.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page below docs/, or a section of one, as tests compare it with the code.
 *
 * @param text in Markdown
 */
public record ManualPage(String text) {

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern FIELD = Pattern.compile("[A-Za-z]+");

    /** @param name such as {@code commands.md} */
    public static ManualPage of(String name) {
        try {
            return new ManualPage(Files.readString(Path.of("..", "docs", name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param heading with its marks; the section ends at the next heading that is not below it */
    public ManualPage section(String heading) {
        List<String> lines = text.lines().toList();
        int begin = lines.indexOf(heading);
        if (begin < 0) {
            throw new IllegalArgumentException("there is no heading '%s'".formatted(heading));
        }
        String level = heading.substring(0, heading.indexOf(' '));
        return new ManualPage(Stream.concat(
                        Stream.of(heading),
                        lines.stream()
                                .skip(begin + 1L)
                                .takeWhile(line -> !line.matches("#{1,%d} .*".formatted(level.length()))))
                .reduce("", (before, line) -> before + line + "\n"));
    }

    /** The cells of each row of its tables, without their heads. */
    public List<List<String>> rows() {
        List<String> lines = text.lines().toList();
        return Stream.iterate(0, i -> i < lines.size(), i -> i + 1)
                .filter(i -> lines.get(i).startsWith("| "))
                .filter(i -> i + 1 == lines.size() || !lines.get(i + 1).startsWith("|-"))
                .map(i -> Arrays.stream(lines.get(i).split("(?<!\\\\)\\|"))
                        .skip(1)
                        .map(String::strip)
                        .toList())
                .toList();
    }

    /** What is written as code in a cell. */
    public static List<String> code(String cell) {
        return CODE.matcher(cell).results().map(found -> found.group(1)).toList();
    }

    /**
     * The names of fields that are written as code in some column, {@code step} and {@code kind} for {@code step.kind}.
     */
    public Set<String> fields(int column) {
        Set<String> fields = new TreeSet<>();
        rows().stream()
                .flatMap(row -> code(row.get(column)).stream())
                .flatMap(code -> FIELD.matcher(code).results())
                .map(MatchResult::group)
                .forEach(fields::add);
        return fields;
    }

    /** The contents of its blocks of code in a language, such as {@code java}. */
    public List<String> blocks(String language) {
        return Pattern.compile("(?s)\n```%s\n(.*?)```".formatted(language))
                .matcher(text)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** The lines of its blocks of shell code that follow the comment {@code runs: MARK}, as one script. */
    public String script(String mark) {
        return Pattern.compile("(?s)<!-- runs: %s -->\n```sh\n(.*?)```".formatted(mark))
                .matcher(text)
                .results()
                .map(block -> block.group(1))
                .reduce(String::concat)
                .orElseThrow(() -> new IllegalArgumentException("there is no block '%s'".formatted(mark)));
    }

    /** What it tells people to type into a shell, a command each; lines that end with a backslash are joined. */
    public List<String> commands() {
        return blocks("sh").stream()
                .flatMap(block -> block.replace("\\\n", "").lines())
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
