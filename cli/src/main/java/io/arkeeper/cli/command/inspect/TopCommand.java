package io.arkeeper.cli.command.inspect;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.OutputOption;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.TargetOptions;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.top.Top;
import io.arkeeper.cli.operation.top.TopReport;
import io.arkeeper.core.Printable;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.MomentParser;
import io.arkeeper.core.report.ActivityApi;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "top",
        description = {
            "Show the busiest clients and paths, the holders of watches and ephemeral nodes, the largest and fastest growing"
                    + " subtrees, and the sessions that have ended.",
            "",
            TargetOptions.RULE
        },
        exitCodeList = {
            "0:all members have answered",
            "2:a name, options or a kubeconfig that cannot be used, or a period for which no member has counts",
            "5:not running, or not installed",
            "10:a member did not answer, or runs a release that does not count; the counts of the others are printed"
        })
public final class TopCommand extends ReleaseCommand {
    private static final Duration REFRESH = Duration.ofSeconds(2);
    private static final Pattern PERIOD = Pattern.compile("(?:(\\d{1,5})h)?(?:(\\d{1,5})m)?(?:(\\d{1,5})s)?");
    // Clears the screen and cuts long lines. Moving the cursor down does not scroll, so the first lines stay.
    private static final String BEGIN = "\u001b[H\u001b[J\u001b[?7l";
    private static final String END = "\u001b[?7h";
    private static final String NEXT_LINE = "\r\u001b[B\u001b[K";

    @Option(
            names = "--last",
            paramLabel = "DURATION",
            defaultValue = "10s",
            description =
                    "The length of the period, such as 90s, 15m or 1h, which is the most (default: ${DEFAULT-VALUE}).")
    String last;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "The end of the period, such as 14:05 or '20m ago' (default: now). Prints once.")
    Optional<String> at = Optional.empty();

    @Option(
            names = "--sort",
            paramLabel = "ORDER",
            defaultValue = "requests",
            description = "Of clients and paths in the tables: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    TopTables.Order order;

    @Option(
            names = "--rows",
            paramLabel = "N",
            defaultValue = "5",
            description = "The most rows of each table (default: ${DEFAULT-VALUE}).")
    int rows;

    @Option(
            names = "--once",
            description = "Print once. Without it, the tables in a terminal are refreshed until Ctrl-C.")
    boolean once;

    @Mixin
    OutputOption output = new OutputOption();

    @Mixin
    TargetOptions where = new TargetOptions();

    public TopCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws InterruptedException {
        Duration period = period();
        Optional<Instant> end = at.flatMap(TopCommand::end);
        if (rows < 1) {
            throw new CommandFailure(ExitCode.BAD_INPUT, "--rows is %d, expected 1 or more".formatted(rows));
        }
        try (Ensemble ensemble = where.running(name, cli)) {
            Top top = new Top(ensemble);
            TopReport report =
                    end.map(time -> top.read(time.minus(period), time)).orElseGet(() -> top.read(period));
            if (cli.isTerminal() && !once && !output.isJson() && at.isEmpty()) {
                refresh(text(report), () -> text(top.read(period)));
            }
            output.print(out(), report::toMap, () -> text(report));
            return report.unanswered().isEmpty() ? ExitCode.OK : ExitCode.TOO_LATE;
        }
    }

    /** Until the process ends; also while no member answers, because members come back. */
    private void refresh(String first, Supplier<String> next) throws InterruptedException {
        String text = first;
        while (true) {
            out().print(Stream.concat(text.lines(), Stream.of("", "Ctrl-C ends; --once prints what does not fit."))
                    .collect(Collectors.joining(NEXT_LINE, BEGIN, END)));
            out().flush();
            Thread.sleep(REFRESH);
            try {
                text = next.get();
            } catch (CommandFailure e) {
                text = e.sentences().stream().map(Printable::of).collect(Collectors.joining("\n"));
            }
        }
    }

    private String text(TopReport report) {
        return new TopTables(report, order, rows, ZoneId.systemDefault()).text();
    }

    private Duration period() {
        Matcher parts = PERIOD.matcher(last);
        Duration period = parts.matches()
                ? Duration.ofHours(number(parts, 1))
                        .plusMinutes(number(parts, 2))
                        .plusSeconds(number(parts, 3))
                : Duration.ZERO;
        if (period.isZero() || period.compareTo(ActivityApi.KEPT) > 0) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "--last is '%s', expected 1s to 1h, such as 15m; members keep their counts for an hour"
                            .formatted(Printable.of(last)));
        }
        return period;
    }

    private static long number(Matcher parts, int group) {
        return Long.parseLong(Objects.requireNonNullElse(parts.group(group), "0"));
    }

    /** Empty for now. */
    private static Optional<Instant> end(String typed) {
        return switch (new MomentParser(Instant.now(), ZoneId.systemDefault()).parse(typed)) {
            case Moment.AtTime(Instant time) -> Optional.of(time);
            case Moment.Latest _ -> Optional.empty();
            case Moment.AtZxid _ ->
                throw new CommandFailure(
                        ExitCode.BAD_INPUT,
                        "--at is a zxid, but requests are counted by time; expected one such as 14:05");
        };
    }
}
