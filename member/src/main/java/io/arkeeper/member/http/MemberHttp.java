package io.arkeeper.member.http;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.ControlPortHint;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.recovery.CopyList;
import io.arkeeper.core.recovery.RecoveryOrder;
import io.arkeeper.core.recovery.RepairRoom;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.DatabaseFacts;
import io.arkeeper.core.report.EarlierLogins;
import io.arkeeper.core.report.EnsembleReport;
import io.arkeeper.core.report.LoadReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.config.BindAddresses;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.log.LogLevel;
import io.arkeeper.member.log.Logging;
import io.arkeeper.member.metrics.Counts;
import io.arkeeper.member.metrics.Metrics;
import io.arkeeper.member.peers.MemberAddress;
import io.arkeeper.member.record.RecordReader;
import io.arkeeper.member.repair.Repair;
import io.arkeeper.member.repair.RestoreRequests;
import io.arkeeper.member.running.MemberParts;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.server.admin.RefusedRequest;
import io.arkeeper.member.server.admin.TrialWrite;
import io.arkeeper.member.server.limits.BlockedAddresses;
import io.arkeeper.member.status.Health;
import io.arkeeper.member.superuser.SuperuserSessions;
import io.arkeeper.member.superuser.SuperuserSessions.Given;
import io.arkeeper.member.tls.MemberTls;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The member's HTTP servers.
 *
 * <p>On {@code httpPort}, readable on the pod network:
 *
 * <table>
 *   <caption>Paths</caption>
 *   <tr><td>GET /livez /readyz /startupz</td><td>200 or 503, the reason in one sentence</td></tr>
 *   <tr><td>GET /readyz?wait=900ms</td><td>the same once it is ready, at the latest after that time</td></tr>
 *   <tr><td>GET /metrics</td><td>Prometheus text</td></tr>
 *   <tr><td>GET /commands/…</td><td>JSON, see {@link CommandRoutes}</td></tr>
 *   <tr><td>GET /api/v1/address</td><td>JSON, see {@link AddressRoute}</td></tr>
 *   <tr><td>GET /api/v1/member</td><td>JSON</td></tr>
 *   <tr><td>GET /api/v1/ensemble</td><td>JSON, complete at the leader: the members, what the leader does about the
 *   membership ({@code step}), and the last change it made since it leads ({@code lastChange})</td></tr>
 * </table>
 *
 * <p>The last two answer 426 there once all members use TLS. On {@code httpsPort}, which a member with certificates
 * has, they answer clients with a member's certificate.
 *
 * <p>On {@code controlPort}, on loopback only, and guarded by {@link ControlAccess}:
 *
 * <table>
 *   <caption>Paths</caption>
 *   <tr><td>GET /api/v1/member /api/v1/ensemble</td><td>the same</td></tr>
 *   <tr><td>GET /threads</td><td>a thread dump; the image has no jstack</td></tr>
 *   <tr><td>GET, PUT /log-level</td><td>ERROR, WARN, INFO or DEBUG, until the next start</td></tr>
 *   <tr><td>POST /write</td><td>200 once a write that leaves nothing behind was acknowledged, otherwise 503</td></tr>
 *   <tr><td>POST /superuser</td><td>200 and a ticket that makes a session the superuser's, once, within a few seconds;
 *   the body is the session's id and the user's name</td></tr>
 *   <tr><td>POST /stop</td><td>202, then a clean stop</td></tr>
 *   <tr><td>GET /disk</td><td>JSON: the state of its database, read from beginning to end</td></tr>
 *   <tr><td>POST /resync</td><td>202 and a restart that moves the data aside and has the leader send a full copy; 409
 *   where data could be lost. The body is empty, or the pod from which the ensemble is formed again</td></tr>
 *   <tr><td>POST /recover</td><td>202 and a restart as the only voter, after its data was copied; 409 where any member
 *   serves or the volume is not as the body says</td></tr>
 *   <tr><td>POST /fence</td><td>202 once it refuses a pod that is being replaced, 409 if that member serves; the body
 *   is the pod and its addresses</td></tr>
 *   <tr><td>POST /adopt/…</td><td>see {@link AdoptionRoutes}</td></tr>
 *   <tr><td>POST /data/…</td><td>see {@link DataRoutes}</td></tr>
 *   <tr><td>GET /load</td><td>JSON: {@link LoadReport}; 503 before the database is loaded</td></tr>
 *   <tr><td>GET /applications</td><td>JSON: {@link ApplicationsReport}; 503 unless it serves</td></tr>
 *   <tr><td>GET /applications/acls</td><td>JSON: {@link EarlierLogins}; 503 unless it serves</td></tr>
 *   <tr><td>GET /activity…</td><td>see {@link ActivityRoutes}</td></tr>
 * </table>
 */
public final class MemberHttp implements AutoCloseable {

    private final Routes open;
    private final Optional<Routes> secure;
    private final Routes control;
    private final RestoreRequests restores;
    private final DataRoutes data;
    private final Counts refused;
    private final Counts unread;

    /**
     * @param exit asks for a clean stop and returns at once
     * @param startedAt when the process started
     */
    public MemberHttp(MemberParts member, Runnable exit, Instant startedAt) {
        Runnable stop = () -> Routes.afterAnswer(exit); // the process can end faster than an answer is sent
        member.healing().restartBy(exit);
        Metrics metrics = member.metrics();
        MemberSettings settings = member.settings();
        BindAddresses ports = new BindAddresses(settings);
        Health health = new Health(member::status, System::nanoTime);
        ReadyAnswer ready = new ReadyAnswer(
                health::ready,
                longest -> member.context()
                        .status()
                        .await(
                                status -> !status.state().mayServe()
                                        || health.ready().yes(),
                                longest));
        MemberReporter report = new MemberReporter(member, health, startedAt, InstantSource.system());
        refused = metrics.counts("arkeeper_http_refused_total", "Requests that were refused", "port", "status");
        unread = metrics.counts("arkeeper_http_unread_total", "Connections without a readable request", "port");
        Counts blocked = metrics.counts(
                "arkeeper_http_barred_connections_total", "Connections to httpsPort from blocked addresses");
        open = new Routes(
                        "httpPort",
                        ports.open(settings.topology().ports().http()),
                        Optional.empty(),
                        refusals("httpPort"),
                        unread("httpPort"))
                .onProbe("GET", "/livez", (_, _) -> HttpAnswer.of(health.live()))
                .onProbe("GET", "/readyz", (query, body) -> ready.to(query))
                .onQuery("GET", MemberAddress.PATH, new AddressRoute(settings.identity(), member.locator()))
                .onProbe("GET", "/startupz", (_, _) -> HttpAnswer.of(health.started()))
                .on("GET", "/metrics", body -> new HttpAnswer(200, Metrics.CONTENT_TYPE, metrics.page()));
        new CommandRoutes(settings, () -> member.server().flatMap(EmbeddedServer::adminReports)).addTo(open);
        EnsembleReporter ensemble = new EnsembleReporter(member);
        Routes.Handler self = body -> HttpAnswer.json(report.json());
        Routes.Handler all = body -> HttpAnswer.json(ensemble.json());
        open.on("GET", MemberReport.PATH, inPlaintext(member, self))
                .on("GET", EnsembleReport.PATH, inPlaintext(member, all));
        secure = member.tls()
                .map(tls -> new Routes(
                                "httpsPort",
                                ports.open(tls.port()),
                                Optional.of(new Routes.Encryption(
                                        tls.store().members(),
                                        BlockedAddresses.of(
                                                settings.zooCfg().limits().malformedPerSecond()),
                                        () -> blocked.add(1))),
                                refusals("httpsPort"),
                                unread("httpsPort"))
                        .on("GET", MemberReport.PATH, self)
                        .on("GET", EnsembleReport.PATH, all));
        control = new Routes(
                        "controlPort",
                        ports.loopback(settings.topology().ports().control()),
                        Optional.empty(),
                        refusals("controlPort"),
                        unread("controlPort"))
                .on("GET", "/threads", body -> HttpAnswer.text(200, threads()))
                .on(
                        "GET",
                        "/log-level",
                        body -> HttpAnswer.text(200, Logging.level().name()))
                .on("PUT", "/log-level", MemberHttp::setLogLevel)
                .on("POST", "/stop", body -> ordered(Verdict.yes("stopping"), stop));
        control.on("POST", "/write", body -> written(new TrialWrite(ports.clients(), member.random())))
                .on("POST", "/superuser", body -> ticket(member.superusers(), body));
        control.on("GET", MemberReport.PATH, self).on("GET", EnsembleReport.PATH, all);
        restores = new RestoreRequests(member.context(), member.disk(), stop);
        new BackupRoutes(member, restores).addTo(control);
        AdoptionRoutes.addTo(control, member);
        data = new DataRoutes(member);
        data.addTo(control);
        control.guardBy(new ControlAccess(settings.controlToken(), member.random(), Logging.superuser()));
        new ActivityRoutes(() -> member.server().map(EmbeddedServer::activity)).addTo(control);
        control.on(
                        "GET",
                        LoadReport.PATH,
                        _ -> json(member.server().flatMap(EmbeddedServer::load), "its database is not loaded"))
                .on(
                        "GET",
                        ApplicationsReport.PATH,
                        _ -> json(member.server().flatMap(EmbeddedServer::applications), "it does not serve"))
                .on(
                        "GET",
                        EarlierLogins.PATH,
                        _ -> json(member.server().flatMap(EmbeddedServer::earlierLogins), "it does not serve"));
        control.on("POST", "/fence", body -> ordered(member.fence().add(body), () -> {}));
        Repair repair = new Repair(
                member.context(),
                member.disk(),
                member.adoption()::current,
                member.applyFailures()::last,
                new RecordReader(member.records()));
        control.on("GET", DatabaseFacts.PATH, body -> HttpAnswer.json(JSON.std.asString(repair.disk())))
                .on("GET", CopyList.PATH, body -> HttpAnswer.json(JSON.std.asString(repair.copies())))
                .onQuery(
                        "GET",
                        RepairRoom.PATH,
                        (query, _) -> json(
                                repair.room(query.equals(RepairRoom.OF_CHOSEN)), "it has not checked its volume yet"))
                .on("POST", "/resync", body -> ordered(repair.resync(body), stop))
                .on("POST", RecoveryOrder.PATH, body -> ordered(repair.recover(body), stop));
    }

    /** The count of each status that an answer can have here begins at 0. */
    private IntConsumer refusals(String port) {
        List.of("400", "403", "404", "405", "409", "410", "413", "415", "426", "429")
                .forEach(status -> refused.add(0, port, status));
        return status -> refused.add(1, port, Integer.toString(status));
    }

    private Runnable unread(String port) {
        unread.add(0, port);
        return () -> unread.add(1, port);
    }

    private static HttpAnswer json(Optional<? extends JsonObject> report, String whyAbsent) throws IOException {
        return report.isPresent()
                ? HttpAnswer.json(JSON.std.asString(report.get().toMap()))
                : HttpAnswer.text(503, whyAbsent);
    }

    private static HttpAnswer written(TrialWrite write) {
        try {
            return HttpAnswer.text(200, "wrote " + write.perform());
        } catch (RefusedRequest e) {
            return HttpAnswer.text(503, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return HttpAnswer.text(503, "interrupted");
        }
    }

    private static HttpAnswer ticket(SuperuserSessions superusers, String body) {
        return switch (superusers.ticket(body)) {
            case Given.Ticket(String text) -> HttpAnswer.text(200, text);
            case Given.NotUnderstood(String sentence) -> HttpAnswer.text(400, sentence);
            case Given.TooMany(String sentence) -> HttpAnswer.text(429, sentence);
        };
    }

    private static HttpAnswer ordered(Verdict verdict, Runnable restart) {
        if (verdict.yes()) {
            restart.run();
        }
        return HttpAnswer.text(verdict.yes() ? 202 : 409, verdict.reason());
    }

    public void start() {
        open.start();
        secure.ifPresent(Routes::start);
        control.start();
        restores.watch();
        data.start();
    }

    /** Once all members use TLS, requests in plaintext get no answer on the pod network. */
    private static Routes.Handler inPlaintext(MemberParts member, Routes.Handler handler) {
        HttpAnswer refusal = HttpAnswer.text(
                426,
                ControlPortHint.sentence(member.settings().topology().ports().control()));
        return body -> member.tls().filter(MemberTls::requiresTls).isPresent() ? refusal : handler.answer(body);
    }

    private static String threads() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(true, true))
                .map(ThreadInfo::toString)
                .collect(Collectors.joining());
    }

    private static HttpAnswer setLogLevel(String wanted) {
        return Arrays.stream(LogLevel.values())
                .filter(level -> level.name().equals(wanted.toUpperCase(Locale.ROOT)))
                .findFirst()
                .map(level -> {
                    Logging.level(level);
                    return HttpAnswer.text(200, level.name());
                })
                .orElseGet(() -> HttpAnswer.text(
                        400,
                        "log level is '%s', expected one of %s; send it as the body"
                                .formatted(wanted, Arrays.toString(LogLevel.values()))));
    }

    @Override
    public void close() {
        open.close();
        secure.ifPresent(Routes::close);
        control.close();
        restores.close();
        data.close();
    }
}
