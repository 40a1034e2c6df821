package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A translated page below docs/ has the same headings, table rows and blocks of code as the English one. In the blocks,
 * only comments are translated.
 */
final class TranslationsTest {

    private static final Path DOCS = Path.of("..", "docs");
    private static final String CHINESE = ".zh-CN.md";
    private static final Pattern BLOCK = Pattern.compile("^ *```(.*?)^ *```", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern COMMENT = Pattern.compile("(^|\\s+)# .*");
    private static final Pattern HEADING_OR_ROW = Pattern.compile("(?m)^(#+|\\|) ");

    static Stream<String> translated() throws IOException {
        try (Stream<Path> files = Files.list(DOCS)) {
            return files
                    .map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(CHINESE))
                    .map(name -> name.substring(0, name.length() - CHINESE.length()))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @Test
    void theGuides_areTranslated() throws IOException {
        assertThat(translated())
                .contains("install", "migrate", "upgrade", "bundle", "connect", "applications", "data", "backup")
                .contains("operate", "troubleshoot", "investigate", "monitoring", "runbooks", "limits", "reference")
                .contains("quick-start", "what-happens", "repair", "checks");
    }

    @ParameterizedTest
    @MethodSource("translated")
    void headingsAndTableRows_areTheSameInBothLanguages(String page) throws IOException {
        assertThat(outline(page + CHINESE)).isEqualTo(outline(page + ".md"));
    }

    @ParameterizedTest
    @MethodSource("translated")
    void blocksOfCode_areTheSameInBothLanguages(String page) throws IOException {
        assertThat(blocks(page + CHINESE)).isEqualTo(blocks(page + ".md"));
    }

    /** The mark that begins each heading and each table row. */
    private static List<String> outline(String page) throws IOException {
        String text = BLOCK.matcher(Files.readString(DOCS.resolve(page))).replaceAll("");
        return HEADING_OR_ROW.matcher(text).results().map(mark -> mark.group(1)).toList();
    }

    private static List<String> blocks(String page) throws IOException {
        return BLOCK.matcher(Files.readString(DOCS.resolve(page)))
                .results()
                .map(block -> withoutComments(block.group(1)))
                .toList();
    }

    private static String withoutComments(String block) {
        return String.join(
                "\n",
                block.lines()
                        .map(line -> COMMENT.matcher(line).replaceFirst(""))
                        .filter(line -> !line.isBlank())
                        .toList());
    }
}
