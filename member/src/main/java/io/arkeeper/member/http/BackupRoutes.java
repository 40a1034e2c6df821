package io.arkeeper.member.http;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.Verdict;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.lifecycle.Member;
import io.arkeeper.member.lifecycle.RestoreRequests;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Backup and restore on {@code controlPort}.
 *
 * <table>
 *   <caption>Paths</caption>
 *   <tr><td>POST /backup</td><td>202 and the member's time. The leader archives what is committed; with the body
 *   {@code snapshot} also a snapshot</td></tr>
 *   <tr><td>POST /backup/program</td><td>JSON for the program that reads backups; a scheduled verification makes room for it</td></tr>
 *   <tr><td>POST /restore</td><td>202 or 409 for an order; an empty body deletes a replayed backup</td></tr>
 * </table>
 */
record BackupRoutes(Member member, RestoreRequests restores) {

    void addTo(Routes control) {
        control.on("POST", "/backup", this::backUp)
                .on("POST", "/backup/program", this::program)
                .on("POST", "/restore", this::restore);
    }

    private HttpAnswer backUp(String body) {
        Optional<Archiver> archiver =
                member.archiver().filter(running -> running.state().isPresent());
        if (archiver.isEmpty()) {
            return HttpAnswer.text(409, "it does not lead, or backup.target is not set");
        }
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        archiver.ifPresent(body.equals("snapshot") ? Archiver::requestSnapshot : Archiver::refresh);
        return HttpAnswer.text(202, now.toString());
    }

    private HttpAnswer program(String unused) throws IOException {
        member.archiver().ifPresent(Archiver::cancelVerification);
        return HttpAnswer.json(JSON.std.asString(restores.programContext()));
    }

    private HttpAnswer restore(String body) throws IOException {
        if (body.isEmpty()) {
            restores.discard();
            return HttpAnswer.text(200, "no restore is prepared");
        }
        Verdict verdict = restores.order(body);
        return HttpAnswer.text(verdict.yes() ? 202 : 409, verdict.reason());
    }
}
