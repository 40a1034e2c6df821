package io.arkeeper.core.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.adopt.SwitchPlanner.OldEnd;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.AdoptionPhase;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.Coverage;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.OldEnsembleReport;
import io.arkeeper.core.report.SwitchOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SwitchPlannerTest {

    private static final SwitchPlanner PLANNER = new SwitchPlanner(OldEnd.ALL_STOPPED, false);
    private static final OldEnsembleReport STOPPED = Seen.old("STOPPED STOPPED STOPPED", false, Coverage.UNVERIFIED);
    private static final EnsembleId ENSEMBLE = EnsembleId.random(new Random(1));
    private static final AdoptionReport WAITING =
            new AdoptionReport(AdoptionPhase.WAITING, OldEnsembleReport.UNSEEN, Optional.empty());

    private static AdoptionReport following(OldEnsembleReport old) {
        return new AdoptionReport(AdoptionPhase.FOLLOWING, old, Optional.empty());
    }

    private static SwitchOrder order(long zxid, long epoch) {
        return new SwitchOrder(zxid, epoch, ENSEMBLE, Coverage.UNVERIFIED);
    }

    private static AdoptionReport held(long zxid, long epoch) {
        return new AdoptionReport(AdoptionPhase.HELD, STOPPED, Optional.of(order(zxid, epoch)));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            LEADING FOLLOWING FOLLOWING,     true,  UNVERIFIED, AwaitOld, AwaitOld
            STOPPED LOOKING LOOKING,         false, UNVERIFIED, AwaitOld, AwaitOld
            SILENT SILENT SILENT,            false, UNKNOWN,    AwaitOld, AwaitOld
            STOPPED UNREACHABLE UNREACHABLE, false, UNVERIFIED, AwaitOld, AwaitOld
            LEADING STOPPED STOPPED,         true,  UNVERIFIED, AwaitOld, AwaitOld
            STOPPED STOPPED STOPPED,         true,  UNVERIFIED, AwaitOld, AwaitOld
            LEADING STOPPED STOPPED,         true,  VERIFIED,   AwaitOld, Hold
            CLOSED CLOSED CLOSED,            false, UNVERIFIED, AwaitOld, Hold
            STOPPED STOPPED UNREACHABLE,     false, UNVERIFIED, Hold,     Hold
            STOPPED STOPPED STOPPED,         false, UNKNOWN,    Refuse,   Refuse
            """)
    void membersAreHeldOnlyAfterTheEnd(
            String servers, boolean linked, Coverage coverage, String byUser, String byCommand) {
        AdoptionReport each = following(Seen.old(servers, linked, coverage));
        assertThat(Stream.of(OldEnd.ALL_STOPPED, OldEnd.MAJORITY_STOPPED)
                        .map(end -> new SwitchPlanner(end, false)
                                .next(Seen.state(each, each, each))
                                .getClass()
                                .getSimpleName()))
                .containsExactly(byUser, byCommand);
    }

    @Test
    void oneMemberThatSeesAServerPreventsTheSwitch_alsoWithAcceptLoss() {
        assertThat(new SwitchPlanner(OldEnd.ALL_STOPPED, true)
                        .next(Seen.state(
                                held(1, 1),
                                held(1, 1),
                                following(Seen.old("STOPPED STOPPED LOOKING", false, Coverage.UNKNOWN)))))
                .isInstanceOf(SwitchStep.AwaitOld.class);
    }

    @Test
    void noMemberSwitchesBeforeAllAreHeld() {
        assertThat(PLANNER.next(Seen.state(held(1, 1), held(1, 1)))).isInstanceOf(SwitchStep.AwaitMembers.class);
        assertThat(PLANNER.next(Seen.state(held(1, 1), held(1, 1), following(STOPPED))))
                .isEqualTo(new SwitchStep.Hold(List.of("zk-2")));
    }

    @Test
    void theHighestZxidAndEpochWin() {
        assertThat(PLANNER.next(Seen.state(held(-1, 2), held(9, 2), held(7, 3))))
                .isEqualTo(new SwitchStep.Switch(order(9, 1003), List.of("zk-0", "zk-1", "zk-2")));
    }

    @Test
    void aBegunSwitchContinuesWithItsOrder_andCannotBeUndone() {
        AdoptionState state = Seen.state(
                held(7, 2),
                new AdoptionReport(AdoptionPhase.SWITCHED, OldEnsembleReport.UNSEEN, Optional.of(order(9, 1003))));
        assertThat(PLANNER.next(state)).isEqualTo(new SwitchStep.Switch(order(9, 1003), List.of("zk-0")));
        assertThat(state.isBeforeSwitch()).isFalse();
    }

    @Test
    void aSilentMemberMayHaveSwitched_unlessAnotherStillFollows() {
        assertThat(Seen.state(held(1, 1), held(1, 1)).isBeforeSwitch()).isFalse();
        assertThat(Seen.state(held(1, 1), following(STOPPED)).isBeforeSwitch()).isTrue();
    }

    @Test
    void mostMembersNeedTheData() {
        assertThat(PLANNER.next(Seen.state(held(1, 1), WAITING, WAITING))).isInstanceOf(SwitchStep.Refuse.class);
        assertThat(PLANNER.next(Seen.state(held(1, 1), held(1, 1), WAITING)))
                .isEqualTo(new SwitchStep.Switch(order(1, 1001), List.of("zk-0", "zk-1")));
    }

    @Test
    void aMemberWhoseDigestDiffersPreventsTheSwitch_unlessThatIsAccepted() {
        AdoptionState same = Seen.state(held(1, 1), held(1, 1), held(1, 1));
        Map<String, MemberReport> reports = new HashMap<>(same.reports());
        Map<String, Object> fields = new HashMap<>(reports.get("zk-1").toMap());
        fields.put("differsSince", "0x100000001");
        reports.put("zk-1", Tree.strict(fields).as(MemberReport.class));
        AdoptionState state = new AdoptionState(same.pods(), reports);

        assertThat(PLANNER.next(state)).isInstanceOf(SwitchStep.Refuse.class);
        assertThat(new SwitchPlanner(OldEnd.ALL_STOPPED, true).next(state)).isInstanceOf(SwitchStep.Switch.class);
    }
}
