package io.arkeeper.cli.kube.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.ensemble.MemberReports;
import io.arkeeper.cli.kube.api.MissingRight;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.cli.testing.Snapshots;
import io.arkeeper.cli.testing.Views;
import io.arkeeper.core.Cause;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Topology;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.forming.ElectionOutlook;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.forming.PeerStatement.Silent;
import io.arkeeper.core.report.MemberReport;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What to do about a member that runs and does not serve. */
final class PodAdviceTest {

    private static final Topology THREE =
            new Topology("default", "myzk-zookeeper", "myzk-zookeeper-headless", "cluster.local", Ports.DEFAULT, 3);

    private static String advice(MemberReport member) {
        EnsembleSnapshot snapshot = Snapshots.of(3).member(0, member).take();
        return new PodAdvice(snapshot)
                .about(PodCondition.of("myzk-zookeeper-0", snapshot))
                .orElseThrow();
    }

    private static MemberReport says(Obstacle obstacle) {
        return Views.says(1, 3, obstacle.cause(), obstacle.sentence());
    }

    @Test
    void theOneGoodVolumeIsNotCalledEmptyBecauseAnotherOneIs() {
        PeerStatement emptied = new Answered(DiskContent.AWAITING_SYNC, 3, Optional.empty(), false, Optional.empty());
        PeerStatement down = new Silent("its name does not resolve");
        Obstacle obstacle = ElectionOutlook.explain(
                THREE.initialConfig(),
                new MemberId(1),
                DiskContent.DATA,
                new TreeMap<>(Map.of(new MemberId(2), emptied, new MemberId(3), down)));

        assertThat(obstacle.sentence()).contains("empty volumes, which have no vote: myzk-zookeeper-1");
        assertThat(advice(says(obstacle)))
                .isEqualTo("it needs a majority of voters with data to elect a leader: fix the members that do not"
                        + " answer, then it continues by itself");
    }

    @ParameterizedTest
    @EnumSource(Cause.class)
    void theTextOfTheReasonDoesNotMatter(Cause cause) {
        String plain = advice(says(new Obstacle(cause, "?")));

        assertThat(advice(says(new Obstacle(
                        cause,
                        "no leader can be elected; the database cannot be read; this volume belongs to ensemble 1;"
                                + " the volume"
                                + " of /data is full; emptied; looking"))))
                .isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DATA_LOST           | too many disks are lost for a quorum: bring back one that holds data; if there is none, `arkeeper recover myzk -n prod` shows what each disk holds, asks, and forms the ensemble again from the best
            DATABASE_UNREADABLE | while the others have quorum, `arkeeper member resync myzk-zookeeper-0 myzk -n prod` syncs it from the leader; without quorum see `arkeeper recover`
            DISK_FULL           | free space on the disk behind its volume, or make the volume larger unless that disk is shared: the member continues by itself as soon as there is room
            """)
    void whatMembersSayOfTheirDisksIsFixedByCommands(Cause cause, String advice) {
        assertThat(advice(says(new Obstacle(cause, "?")))).isEqualTo(advice);
    }

    @Test
    void theCauseOfANewerVersionIsNotGuessedFromTheState() {
        assertThat(advice(MemberReports.read("""
                        {"name":"myzk-zookeeper-0","id":1,"state":"BROKEN","ready":false,"cause":"later","reason":"?"}
                        """).orElseThrow())).startsWith("do what its message says");
    }

    @Test
    void withoutTheRightToAskMembersTheQuorumIsUnknown() {
        MissingRight right = new MissingRight("jane", "get pods/portforward", "in namespace prod");

        assertThat(Said.by(Doctor.examine(Snapshots.of(1).withoutRight(right).take())))
                .containsExactly(new Said(
                        "myzk-zookeeper-0: runs, but cannot be asked: jane has no right to get pods/portforward in"
                                + " namespace"
                                + " prod; ask for a Role that allows it.",
                        "ask for a Role that allows it, and try again"));
    }
}
