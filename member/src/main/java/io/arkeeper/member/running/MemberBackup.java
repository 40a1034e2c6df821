package io.arkeeper.member.running;

import io.arkeeper.core.ZooCfg;
import io.arkeeper.core.identity.BackupOwner;
import io.arkeeper.member.backup.Archiver;
import io.arkeeper.member.backup.PostponedPurge;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.disk.MemberDisk;
import io.arkeeper.member.metrics.BackupMetrics;
import io.arkeeper.member.metrics.Metrics;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.server.files.LogTail;
import io.arkeeper.member.status.CurrentStatus;
import java.time.Duration;

/** The backup of a member with a {@code backup.target}, for as long as its server runs. */
public final class MemberBackup implements AutoCloseable {

    private static final Duration LOOK_FOR_PURGE = Duration.ofSeconds(10);

    private final Archiver archiver;
    private final Loop purging;

    public MemberBackup(
            MemberSettings settings, MemberDisk disk, EmbeddedServer server, CurrentStatus status, Metrics metrics) {
        LogTail log = new LogTail(disk.paths().snapshots(), disk.paths().logs());
        ZooCfg zooCfg = settings.zooCfg();
        PostponedPurge purge = new PostponedPurge(log, zooCfg.snapRetain(), Duration.ofHours(zooCfg.purgeHours()));
        // A leader archives only with an identity. A follower without one may have a leader of version 0.1.0.
        archiver = new Archiver(
                settings.backup(),
                () -> server.term().filter(_ -> status.get().ensemble().isPresent()),
                () -> status.get().ensemble().orElse(BackupOwner.UNNAMED),
                log);
        purging = new Loop(
                "purge",
                LOOK_FOR_PURGE,
                () -> purge.runIfDue(archiver.archivedZxid(), disk.space().ofEach()));
        new BackupMetrics(metrics, archiver::state).register();
        server.leavePurgeToCaller();
        server.recordClients();
        archiver.start();
        if (zooCfg.purgeHours() > 0) {
            purging.start();
        }
    }

    public Archiver archiver() {
        return archiver;
    }

    @Override
    public void close() {
        purging.close();
        archiver.close();
    }
}
