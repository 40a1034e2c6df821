package io.arkeeper.systemtest.twin;

import static io.arkeeper.systemtest.twin.Role.FIRST_FOLLOWER;
import static io.arkeeper.systemtest.twin.Role.LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

final class ComparisonTest {

    private static final Set<Role> NONE = Set.of();
    private static final Set<Role> ALL = Set.of(Role.values());
    private static final String KILL = "kill:all/term/defaults/3s";
    private static final String DELETE_AND_KILL = "deleted-logs:all+kill:all/term/defaults/3s";
    private static final String WITHOUT_SYNC = "power-cut:all/new-log/no-force-sync/3s";

    @Test
    void moreLostWrites_areAFinding_andAsManyAreNone() {
        assertThat(isFinding(KILL, serving(1, ALL), serving(0, ALL))).isTrue();
        assertThat(isFinding(KILL, serving(1, ALL), serving(1, ALL))).isFalse();
    }

    @Test
    void moreServersDown_areAFinding_andAsManyAreNone() {
        assertThat(isFinding(KILL, down(Set.of(LEADER), NONE), serving(0, ALL))).isTrue();
        assertThat(isFinding(KILL, down(Set.of(LEADER), NONE), down(Set.of(FIRST_FOLLOWER), NONE)))
                .isFalse();
    }

    @Test
    void fewerServersDown_doNotMakeUpForLostWrites() {
        assertThat(isFinding(KILL, serving(1, ALL), down(ALL, NONE))).isTrue();
    }

    @Test
    void sessionsAndConnections_decideNothing() {
        assertThat(isFinding(KILL, new Outcome(100, 0, NONE, 6, 6, ALL, NONE), serving(0, ALL)))
                .isFalse();
    }

    @Test
    void withoutForceSync_onlyServingCounts() {
        assertThat(isFinding(WITHOUT_SYNC, serving(50, ALL), serving(0, ALL))).isFalse();
        assertThat(isFinding(WITHOUT_SYNC, down(ALL, NONE), serving(50, ALL))).isTrue();
    }

    @Test
    void aMajorityThatMustStartFromDeletedFiles_isExcused() {
        Comparison comparison = new Comparison(Disturbance.named(DELETE_AND_KILL), down(ALL, ALL), serving(90, ALL));

        assertThat(comparison.excuse()).contains(Excuse.MAJORITY_LOST_FILES_AND_MEMORY);
        assertThat(comparison.isFinding()).isFalse();
    }

    @Test
    void membersWhoseFilesProveNothing_areNotExcused() {
        assertThat(isFinding(DELETE_AND_KILL, down(ALL, NONE), serving(90, ALL)))
                .isTrue();
    }

    @Test
    void membersThatDiscardATreeWhichPlainServersKeep_areNotExcused() {
        assertThat(isFinding(
                        "deleted-logs:all+kill:leader/proposal/defaults/3s",
                        down(ALL, ALL),
                        serving(0, Set.of(LEADER))))
                .isTrue();
    }

    @Test
    void membersThatHadAMinuteToWriteASnapshot_areNotExcused() {
        assertThat(isFinding("deleted-logs:all,kill:all/term/defaults/75s", down(ALL, ALL), serving(90, ALL)))
                .isTrue();
        assertThat(isFinding("deleted-logs:all,kill:all/term/defaults/12s", down(ALL, ALL), serving(90, ALL)))
                .isFalse();
    }

    @Test
    void aMinorityThatCouldHeal_isNotExcused() {
        assertThat(isFinding(DELETE_AND_KILL, down(Set.of(LEADER), Set.of(LEADER)), serving(0, ALL)))
                .isTrue();
    }

    @Test
    void aGapThatMembersHaveMadeThemselves_isNotExcused() {
        assertThat(isFinding(WITHOUT_SYNC, down(ALL, ALL), serving(50, ALL))).isTrue();
    }

    @Test
    void aLostWrite_isNeverExcused() {
        Outcome members = new Outcome(100, 1, Set.of(LEADER, FIRST_FOLLOWER), 0, 0, ALL, ALL);

        assertThat(isFinding(DELETE_AND_KILL, members, serving(0, ALL))).isTrue();
    }

    private static boolean isFinding(String name, Outcome members, Outcome plain) {
        return new Comparison(Disturbance.named(name), members, plain).isFinding();
    }

    private static Outcome serving(int lostWrites, Set<Role> reloaded) {
        return new Outcome(100, lostWrites, NONE, 0, 0, reloaded, NONE);
    }

    private static Outcome down(Set<Role> down, Set<Role> damaged) {
        return new Outcome(100, 0, down, 0, 0, ALL, damaged);
    }
}
