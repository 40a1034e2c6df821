package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A blank line ends a table in Markdown, and the rows after it are shown as one paragraph. */
final class TablesTest {

    private static final Pattern ROW_WITHOUT_HEADER = Pattern.compile("\n\n(\\|[^\n]*)\n(?!\\|[-:| ]+\n)");

    @Test
    void eachTable_beginsWithAHeader() throws IOException {
        List<String> rows = new ArrayList<>();
        for (Path page : LinksTest.pages()) {
            ROW_WITHOUT_HEADER
                    .matcher(LinksTest.withoutCodeBlocks(page))
                    .results()
                    .forEach(row -> rows.add(page.getFileName() + ": " + row.group(1)));
        }

        assertThat(rows).as("rows that follow a blank line and are no header").isEmpty();
    }
}
