package io.arkeeper.systemtest.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.RecordFile;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.harness.ZnodeDump;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Volumes are put back from older copies, and only the record shows that they lack acknowledged writes. */
final class OldVolumesST {

    private static final String WRITTEN = "/written";

    @TempDir
    private Path root;

    private TestEnsemble ensemble;
    private String intact;
    private String lagging;
    private String copied;

    @BeforeEach
    void start() throws Exception {
        ensemble = TestEnsemble.started(
                new LocalShell(root).instanceDirectory("zk").root(), 3);
        ensemble.pods().publish(TestRelease.SUBNET);
        intact = ensemble.leader();
        List<String> followers =
                ensemble.names().stream().filter(pod -> !pod.equals(intact)).toList();
        lagging = followers.getFirst();
        copied = followers.getLast();
        Children.create(ensemble.clients(), "/copied", 5);
        for (String pod : followers) {
            assertThat(Children.at(ensemble.clientsOf(pod), "/copied")).isEqualTo(5);
        }
    }

    @AfterEach
    void stop() {
        ensemble.close();
    }

    @Test
    void twoStaleMembersWaitForTheIntactOne() throws Exception {
        copyOneVolumeAndStopTheLaggingMember();
        ZnodeDump written = writeAndRecord();

        startTheStaleMembers();
        ensemble.pods().start(intact);

        ensemble.assertAllServe(written);
    }

    /** Neither stale volume knows the epoch of the writes, so a leader of these two would use it again. */
    @Test
    @Tag("long")
    void twoStaleMembersThatMissedAnElectionWaitForTheIntactOne() throws Exception {
        copyOneVolumeAndStopTheLaggingMember();
        ensemble.stop(intact);
        ensemble.pods().start(intact);
        ensemble.awaitStart(List.of(intact, copied));
        ZnodeDump written = writeAndRecord();

        startTheStaleMembers();
        ensemble.pods().start(intact);

        ensemble.assertAllServe(written);
    }

    /** A member takes such a configuration from a peer if the leader of that later term could not write the record. */
    @Test
    @Tag("long")
    void aConfigurationOfALaterTermThanTheRecordsDoesNotEndTheWait() throws Exception {
        copyOneVolumeAndStopTheLaggingMember();
        ZnodeDump written = writeAndRecord();
        EnsembleConfig later =
                ensemble.ask(intact).flatMap(MemberReport::config).orElseThrow().atVersion(Zxid.endOf(epoch()) + 2);
        ensemble.stopAll();
        ensemble.putBackVolume(copied);
        List<String> stale = List.of(lagging, copied);
        for (String pod : stale) {
            Files.writeString(
                    ensemble.pods().data(pod).resolve("conf/zoo.cfg.dynamic." + later.versionText()), later.text());
            ensemble.pods().start(pod);
        }

        ensemble.assertNoneServes(stale);

        ensemble.pods().start(intact);
        ensemble.assertAllServe(written);
    }

    @Test
    @Tag("long")
    void recoverEndsTheWaitOnlyIfTheLossIsAccepted() throws Exception {
        ZnodeDump old = ZnodeDump.of(ensemble.clientsOf(intact));
        copyOneVolumeAndStopTheLaggingMember();
        ensemble.stop(intact);
        ensemble.pods().start(intact);
        ensemble.awaitStart(List.of(intact, copied));
        writeAndRecord();
        long recorded = ensemble.awaitRecordOfTerm().epoch();
        startTheStaleMembers();
        LocalShell shell = new LocalShell(root);
        String recover = "arkeeper recover zk --timeout 60 --lost " + intact;

        assertThat(shell.run(ExitCode.BAD_INPUT, recover)).contains("--accept-loss");
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<String> command = executor.submit(() -> shell.run(recover + " --accept-loss"));
            assertThat(epoch()).isGreaterThan(recorded);
            ensemble.wipe(intact);
            ensemble.pods().start(intact); // the command waits for all members
            assertThat(command.get()).contains("all members serve again");
        }

        ensemble.assertAllServe(old);
    }

    @Test
    void threeOldVolumesGoOnInANewEpochAndReportTheLoss() throws Exception {
        ZnodeDump old = ZnodeDump.of(ensemble.clientsOf(intact));
        RecordFile.Content recorded = loseWritesFromAllVolumes();

        ensemble.pods().start();

        ensemble.assertAllServe(old);
        assertThat(epoch()).isGreaterThan(recorded.epoch());
        assertLossIsReported(recorded);
    }

    /** The members then elect as ZooKeeper does, in an epoch that the lost history has used. */
    @Test
    @Tag("long")
    void theLossIsReportedAlthoughTheRecordWasUnreadableAtTheStart() throws Exception {
        RecordFile.Content recorded = loseWritesFromAllVolumes();
        Path record = ensemble.recordFile().path();
        Path aside = Files.move(record, root.resolve("record"));
        Files.createSymbolicLink(record, root); // a folder cannot be read as a file
        ensemble.pods().start();
        ensemble.awaitVoters(3);
        assertThat(epoch()).isLessThanOrEqualTo(recorded.epoch());

        Files.move(aside, record, StandardCopyOption.ATOMIC_MOVE);

        assertLossIsReported(recorded);
    }

    /** Leaves all members stopped. */
    private RecordFile.Content loseWritesFromAllVolumes() throws Exception {
        ensemble.stopAll();
        for (String pod : ensemble.names()) {
            ensemble.copyVolume(pod);
        }
        ensemble.pods().start();
        ensemble.awaitVoters(3);
        ensemble.loseLeader();
        writeAndRecord();
        RecordFile.Content recorded = ensemble.awaitRecordOfTerm();
        ensemble.stopAll();
        for (String pod : ensemble.names()) {
            ensemble.putBackVolume(pod);
        }
        return recorded;
    }

    private void assertLossIsReported(RecordFile.Content recorded) throws Exception {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(ensemble.names())
                        .anySatisfy(pod -> assertThat(ensemble.ask(pod).flatMap(MemberReport::lostWrites))
                                .hasValueSatisfying(
                                        loss -> assertThat(loss.upTo()).isGreaterThanOrEqualTo(recorded.zxid()))));
        await().atMost(TestEnsemble.DEADLINE)
                .until(() -> ensemble.names().stream().anyMatch(ensemble::hasReportedLostWrites));
        assertThat(new LocalShell(root).run("arkeeper doctor zk || true")).contains("gone back in time");
    }

    private void copyOneVolumeAndStopTheLaggingMember() throws Exception {
        ensemble.stop(copied);
        ensemble.copyVolume(copied);
        ensemble.pods().start(copied);
        ensemble.awaitVoters(3);
        ensemble.stop(lagging);
    }

    private ZnodeDump writeAndRecord() throws Exception {
        String leader = ensemble.clientsOf(ensemble.leader());
        Children.create(leader, WRITTEN, 100);
        ensemble.awaitRecord(Children.lastZxid(leader, WRITTEN));
        return ZnodeDump.of(leader);
    }

    private void startTheStaleMembers() throws Exception {
        ensemble.stopAll();
        ensemble.putBackVolume(copied);
        List<String> stale = List.of(lagging, copied);
        stale.forEach(ensemble.pods()::start);
        ensemble.assertNoneServes(stale);
        for (String pod : stale) {
            assertThat(ensemble.awaitReason(pod, "record")).contains(intact);
            assertThat(ensemble.ask(pod).flatMap(MemberReport::cause)).contains(Cause.BEHIND_RECORD);
        }
    }

    private long epoch() {
        return ensemble.member(ensemble.leader()).requiredNumber("epoch");
    }
}
