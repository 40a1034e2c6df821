package io.arkeeper.member.testing;

import io.arkeeper.core.Failover;
import io.arkeeper.core.HeapShares;
import io.arkeeper.core.Limits;
import io.arkeeper.core.disk.DiskSpace;
import io.arkeeper.member.activity.Inbox;
import io.arkeeper.member.server.admission.ForeignEnsembles;
import io.arkeeper.member.server.admission.QuorumSecurity;
import io.arkeeper.member.server.applications.Confinement;
import io.arkeeper.member.server.applications.RefusalLog;
import io.arkeeper.member.server.credentials.Logins;
import io.arkeeper.member.server.election.VoteGuard;
import io.arkeeper.member.server.growth.GrowthByPath;
import io.arkeeper.member.server.growth.GrowthLimits;
import io.arkeeper.member.server.limits.OverloadLog;
import io.arkeeper.member.server.peer.PeerOptions;
import io.arkeeper.member.server.process.ProcessContext;
import io.arkeeper.member.server.store.LogReaders;
import io.arkeeper.member.server.store.VolumeKeeper;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.superuser.SuperuserSessions;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Options for a quorum peer without a member around it. */
public final class TestPeers {

    private TestPeers() {}

    public static GrowthLimits growth(long heap, long maxStoredBytes) {
        return new GrowthLimits(
                new HeapShares(heap, HeapShares.DEFAULT_TREE_PERCENT),
                () -> maxStoredBytes,
                new OverloadLog(InstantSource.system()),
                new GrowthByPath(),
                noConfinement());
    }

    public static PeerOptions options(ForeignEnsembles foreign) {
        return options(foreign, _ -> false);
    }

    public static PeerOptions options(ForeignEnsembles foreign, Predicate<InetAddress> fenced) {
        SuperuserSessions superusers = new SuperuserSessions("test", System::nanoTime, new SecureRandom(), _ -> {});
        Logins none = new Logins(Optional.empty(), Optional.empty(), Optional.empty(), new NoApplications());
        ProcessContext context = new ProcessContext(Optional.empty(), none, superusers, Limits.DEFAULT, fenced, false);
        return new PeerOptions(
                Optional.empty(),
                foreign,
                VoteGuard.NONE,
                QuorumSecurity.PLAINTEXT,
                Failover.DEFAULT,
                context,
                new GrowthLimits(
                        context.heap().shares(),
                        () -> Long.MAX_VALUE,
                        context.overloads(),
                        new GrowthByPath(),
                        context.confinement()),
                new VolumeKeeper(
                        new DatabaseFiles(Path.of("none"), Path.of("none")),
                        () -> List.of(new DiskSpace("none", 0, 0)),
                        () -> LogReaders.NONE,
                        new SecureRandom()),
                false,
                new Inbox(() -> {}),
                new NoServerFailures(),
                () -> false);
    }

    public static Confinement noConfinement() {
        return new Confinement(new NoApplications(), new RefusalLog(InstantSource.system()));
    }
}
