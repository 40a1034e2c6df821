package io.arkeeper.systemtest.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.RecordFile;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The record never makes a majority of intact volumes wait for a member that is down. */
final class IntactVolumesST {

    private static final String WRITTEN = "/written";
    private static final long LATER_EPOCH = 50;

    @TempDir
    private Path root;

    /** No client writes in the later terms, so the record's epoch is above that of each transaction. */
    @Test
    @Tag("long")
    void twoMembersServeAfterTheLossOfAnIdleLeader_andAfterTheirRestart() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            Children.create(ensemble.clients(), WRITTEN, 10);
            ensemble.loseLeader();
            ensemble.awaitRecordOfTerm();
            String idle = ensemble.leader();

            ensemble.pods().kill(idle, false);
            ensemble.leaderOtherThan(idle);
            ensemble.awaitRecordOfTerm();
            ensemble.stopAll();

            assertServeWithout(ensemble, idle);
        }
    }

    /** A leader that is elected again after an idle term has only that term's starting number. */
    @Test
    @Tag("long")
    void idleTermsKeepTheRecordedTransaction_andTwoMembersReachIt() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            Children.create(ensemble.clients(), WRITTEN, 10);
            long written = Children.lastZxid(ensemble.clients(), WRITTEN);
            ensemble.awaitRecord(written);

            for (int term = 0; term < 3; term++) {
                String leader = ensemble.leader();
                ensemble.names().stream().filter(pod -> !pod.equals(leader)).forEach(ensemble::stop);
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> ensemble.leaderNow().isEmpty());
                ensemble.pods().start();
                ensemble.awaitVoters(3);
                assertThat(ensemble.awaitRecordOfTerm().zxid()).isGreaterThanOrEqualTo(written);
            }

            String last = ensemble.leader();
            ensemble.stopAll();
            assertServeWithout(ensemble, last);
        }
    }

    @Test
    @Tag("long")
    void oneMemberThatHasReachedTheRecordIsEnough() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            String leader = ensemble.leader();
            ensemble.stop(ensemble.anyFollower());
            Children.create(ensemble.clientsOf(leader), WRITTEN, 10);
            ensemble.awaitRecord(Children.lastZxid(ensemble.clientsOf(leader), WRITTEN));
            ensemble.stopAll();

            assertServeWithout(ensemble, leader);
        }
    }

    /** The others could not send it their votes while it was down, and those votes are behind the record. */
    @Test
    void aFormerLeaderThatJoinsTheNextTermReportsNoLoss() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            Children.create(ensemble.clients(), WRITTEN, 10);
            String former = ensemble.leader();
            ensemble.pods().kill(former, false);
            String next = ensemble.leaderOtherThan(former);
            Children.create(ensemble.clientsOf(next), "/later", 10);
            ensemble.awaitRecord(Children.lastZxid(ensemble.clientsOf(next), "/later"));

            ensemble.pods().start(former);
            ensemble.awaitStart(List.of(former));

            assertThat(ensemble.names()).noneMatch(ensemble::hasReportedLostWrites);
        }
    }

    @Test
    @Tag("long")
    void anUnreadableEmptiedOrForeignRecordIsIgnoredAndOverwritten() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            Children.create(ensemble.clients(), WRITTEN, 10);
            MemberReport leader = ensemble.ask(ensemble.leader()).orElseThrow();

            for (String text : List.of("{\"ensemble\": not JSON", "", "{}")) {
                ensemble.stopAll();
                Files.writeString(ensemble.recordFile().path(), text);
                assertServeWithout(ensemble, leader.name());
                ensemble.awaitRecordOfTerm();
            }

            ensemble.stopAll();
            ensemble.recordFile().write(farAhead("0123456789abcdef"), leader);
            assertServeWithout(ensemble, leader.name());
            assertThat(ensemble.awaitRecordOfTerm().epoch()).isLessThan(LATER_EPOCH);
        }
    }

    /** With this setting, a power cut leaves intact volumes behind the record. */
    @Test
    @Tag("long")
    void theRecordIsIgnoredWithoutForceSync() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, "extraConfig: {forceSync: 'no'}")) {
            Children.create(ensemble.clients(), WRITTEN, 10);
            MemberReport leader = ensemble.ask(ensemble.leader()).orElseThrow();
            ensemble.stopAll();

            ensemble.recordFile().write(farAhead(leader.ensemble().orElseThrow()), leader);

            assertServeWithout(ensemble, leader.name());
        }
    }

    private static RecordFile.Content farAhead(String ensemble) {
        return new RecordFile.Content(ensemble, LATER_EPOCH, Zxid.endOf(LATER_EPOCH - 1) + 100);
    }

    private static void assertServeWithout(TestEnsemble ensemble, String down) throws Exception {
        List<String> two =
                ensemble.names().stream().filter(pod -> !pod.equals(down)).toList();
        two.forEach(ensemble.pods()::start);
        ensemble.awaitStart(two);
        for (String pod : two) {
            assertThat(Children.at(ensemble.clientsOf(pod), WRITTEN)).isEqualTo(10);
        }
    }
}
