package io.arkeeper.member.http;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.report.AuthReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.TlsReport;
import io.arkeeper.core.report.VolumeReport;
import io.arkeeper.core.tls.TlsMaterial;
import io.arkeeper.member.adopt.MemberAdoption;
import io.arkeeper.member.auth.MemberAuth;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.config.Versions;
import io.arkeeper.member.disk.VolumeGauge;
import io.arkeeper.member.running.MemberParts;
import io.arkeeper.member.running.RunningMember;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.server.ServerView;
import io.arkeeper.member.status.Health;
import io.arkeeper.member.status.MemberStatus;
import io.arkeeper.member.tls.MemberTls;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Collects the member's {@link MemberReport}. */
final class MemberReporter {

    private final MemberParts member;
    private final Health health;
    private final Instant startedAt;
    private final InstantSource clock;

    MemberReporter(MemberParts member, Health health, Instant startedAt, InstantSource clock) {
        this.member = member;
        this.health = health;
        this.startedAt = startedAt;
        this.clock = clock;
    }

    String json() throws IOException {
        return JSON.std.asString(report(member.status()).toMap());
    }

    private MemberReport report(MemberStatus status) {
        MemberIdentity self = member.settings().identity();
        Verdict ready = health.ready(status);
        Optional<ServerView> server = status.server();
        Optional<String> ensemble = status.ensemble().map(EnsembleId::value);
        boolean proposes = status.content().equals(Optional.of(DiskContent.EMPTY));
        return new MemberReport(
                self.podName(),
                Optional.of(self),
                self.id().value(),
                Optional.of(Versions.arkeeper()),
                Optional.of(Versions.zooKeeper()),
                Optional.of(ProcessHandle.current().pid()),
                Optional.of(member.settings().topology().ports().control()),
                Optional.of(startedAt),
                Optional.of(clock.instant()),
                status.state().name(),
                ready.yes(),
                health.obstacle(status).map(Obstacle::cause),
                ready.reason(),
                server.map(ServerView::role).orElse(ServerRole.NONE),
                server.flatMap(ServerView::leader).map(MemberId::value),
                server.flatMap(view -> boxed(view.epoch())),
                server.flatMap(view -> hex(view.zxid())),
                server.flatMap(view -> hex(view.differsSince())),
                server.map(view -> (long) view.connections()),
                server.map(view -> (long) view.znodes()),
                Optional.of(member.context().topology().get().servers()),
                status.isLeaving(),
                proposes ? Optional.empty() : ensemble,
                proposes ? ensemble : Optional.empty(),
                status.config(),
                volume(status),
                member.server().flatMap(EmbeddedServer::size),
                member.archiver().flatMap(Archiver::state),
                member.tls().map(this::tls),
                auth(member.auth()),
                member.adoption().current().map(MemberAdoption::report),
                member.applyFailures().last(),
                member.running()
                        .get()
                        .map(running -> running.unreachable().addresses())
                        .orElse(List.of()),
                Optional.of(member.healing().report(member.server().flatMap(EmbeddedServer::database))),
                member.server().map(EmbeddedServer::replacedEnsembles).orElse(List.of()),
                member.running().get().flatMap(RunningMember::lostWrites));
    }

    private VolumeReport volume(MemberStatus status) {
        return new VolumeReport(
                status.content().map(DiskContent::name),
                member.settings().data().toString(),
                member.disk().get().flatMap(disk -> disk.gauge().read()).map(VolumeGauge.Reading::usage),
                status.alarm());
    }

    private TlsReport tls(MemberTls tls) {
        TlsMaterial material = tls.store().material();
        return new TlsReport(
                tls.state().wanted(),
                tls.state().required(),
                !tls.settings().closesPlaintext(),
                tls.settings().secureClientPort(),
                material.serial(),
                tls.store().firstToEnd().until(),
                material.authorities().size(),
                tls.store().warning(),
                member.clientCertificates(clock.instant()),
                tls.store().refusedClients().recent());
    }

    private static AuthReport auth(MemberAuth auth) {
        return new AuthReport(
                auth.settings().sasl(),
                auth.settings().required(),
                auth.settings().quorum().isPresent(),
                Optional.of(String.join("; and ", auth.warnings())).filter(warning -> !warning.isEmpty()));
    }

    private static Optional<Long> boxed(OptionalLong number) {
        return number.isPresent() ? Optional.of(number.getAsLong()) : Optional.empty();
    }

    private static Optional<String> hex(OptionalLong number) {
        return boxed(number).map(known -> "0x" + Long.toHexString(known));
    }
}
