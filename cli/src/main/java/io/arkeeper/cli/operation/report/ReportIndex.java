package io.arkeeper.cli.operation.report;

import io.arkeeper.cli.operation.report.ReportResult.Entry;
import io.arkeeper.cli.operation.report.ReportResult.Missing;
import io.arkeeper.cli.text.TextTable;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** The first file of a report, for the person who decides whether it may leave the site. */
final class ReportIndex {
    static final String NAME = "index.txt";

    private ReportIndex() {}

    /** @param secrets the names of the Secrets that were read */
    static String of(String name, Instant at, String sentence, List<String> secrets, ReportContents contents) {
        return """
                Arkeeper report of %s, %s
                %s

                NOT COLLECTED
                %s

                FILES
                All are plain text. Of a truncated log, the newest lines are kept.

                %s

                status, findings  the output of `arkeeper status` and `arkeeper doctor`
                versions          of the command, the platform, the chart and the members
                values            the chart's values, without its defaults
                events, objects   what Kubernetes says about the release
                top               the busiest clients and paths, as `arkeeper top` shows them
                members           each member's own state, metrics and threads
                logs              of the members; "previous" is the container before the last restart

                WHAT IT REVEALS
                Names and addresses of pods, nodes, clients, registries and the backup's target; names of users, Secrets
                and environment variables; plain names of znodes; paths of files; IDs of sessions, but not their passwords.
                A secret that is by itself a plain name, as in /app/hunter2, is shown.

                WHAT WAS LEFT OUT
                - The data of znodes, Secrets, Helm's record except its values, and the logs of other containers.
                - In logs: DEBUG and TRACE, the audit log, all but the first line of a message, and unknown lines.

                WHAT WAS REPLACED BY %s
                - In values and objects: every field that is not known to be harmless. These include annotations,
                  environment variables, arguments, `merge`, and the values of other charts.
                - In paths of znodes: the first name that is not plain, and all after it. A plain name has only words
                  and numbers, joined by . _ or -, and no word such as "password" or "token".
                - In events: the message, unless its reason is a known one.
                - In logs: dumps of requests and transactions, and long hexadecimal numbers.
                - In findings: the values of manual edits, and what Helm or a left-out line of a log quotes.
                - Everywhere: credentials in URLs, hashes in ACLs, private keys, tokens, the values of -D options, and
                  what follows "password=" and the like.
                - Everywhere, also as hex and Base64: masked values, variables and arguments, and the entries of these
                  Secrets: %s.
                  A Secret that is listed under NOT COLLECTED could not be searched for.
                """.formatted(
                        name,
                        at,
                        sentence,
                        missing(contents.missing()),
                        files(contents.entries()),
                        Masker.MASK,
                        secrets.isEmpty() ? "none" : String.join(", ", secrets));
    }

    private static String missing(List<Missing> missing) {
        return missing.isEmpty()
                ? "Nothing is missing."
                : missing.stream()
                        .map(part -> "- %s: %s".formatted(part.what(), part.why()))
                        .collect(Collectors.joining("\n"));
    }

    private static String files(List<Entry> entries) {
        TextTable table = new TextTable(List.of("FILE", "BYTES", "MASKED", "LINES LEFT OUT", "TRUNCATED"));
        entries.forEach(entry -> table.row(List.of(
                entry.name(),
                Integer.toString(entry.bytes()),
                Integer.toString(entry.masked()),
                Integer.toString(entry.linesLeftOut()),
                entry.truncated() ? "yes" : "no")));
        return table.toString().strip();
    }
}
