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
    private static final String LOSS = "Loss of the leader";
    private static final String LOADS = "The loads of applications";
    private static final String GAP = "longest time between two acknowledged writes: plain ZooKeeper";
    private static final String CLIENTS = "plain ZooKeeper | Arkeeper";

    /** For each row of the README's table, where its figures come from. */
    private static final List<Row> FIGURES = List.of(
            new Row(new Cell(LOSS, "leader killed", CLIENTS, 0), new Cell(LOSS, "leader killed", "plain", 0), false),
            pauses("leader stopped"),
            pauses("leader killed"),
            pauses("leader frozen"),
            new Row(survived("members, 100 faults"), survived("plain ZooKeeper, 100 faults"), true),
            figure(LOADS, "slow disk: mix, 60 sessions", 0, true),
            figure(LOADS, "slow disk: registry", 0, true),
            figure(LOADS, "insert", 0, true),
            figure("Throughput", "mix, 600 sessions", 0, true),
            figure(LOADS, "three idle servers after", 3, false));

    private record Row(Cell own, Cell plain, boolean moreIsBetter) {
        boolean isLoss() throws IOException {
            int order = own.figure().compareTo(plain.figure());
            return moreIsBetter ? order < 0 : order > 0;
        }
    }

    private static Row figure(String section, String row, int shift, boolean moreIsBetter) {
        return new Row(new Cell(section, row, "Arkeeper", shift), new Cell(section, row, "plain", shift), moreIsBetter);
    }

    private static Row pauses(String row) {
        return new Row(new Cell(LOSS, row, GAP + " | Arkeeper", 3), new Cell(LOSS, row, GAP, 3), false);
    }

    private static Cell survived(String row) {
        return new Cell("Damaged files", row, "right data", 0);
    }

    /**
     * See {@link MeasurementsPage#cell}.
     *
     * @param shift 3 if the cell has thousandths of the README's unit
     */
    private record Cell(String section, String row, String column, int shift) {
        BigDecimal figure() throws IOException {
            return numbers(MeasurementsPage.read().cell(section, row, column))
                    .getFirst()
                    .movePointLeft(shift);
        }
    }

    @ParameterizedTest
    @CsvSource({"README.md, Figures, Worse", "README.zh-CN.md, 性能数据, 较差"})
    void theTable_hasTheMeasuredFigures_andMarksEachLoss(String file, String heading, String loss) throws IOException {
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
            Row source = FIGURES.get(row);
            assertThat(rows.get(row).contains(loss))
                    .as("whether '%s' stands in %s", loss, rows.get(row))
                    .isEqualTo(source.isLoss());
            List<BigDecimal> measured =
                    List.of(source.own().figure(), source.plain().figure());
            problem(rows.get(row).split("[|]", 3)[2], measured).ifPresent(problems::add);
        }
        assertThat(problems).as("the table of %s", file).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"README.md, most\\s+of\\s+a\\s+minute", "README.zh-CN.md, 将近一分钟"})
    void theText_hasTheMeasuredTimeOfADeadNode(String file, String words) throws IOException {
        Cell deadNode = new Cell("On Kubernetes", "the leader's node loses power", "", 0);

        assertThat(deadNode.figure().doubleValue())
                .as("the seconds that %s calls '%s'", file, find(file, "(" + words + ")"))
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
