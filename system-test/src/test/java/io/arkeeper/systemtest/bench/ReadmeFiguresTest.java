package io.arkeeper.systemtest.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each measured figure of both READMEs is that of docs/measurements.md, or rounded from it. */
final class ReadmeFiguresTest {

    private static final Pattern NUMBER = Pattern.compile("\\d+(?:,\\d{3})*(?:\\.\\d+)?");
    private static final String KUBERNETES = "On Kubernetes";
    private static final String LOAD = "Throughput";
    private static final String WATCH = "heap for each of a million watches, bytes: ";
    private static final String JOIN = "Members that join under load";
    private static final String LOSS = "Loss of the leader";
    private static final String LEADERLESS = "time without a leader: plain ZooKeeper";
    private static final String GAP = "longest time between two acknowledged writes: plain ZooKeeper";
    private static final Cell FROZEN = new Cell(LOSS, "leader frozen", GAP + " | Arkeeper", Take.SECONDS);

    /** For each row of the README's table, where the numbers of its second column come from. */
    private static final List<List<Cell>> FIGURES = List.of(
            List.of(new Cell(KUBERNETES, "`helm install`", "", Take.ALL)),
            List.of(new Cell(LOAD, "writes |", "ratio", Take.FIRST), new Cell(LOAD, "reads |", "ratio", Take.FIRST)),
            List.of(
                    new Cell(LOAD, "mix, 3 sessions", "ratio", Take.FIRST),
                    new Cell(LOAD, "mix, 600 sessions", "ratio", Take.FIRST)),
            List.of(
                    new Cell(LOAD, "after the warm-up", "TLS", Take.FIRST),
                    new Cell(LOAD, "after the warm-up", "plaintext", Take.FIRST)),
            List.of(
                    new Cell("Watches", WATCH + "all", "Arkeeper", Take.FIRST),
                    new Cell("Watches", WATCH + "each", "Arkeeper", Take.FIRST),
                    new Cell("Watches", WATCH + "all", "plain", Take.FIRST),
                    new Cell("Watches", WATCH + "each", "plain", Take.FIRST)),
            List.of(
                    new Cell(LOSS, "leader stopped", LEADERLESS + " | Arkeeper", Take.SECONDS),
                    new Cell(LOSS, "leader stopped", LEADERLESS, Take.SECONDS)),
            List.of(
                    new Cell(LOSS, "leader stopped", "plain ZooKeeper | Arkeeper", Take.ALL),
                    new Cell(LOSS, "leader stopped", "plain ZooKeeper", Take.ALL)),
            pauses("leader stopped"),
            pauses("leader killed"),
            pauses("leader frozen"),
            List.of(new Cell(KUBERNETES, "`arkeeper roll`", "", Take.SECONDS)),
            List.of(
                    new Cell(JOIN, "1,000,000 znodes: both vote", "Arkeeper", Take.FIRST),
                    new Cell(JOIN, "1,000,000 znodes: longest time", "Arkeeper", Take.SECONDS),
                    new Cell(JOIN, "1,000,000 znodes: both vote", "plain", Take.FIRST),
                    new Cell(JOIN, "1,000,000 znodes: longest time", "plain", Take.SECONDS)),
            List.of(
                    new Cell(JOIN, "1,000,000 znodes: one restarts", "Arkeeper", Take.FIRST),
                    new Cell(JOIN, "1,000,000 znodes: one restarts", "plain", Take.FIRST)));

    private static List<Cell> pauses(String row) {
        return List.of(
                new Cell(LOSS, row, GAP + " | Arkeeper", Take.ALL_SECONDS), new Cell(LOSS, row, GAP, Take.ALL_SECONDS));
    }

    /** Which numbers of a cell the README repeats. */
    private enum Take {
        ALL,
        FIRST,
        /** The first, which the cell has in milliseconds. */
        SECONDS,
        /** The median and the worst, which the cell has in milliseconds. */
        ALL_SECONDS
    }

    /** See {@link MeasurementsPage#cell}. */
    private record Cell(String section, String row, String column, Take take) {
        List<BigDecimal> figures() throws IOException {
            List<BigDecimal> all = numbers(MeasurementsPage.read().cell(section, row, column));
            return switch (take) {
                case ALL -> all;
                case FIRST -> List.of(all.getFirst());
                case SECONDS -> List.of(all.getFirst().movePointLeft(3));
                case ALL_SECONDS ->
                    all.stream().map(millis -> millis.movePointLeft(3)).toList();
            };
        }
    }

    @ParameterizedTest
    @CsvSource({"README.md, Figures", "README.zh-CN.md, 性能数据"})
    void theTable_hasTheMeasuredFigures(String file, String heading) throws IOException {
        List<String> rows = find(file, "(?s)\n## " + heading + "\n(.*?)\n## ")
                .lines()
                .filter(line -> line.startsWith("|"))
                .skip(2)
                .toList();
        assertThat(rows)
                .as("the rows of %s; each needs an entry in FIGURES", file)
                .hasSameSizeAs(FIGURES);
        List<String> problems = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            List<BigDecimal> measured = new ArrayList<>();
            for (Cell cell : FIGURES.get(row)) {
                measured.addAll(cell.figures());
            }
            problem(rows.get(row).split("[|]", -1)[2], measured).ifPresent(problems::add);
        }
        assertThat(problems).as("the table of %s", file).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"README.md, leader is killed, slower than", "README.zh-CN.md, 被强制终止时, 比原版 ZooKeeper 慢"})
    void whereWritesPauseLongerThanWithPlainZooKeeper_theTableSaysSo(String file, String row, String slower)
            throws IOException {
        List<Cell> killed = pauses("leader killed");
        boolean isSlower = killed.getFirst()
                        .figures()
                        .getFirst()
                        .compareTo(killed.getLast().figures().getFirst())
                > 0;

        assertThat(find(file, "(?m)^([|].*" + row + ".*)").contains(slower))
                .as(file)
                .isEqualTo(isSlower);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "README.md; \\)\\s+for\\s+(about\\s+\\S+\\s+s); (DNS cache of \\S+ s); most\\s+of\\s+a\\s+minute",
                "README.zh-CN.md; 写入中断\\S+(约 \\S+ 秒); (DNS 缓存 \\S+ 秒); 将近一分钟"
            })
    void theText_hasTheMeasuredFigures(String file, String frozen, String cache, String deadNode) throws IOException {
        MeasurementsPage page = MeasurementsPage.read();
        String cached = page.section(KUBERNETES).replaceFirst("(?s).*caches\\s+a\\s+name\\s+for\\s+(\\d+).*", "$1");

        assertThat(problem(find(file, frozen), FROZEN.figures())).as(file).isEmpty();
        assertThat(problem(find(file, cache), numbers(cached))).as(file).isEmpty();
        assertThat(numbers(page.cell(KUBERNETES, "the leader's node loses power", ""))
                        .getFirst()
                        .doubleValue())
                .as("the seconds that %s and docs/connect.md call '%s'", file, find(file, "(" + deadNode + ")"))
                .isBetween(30.0, 60.0);
    }

    @ParameterizedTest
    @CsvSource({
        "0.13, 0.125, true",
        "0.12, 0.125, true",
        "0.1, 0.125, true",
        "0.14, 0.125, false",
        "0, 0.125, false",
        "11, 10.972, true",
        "10, 10.972, false",
        "50, 45, false",
        "8200, 8241, true",
        "8300, 8241, false",
        "0, 0, true"
    })
    void onlyRoundingIsAllowed(BigDecimal written, BigDecimal measured, boolean isAllowed) {
        assertThat(isRounded(written, measured)).isEqualTo(isAllowed);
    }

    private static Optional<String> problem(String text, List<BigDecimal> measured) {
        List<BigDecimal> written = numbers(text);
        return written.size() == measured.size()
                        && IntStream.range(0, written.size())
                                .allMatch(each -> isRounded(written.get(each), measured.get(each)))
                ? Optional.empty()
                : Optional.of("in '%s' write %s, as docs/measurements.md has it or rounded"
                        .formatted(text.strip(), measured));
    }

    /** The zeros at the end of a number of 1000 or more may come from rounding. */
    private static boolean isRounded(BigDecimal written, BigDecimal measured) {
        BigDecimal lastDigit = (written.intValue() < 1000 ? written : written.stripTrailingZeros()).ulp();
        return written.signum() == measured.signum()
                && written.subtract(measured).abs().multiply(BigDecimal.TWO).compareTo(lastDigit) <= 0;
    }

    private static List<BigDecimal> numbers(String text) {
        return NUMBER.matcher(text)
                .results()
                .map(number -> new BigDecimal(number.group().replace(",", "")))
                .toList();
    }

    private static String find(String file, String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(MeasurementsPage.HOME.resolve(file)))
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("%s has nothing like %s".formatted(file, regex)))
                .group(1);
    }
}
