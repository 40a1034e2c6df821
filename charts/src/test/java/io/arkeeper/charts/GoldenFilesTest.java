package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The files in {@code expected} and {@code optional} have objects as the chart renders them, with the values in the
 * file's first line. {@code make generate} rewrites those that differ.
 */
@Tag("generate")
class GoldenFilesTest {

    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final String VALUES = "# values: ";

    static List<Path> files() throws IOException {
        try (Stream<Path> expected = Files.list(RESOURCES.resolve("expected"));
                Stream<Path> optional = Files.list(RESOURCES.resolve("optional"))) {
            return Stream.concat(expected, optional).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void file_hasWhatTheChartRenders(Path file) throws Exception {
        String text = Files.readString(file);
        String header = text.startsWith(VALUES) ? text.substring(0, text.indexOf('\n') + 1) : "";
        Manifest golden = Manifest.parse(text);
        String rendered = Stream.of(
                        HELM.template(MYZK.with(header.replace(VALUES, ""))).split("(?m)^---\n(# Source: .*\n)?"))
                .filter(document -> !Collections.disjoint(
                        Manifest.parse(document).objects().keySet(),
                        golden.objects().keySet()))
                .collect(Collectors.joining("---\n"));
        List<String> differences = golden.differencesTo(Manifest.parse(rendered));

        if (Boolean.getBoolean("generate") && !differences.isEmpty()) {
            Files.writeString(file, header + rendered.strip() + "\n");
            return;
        }
        assertThat(differences).as("%s; make generate rewrites it", file).isEmpty();
    }
}
