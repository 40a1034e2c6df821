package io.arkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The tables of the classes that replace ZooKeeper's behaviour agree with the sources. The test reads the sources as
 * text, because the tables name tests of modules that are compiled after this one.
 */
final class ZooKeeperPageTest {

    private static final Path CHECKOUT = Path.of("..");
    private static final String PAGE = "docs/design/zookeeper.md";
    private static final String HEADER = "| Class | What ZooKeeper does | Test in CI | Bug in ZooKeeper |";
    private static final Pattern NAME = Pattern.compile("`([A-Z]\\w+(?:#\\w+)?)`");
    private static final Pattern CLASS_BEGINS = Pattern.compile("^(?:\\w+ )*class ", Pattern.MULTILINE);
    private static final Pattern RUNS = Pattern.compile("@(?:Parameterized|Repeated)?Test(?:Factory)?\\b");
    private static final Pattern LEFT_OUT = Pattern.compile("@Tag\\(\"long\"\\)|@Disabled|@EnabledIf");

    private record Row(List<String> classes, List<String> tests, String bug) {}

    private static List<Row> rows;
    private static List<Path> mainSources;
    private static List<Path> testSources;

    @BeforeAll
    static void read() throws IOException {
        rows = Stream.of(Files.readString(CHECKOUT.resolve(PAGE)).split("\n\n"))
                .filter(block -> block.startsWith(HEADER))
                .flatMap(table -> table.lines().skip(2))
                .map(line -> line.split("\\|", -1))
                .map(cells -> new Row(names(cells[1]), names(cells[3]), cells[4].strip()))
                .toList();
        mainSources = sources("src/main/java");
        testSources = sources("src/test/java");
        assertThat(rows)
                .as("the rows of %s; begin each table with the line %s", PAGE, HEADER)
                .isNotEmpty();
    }

    @Test
    void eachClassInARowExists() {
        assertThat(namedClasses().stream()
                        .filter(name -> find(mainSources, name).isEmpty()))
                .as("classes in %s that do not exist; rename them there, or delete their rows", PAGE)
                .isEmpty();
    }

    @Test
    void eachClassInZooKeepersPackagesIsInARow() {
        List<String> named = namedClasses();

        assertThat(mainSources.stream()
                        .filter(file -> file.toString().contains("src/main/java/org/apache/"))
                        .map(ZooKeeperPageTest::className)
                        .filter(name -> !name.equals("package-info") && !named.contains(name)))
                .as("classes in org.apache that %s lacks; add each to the first column of a row", PAGE)
                .isEmpty();
    }

    @Test
    void eachRowNamesTestsThatRunForEveryCommit() throws IOException {
        List<String> problems = new ArrayList<>();
        for (Row row : rows) {
            if (row.tests().isEmpty()) {
                problems.add("the row of %s names no test".formatted(row.classes()));
            }
            for (String test : row.tests()) {
                whyItDoesNotRun(test).ifPresent(why -> problems.add(test + " " + why));
            }
        }

        assertThat(problems)
                .as(
                        "the third column of %s; name tests as `Class` or `Class#method` that fail without the row's"
                                + " classes and that CI runs, and write a quick one if there is none",
                        PAGE)
                .isEmpty();
    }

    @Test
    void eachBugHasItsStepsBesideATest_orIsReportedInPrivate() throws IOException {
        List<List<String>> unclear = new ArrayList<>();
        for (Row row : rows) {
            if (!row.bug().matches("no\\b.*|private\\b.*|ZOOKEEPER-\\d+")
                    && !(row.bug().equals("yes") && hasSteps(row))) {
                unclear.add(row.classes());
            }
        }

        assertThat(unclear)
                .as(
                        "rows of %s whose last column is unclear; write 'no', 'private', a ticket, or 'yes' and the steps in the"
                                + " comment of the row's first test",
                        PAGE)
                .isEmpty();
    }

    private static boolean hasSteps(Row row) throws IOException {
        Path test = find(testSources, row.tests().getFirst().split("#", 2)[0]).orElseThrow();
        return Files.readString(test).matches("(?s).*(To reproduce the bug in|These steps for) plain ZooKeeper.*");
    }

    private static Optional<String> whyItDoesNotRun(String test) throws IOException {
        String[] classAndMethod = test.split("#", 2);
        Optional<Path> file = find(testSources, classAndMethod[0]);
        if (file.isEmpty()) {
            return Optional.of("does not exist");
        }
        String source = Files.readString(file.get());
        Matcher classBegins = CLASS_BEGINS.matcher(source);
        if (!classBegins.find() || !classAndMethod[0].matches(".+(Test|IT|ST)")) {
            return Optional.of("is not a test class");
        }
        String signature = classAndMethod.length == 2 ? " " + classAndMethod[1] + "(" : "";
        // The formatter puts an empty line before each method, and none between its annotations and its name.
        List<String> methods = Stream.of(source.split("\n\n"))
                .filter(block -> RUNS.matcher(block).find() && block.contains(signature))
                .toList();
        if (methods.isEmpty()) {
            return Optional.of("has no such test method");
        }
        if (LEFT_OUT.matcher(source.substring(0, classBegins.start())).find()
                || source.contains("Cluster.require(")
                || methods.stream().allMatch(LEFT_OUT.asPredicate())) {
            return Optional.of("is tagged 'long', is disabled or needs a cluster");
        }
        return Optional.empty();
    }

    private static List<String> namedClasses() {
        return rows.stream().flatMap(row -> row.classes().stream()).toList();
    }

    private static List<String> names(String cell) {
        return NAME.matcher(cell).results().map(found -> found.group(1)).toList();
    }

    private static Optional<Path> find(List<Path> sources, String name) {
        return sources.stream().filter(file -> className(file).equals(name)).findFirst();
    }

    private static String className(Path file) {
        return file.getFileName().toString().replace(".java", "");
    }

    /** The files below this folder of each module. */
    private static List<Path> sources(String folder) throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(CHECKOUT)) {
            for (Path root : modules.map(module -> module.resolve(folder))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(root)) {
                    files.filter(Files::isRegularFile).forEach(sources::add);
                }
            }
        }
        return sources;
    }
}
