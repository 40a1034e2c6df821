package io.arkeeper.cli.ensemble.status;

import io.arkeeper.core.Cause;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.report.ApplyFailure;
import io.arkeeper.core.report.FieldWriter;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TlsReport;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * One member in the output of {@code status}.
 *
 * @param report empty if the member did not answer
 * @param tableReason the reason with what the JSON has in other fields, such as the last restart
 * @param podFields the JSON fields that depend on where the pod runs
 */
public record MemberRow(
        String name,
        Optional<MemberReport> report,
        boolean ready,
        Optional<Cause> cause,
        String reason,
        String tableReason,
        Map<String, Object> podFields) {

    Map<String, Object> asMap() {
        return new FieldWriter()
                .put("name", name)
                .putIfKnown("id", report.map(MemberReport::id))
                .put("ready", ready)
                .putIfKnown("role", report.map(MemberReport::role).map(ServerRole::label))
                .putIfKnown("epoch", report.flatMap(MemberReport::epoch))
                .putIfKnown("zxid", report.flatMap(MemberReport::zxid))
                .putIfKnown("configVersion", report.flatMap(MemberReport::configVersion))
                .putIfKnown("ensemble", report.flatMap(MemberReport::ensemble))
                .putIfKnown("connections", report.flatMap(MemberReport::connections))
                .putIfKnown(
                        "certificateExpires",
                        report.flatMap(MemberReport::tls)
                                .map(TlsReport::notAfter)
                                .map(Instant::toString))
                .putIfKnown(
                        "applyFailure",
                        report.flatMap(MemberReport::applyFailure).map(ApplyFailure::toMap))
                .putIfKnown("cause", cause.map(Cause::label))
                .put("reason", reason)
                .putAll(podFields)
                .toMap();
    }
}
