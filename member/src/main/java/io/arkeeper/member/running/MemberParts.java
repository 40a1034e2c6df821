package io.arkeeper.member.running;

import io.arkeeper.core.report.ClientCertificate;
import io.arkeeper.member.auth.MemberAuth;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.healing.Healing;
import io.arkeeper.member.metrics.Metrics;
import io.arkeeper.member.peers.PeerLocator;
import io.arkeeper.member.record.RecordStore;
import io.arkeeper.member.repair.PodFence;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.start.AdoptionStart;
import io.arkeeper.member.status.MemberContext;
import io.arkeeper.member.status.MemberStatus;
import io.arkeeper.member.superuser.SuperuserSessions;
import io.arkeeper.member.tls.MemberTls;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The parts of a member that exist as long as its process, for {@link RunningMember} and the HTTP routes. Any thread may
 * use them. Each supplier is empty until the start has come that far.
 *
 * @param random creates ids of ensembles, and tokens
 * @param tls empty if the member has no certificates
 * @param records empty if the member keeps no record outside its volume
 * @param disk the volume, once it is locked
 * @param running stays present after the server has ended
 */
public record MemberParts(
        MemberContext context,
        Metrics metrics,
        RandomGenerator random,
        Optional<MemberTls> tls,
        MemberAuth auth,
        SuperuserSessions superusers,
        PeerLocator locator,
        PodFence fence,
        AdoptionStart adoption,
        ApplyFailures applyFailures,
        Healing healing,
        Optional<RecordStore> records,
        Supplier<Optional<MemberDisk>> disk,
        Supplier<Optional<RunningMember>> running) {

    public MemberSettings settings() {
        return context.settings();
    }

    public MemberStatus status() {
        return context.status().get();
    }

    /** Empty before the server is created. */
    public Optional<EmbeddedServer> server() {
        return running.get().map(RunningMember::server);
    }

    /** Empty without a {@code backup.target}, and before the server is created. */
    public Optional<Archiver> archiver() {
        return running.get().flatMap(RunningMember::archiver);
    }

    /** The most urgent certificates of the clients that are connected. */
    public List<ClientCertificate> clientCertificates(Instant now) {
        return server().map(server ->
                        server.clientCertificates(settings().identity().ensemble(), now))
                .orElse(List.of());
    }
}
