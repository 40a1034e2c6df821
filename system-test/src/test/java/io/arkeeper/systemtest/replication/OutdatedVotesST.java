package io.arkeeper.systemtest.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.Cause;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.ZnodeDump;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper repeats its last vote on each new connection. A vote from before the term must not pass for an answer. */
final class OutdatedVotesST {

    private static final String WRITTEN = "/written";

    @TempDir
    private Path root;

    /** A leader counts its followers once a tick, so with the longest tick it still leads when the others are back. */
    @Test
    void twoStaleMembersWaitForALeaderThatHasNotMissedThemYet() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3, "tickTimeMs: 60000")) {
            String former = ensemble.leader();
            ensemble.pods().kill(former, false);
            String leader = ensemble.leaderOtherThan(former);
            List<String> stale =
                    ensemble.names().stream().filter(pod -> !pod.equals(leader)).toList();
            String copied = stale.stream()
                    .filter(pod -> !pod.equals(former))
                    .findFirst()
                    .orElseThrow();
            ensemble.awaitStart(List.of(leader, copied));
            Children.create(ensemble.clientsOf(copied), "/copied", 5);
            ensemble.snapshotVolume(copied);
            Children.create(ensemble.clientsOf(leader), WRITTEN, 10);
            ZnodeDump written = ZnodeDump.of(ensemble.clientsOf(leader));
            ensemble.awaitRecord(Children.lastZxid(ensemble.clientsOf(leader), WRITTEN));
            ensemble.pods().kill(copied, false);
            ensemble.awaitEnd(copied);
            ensemble.putBackVolume(copied);

            stale.forEach(ensemble.pods()::start);
            await("the stale members wait or serve")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> stale.stream()
                            .allMatch(pod -> ensemble.ask(pod)
                                    .filter(OutdatedVotesST::waitsOrServes)
                                    .isPresent()));
            ensemble.pods().kill(leader);

            ensemble.assertAllServe(written);
            assertThat(ensemble.names())
                    .allSatisfy(pod -> assertThat(ensemble.ask(pod).flatMap(MemberReport::lostWrites))
                            .isEmpty());
        }
    }

    private static boolean waitsOrServes(MemberReport report) {
        return report.ready()
                || report.cause().filter(Cause.BEHIND_RECORD::equals).isPresent();
    }
}
