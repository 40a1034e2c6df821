package io.arkeeper.cli.ensemble.doctor;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.core.json.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A problem of an ensemble.
 *
 * @param pod empty if it is not about one pod
 * @param sentence what is wrong
 * @param advice what to do
 * @param quotedLog lines of a container's log with which the advice ends; not a field of the JSON
 */
public record Finding(
        FindingCode code,
        Severity severity,
        Optional<String> pod,
        String sentence,
        String advice,
        Optional<String> quotedLog)
        implements JsonObject {

    public Finding(FindingCode code, Severity severity, Optional<String> pod, String sentence, String advice) {
        this(code, severity, pod, sentence, advice, Optional.empty());
    }

    public Finding quoting(Optional<String> log) {
        return new Finding(code, severity, pod, sentence, advice, log);
    }

    /** The same finding with another text in place of the quoted log. */
    public Finding withLogReplacedBy(String text) {
        return quotedLog
                .map(log -> advice.substring(0, advice.length() - log.length()) + text)
                .map(replaced -> new Finding(code, severity, pod, sentence, replaced))
                .orElse(this);
    }

    @Override
    public Map<String, Object> toMap() {
        Map<String, Object> fields = new LinkedHashMap<>(JsonObject.super.toMap());
        fields.remove("quotedLog");
        return fields;
    }

    /** A member that does not serve is a cause of a lost quorum, and as urgent. */
    public Finding asCauseIn(EnsembleHealth health) {
        return health.hasQuorum() ? this : asCritical();
    }

    public Finding asCritical() {
        return new Finding(code, Severity.CRITICAL, pod, sentence, advice, quotedLog);
    }

    /** The most urgent first, and otherwise in the given order. */
    public static List<Finding> sorted(Stream<Finding> findings) {
        return findings.sorted(Comparator.comparing(Finding::severity)).toList();
    }
}
