package io.arkeeper.systemtest.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.local.release.ReleaseReader;
import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.testing.SessionSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader's own transactions do not take the place of others that wait for a slow disk with them. */
final class OwnTransactionsST {

    /** An election syncs each epoch's file and its folder in turn, and all of that must fit into the longest hold. */
    private static final Duration FSYNC = Duration.ofMillis(250);

    @TempDir
    private Path root;

    @AutoClose
    private TestEnsemble ensemble;

    private SlowFsync disks;

    @BeforeEach
    void startWithABackup() throws IOException {
        disks = SlowFsync.compiledIn(root);
        String backup = "backup: {target: 'file://%s', existingClaim: %s}"
                .formatted(root.resolve("backup"), ReleaseReader.THIS_MACHINE);
        ensemble = TestEnsemble.started(
                root, TestRelease.WITH_DEFAULT_TICKS.with(disks.values()).with(backup));
        ensemble.pods().automaticRestarts(false);
    }

    /** The term begins with an empty transaction, and the record of the writing client follows at once. */
    @Test
    void aWriteThatWasHeldThroughAnElection_isApplied() throws Exception {
        String leader = ensemble.leader();
        try (SessionSocket client = new SessionSocket(ensemble.clientsOf(ensemble.anyFollower()))) {
            HeldConnectionsST.awaitHolding(ensemble, ensemble.names());
            slowAllDisks();
            ensemble.pods().pause(leader);
            client.create(1, "/written");
            ensemble.pods().kill(leader);

            assertThat(client.read()).isEqualTo("1 OK");
        }
        disks.restore();
        ensemble.pods().start(leader);
        assertAllHaveTheWrite();
    }

    /** A client's numbers can overflow into the range that names the destination of a move. */
    @Test
    void aWriteAtTheLeaderWithTheNumberOfItsSessionsMove_isApplied() throws Exception {
        String leader = ensemble.leader();
        int xid = Integer.MIN_VALUE + ensemble.names().indexOf(leader) + 1;
        try (SessionSocket former = new SessionSocket(ensemble.clientsOf(ensemble.anyFollower()))) {
            former.create(1, "/recorded");
            assertThat(former.read()).isEqualTo("1 OK");
            slowAllDisks();
            try (SessionSocket moved = former.moveTo(ensemble.clientsOf(leader))) {
                moved.create(xid, "/written");

                assertThat(moved.read()).isEqualTo(xid + " OK");
            }
        }
        disks.restore();
        assertAllHaveTheWrite();
    }

    private void slowAllDisks() throws IOException {
        for (String pod : ensemble.names()) {
            disks.delay(pod, FSYNC);
        }
    }

    private void assertAllHaveTheWrite() throws IOException {
        ensemble.awaitReady();
        for (String pod : ensemble.names()) {
            try (SessionSocket reader = new SessionSocket(ensemble.clientsOf(pod))) {
                reader.exists(1, "/written");
                assertThat(reader.read()).as(pod).isEqualTo("1 OK");
            }
            assertThat(ensemble.log(pod)).as(pod).doesNotContain(LogSentence.OUT_OF_ORDER.text());
        }
    }
}
