package io.arkeeper.member.http;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.application.Application;
import io.arkeeper.core.backup.RestoreOrder;
import io.arkeeper.core.chroot.Chroot;
import io.arkeeper.core.report.PresentData;
import io.arkeeper.member.auth.AcceptedClients;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.config.ChrootsFile;
import io.arkeeper.member.repair.RestoreRequests;
import io.arkeeper.member.running.MemberParts;
import io.arkeeper.member.server.EmbeddedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Backup and restore on {@code controlPort}.
 *
 * <table>
 *   <caption>Paths</caption>
 *   <tr><td>POST /backup</td><td>202 and the member's time. The leader archives what is committed; with the body
 *   {@code snapshot} also a snapshot, with {@code end} also that nothing has followed</td></tr>
 *   <tr><td>POST /backup/program</td><td>JSON for the program that reads backups; a scheduled verification makes room for it</td></tr>
 *   <tr><td>POST /restore</td><td>202 or 409 for an order; an empty body deletes a replayed backup</td></tr>
 * </table>
 */
record BackupRoutes(MemberParts member, RestoreRequests restores) {

    void addTo(Routes control) {
        control.on("POST", "/backup", this::backUp)
                .on("POST", "/backup/program", this::program)
                .on("POST", RestoreOrder.PATH, this::restore);
    }

    private HttpAnswer backUp(String body) {
        Optional<Archiver> archiver =
                member.archiver().filter(running -> running.state().isPresent());
        if (archiver.isEmpty()) {
            return HttpAnswer.text(409, "it does not lead, or backup.target is not set");
        }
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        switch (body) {
            case "snapshot" -> archiver.get().requestSnapshot();
            case "end" -> archiver.get().markEnd();
            default -> archiver.get().refresh();
        }
        return HttpAnswer.text(202, now.toString());
    }

    private HttpAnswer program(String unused) throws IOException {
        member.archiver().ifPresent(Archiver::cancelVerification);
        List<String> predecessors =
                member.server().map(EmbeddedServer::predecessors).orElse(List.of());
        AcceptedClients accepted = AcceptedClients.of(
                member.auth(),
                member.settings().tls(),
                member.tls().map(tls -> tls.store().material()));
        return HttpAnswer.json(JSON.std.asString(restores.programContext(predecessors)
                .put("txnLog", member.settings().txnLog().map(Path::toString))
                .put(AcceptedClients.FIELD, accepted.toMap())
                .put("aclSchemes", EmbeddedServer.aclSchemes())
                .put("enforcesQuotas", Boolean.getBoolean("zookeeper.enforceQuota"))
                .put("ownZnodes", PresentData.BUILT_IN_ZNODES + declaredZnodes())
                .toMap()));
    }

    /** The znodes that the leader creates for the values {@code chroots} and {@code applications}, with their parents. */
    private long declaredZnodes() {
        List<Application> applications =
                member.auth().logins().applications().current().applications();
        Stream<String> paths = Stream.concat(
                chroots().stream().map(Chroot::path), applications.stream().flatMap(Application::prepared));
        long record = applications.isEmpty() ? 0 : 1;
        return record
                + paths.flatMap(each -> Stream.iterate(
                                each, path -> path.length() > 1, path -> path.substring(0, path.lastIndexOf('/'))))
                        .distinct()
                        .count();
    }

    private List<Chroot> chroots() {
        try {
            return new ChrootsFile(member.settings().config()).read();
        } catch (InvalidSetting e) {
            return List.of(); // the leader creates none of them
        }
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
