package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pages for developers name classes and commands that exist. */
final class DesignPageTest {

    private static final Path CHECKOUT = Path.of("..");
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]\\w+)(?:\\.\\w+\\(\\))?`");
    private static final Pattern COMMAND = Pattern.compile("`arkeeper ([a-z]+)");
    private static final List<String> MODULES =
            List.of("testing", "core", "server", "member", "member-tools", "bundle", "charts", "cli", "system-test");
    private static final Set<String> OF_CURATOR =
            Set.of("CuratorCache", "PathChildrenCache", "TreeCache", "EnsembleTracker");

    private static Set<String> classes(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(CHECKOUT.resolve(directory))) {
            return new TreeSet<>(files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".java") && !name.equals("package-info.java"))
                    .map(name -> name.substring(0, name.length() - ".java".length()))
                    .toList());
        }
    }

    private static Set<String> named(String page) throws IOException {
        return new TreeSet<>(CLASS.matcher(Files.readString(CHECKOUT.resolve(page)))
                .results()
                .map(found -> found.group(1))
                .toList());
    }

    /** The pages of decisions, as the overview links to them. */
    private static List<String> topics() throws IOException {
        try (Stream<Path> files = Files.list(CHECKOUT.resolve("docs/design"))) {
            return files.map(file -> "design/" + file.getFileName()).sorted().toList();
        }
    }

    static Stream<String> pages() throws IOException {
        return Stream.concat(
                Stream.of("docs/design.md", "CONTRIBUTING.md"),
                topics().stream().map("docs/"::concat));
    }

    @Test
    void theOverviewListsEveryPage() throws IOException {
        assertThat(Files.readString(CHECKOUT.resolve("docs/design.md")))
                .contains(topics().stream().map("](%s) |"::formatted).toList());
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyClassThatIsNamedExists(String page) throws IOException {
        Set<String> missing = named(page);
        missing.removeAll(OF_CURATOR);
        for (String module : MODULES) {
            missing.removeAll(classes(Path.of(module, "src")));
        }

        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyCommandThatIsNamedExists(String page, @TempDir Path state) throws IOException {
        assertThat(COMMAND.matcher(Files.readString(CHECKOUT.resolve(page)))
                        .results()
                        .map(found -> found.group(1)))
                .allSatisfy(name -> assertThat(Main.commandLine(Run.bare(state))
                                .parseArgs(name, "--help")
                                .hasSubcommand())
                        .as(name)
                        .isTrue());
    }
}
