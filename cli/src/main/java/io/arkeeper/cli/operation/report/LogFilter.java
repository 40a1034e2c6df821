package io.arkeeper.cli.operation.report;

import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.json.UnusableContent;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the lines of a member's log that are known to have no znode's data: the first line of each message of level
 * INFO or above, its stack trace, and the JVM's reasons to exit. A log in JSON becomes text.
 */
final class LogFilter {
    private static final Set<String> LEVELS = Set.of("INFO", "WARN", "ERROR");
    private static final Pattern MESSAGE = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\S+ ([A-Z]+) +\\[.*", Pattern.DOTALL);
    private static final Pattern STACK_TRACE = Pattern.compile("\\t+at [\\w.$/@<>-]+\\([\\w.$: ]*\\)"
            + "|\\t+\\.\\.\\. \\d+ (more|common frames omitted)"
            + "|\\t*(Caused by: |Suppressed: )?[a-z]+\\.[\\w.$]+(Exception|Error)(\\$\\w+)?(: .*)?");
    private static final Pattern OF_THE_JVM = Pattern.compile("(Error occurred during initialization of"
            + "|Error: Could not |Could not reserve enough space|Terminating due to java\\.lang\\.|Exception in thread \""
            + "|Unrecognized (VM )?option|Invalid (initial|maximum) heap size|Initial heap size set to|Too small "
            + "|Multiple garbage collectors|OpenJDK 64-Bit Server VM warning|# A fatal error|# There is insufficient"
            + "|# +SIG[A-Z]+ |exec /\\S+: |unable to retrieve container logs).*");

    /** ZooKeeper's errors that print a request, a transaction or a packet. The first group of each is masked. */
    private static final List<Pattern> DATA = List.of(
            Pattern.compile(
                    "(?:Dumping request buffer|digest mismatch on txn|>>>>> Got|Ignoring acl|invalid string)(.+)"),
            Pattern.compile(" - (?:First packet )?(.+) is not (?:ACKEPOCH|FOLLOWERINFO)"),
            Pattern.compile("(,#.*|[vs]\\{.*)"), // a record's bytes, lists and inner records
            Pattern.compile("(?<![0-9a-fA-F])([0-9a-fA-F]{21,}+)")); // longer than any number of 64 bits

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\t]]");

    private final StringBuilder kept = new StringBuilder();
    private int leftOut;
    private boolean isInKeptMessage;

    /** @param leftOut the number of lines that were not kept */
    record Filtered(String text, int leftOut) {}

    private LogFilter() {}

    static Filtered of(String log) {
        LogFilter filter = new LogFilter();
        log.lines().filter(line -> !line.isBlank()).forEach(filter::read);
        return new Filtered(filter.kept.toString(), filter.leftOut);
    }

    private void read(String line) {
        Matcher message = MESSAGE.matcher(line);
        if (line.startsWith("{")) {
            isInKeptMessage = false;
            if (!keepJson(line)) {
                leftOut++;
            }
            return;
        }
        if (message.matches()) {
            isInKeptMessage = LEVELS.contains(message.group(1));
        } else if (OF_THE_JVM.matcher(line).matches()) {
            isInKeptMessage = true;
        } else if (!STACK_TRACE.matcher(line).matches()) {
            leftOut++;
            return;
        }
        if (isInKeptMessage) {
            keep(line);
        } else {
            leftOut++;
        }
    }

    /** A line of the audit log has no level. */
    private boolean keepJson(String line) {
        try {
            Tree event = Tree.of("line", JsonText.parse(line));
            Optional<String> level = event.text("level").filter(LEVELS::contains);
            if (level.isPresent()) {
                String logger = event.requiredText("loggerName");
                keep("%s %-5s [%s] %s - %s"
                        .formatted(
                                Instant.ofEpochMilli(event.requiredNumber("timestamp")),
                                level.get(),
                                event.requiredText("threadName"),
                                logger.substring(logger.lastIndexOf('.') + 1),
                                event.requiredText("formattedMessage")));
                event.child("throwable").ifPresent(thrown -> keepStackTrace("", thrown));
            }
            return level.isPresent();
        } catch (IOException | UnusableContent e) {
            return false;
        }
    }

    private void keepStackTrace(String prefix, Tree thrown) {
        keep(prefix + thrown.requiredText("className") + ": "
                + thrown.text("message").orElse(""));
        for (Tree step : thrown.trees("stepArray")) {
            keep("\tat %s.%s(%s:%d)"
                    .formatted(
                            step.requiredText("className"),
                            step.requiredText("methodName"),
                            step.text("fileName").orElse(""),
                            step.number("lineNumber", 0)));
        }
        thrown.child("cause").ifPresent(cause -> keepStackTrace("Caused by: ", cause));
    }

    /** A control character starts a further line, or bytes of a request. */
    private void keep(String line) {
        Matcher control = CONTROL.matcher(line);
        String text = control.find() ? line.substring(0, control.start()) + Masker.MASK : line;
        for (Pattern data : DATA) {
            text = data.matcher(text)
                    .replaceAll(found ->
                            Matcher.quoteReplacement(found.group().substring(0, found.start(1) - found.start())
                                    + Masker.MASK
                                    + found.group().substring(found.end(1) - found.start())));
        }
        kept.append(text).append('\n');
    }
}
