package io.arkeeper.member.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Role;
import io.arkeeper.core.Seat;
import io.arkeeper.testing.LogLines;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Member 1 of five leads, and cannot reach member 5. */
final class UnreachableMarkerTest implements PodReadiness {
    private static final String DEAD = "192.0.2.5";
    private static final InetAddress ADDRESS = InetAddress.ofLiteral(DEAD);
    private static final EnsembleConfig FIVE = EnsembleConfig.of(
            0,
            IntStream.rangeClosed(1, 5)
                    .mapToObj(id ->
                            new Seat(new MemberId(id), "zk-%d.zk".formatted(id - 1), 2888, 3888, Role.VOTER, 2181))
                    .toList());

    private final List<String> marks = new ArrayList<>();
    private final List<MemberId> questioned = new ArrayList<>();
    private Optional<EnsembleConfig> leading = Optional.of(FIVE);
    private Map<MemberId, Set<String>> answers = Map.of(new MemberId(2), Set.of(DEAD), new MemberId(3), Set.of(DEAD));
    private Pod pod = new Pod("zk-4", "7", Set.of(ADDRESS), true);
    private boolean isSilent = true;
    private boolean isForbidden;
    private boolean hasChanged;
    private int reads;
    private long now;
    private final UnreachableMarker marker = new UnreachableMarker(
            new MemberIdentity("ns", "zk", 0),
            () -> leading,
            () -> new TreeMap<>(Map.of(new MemberId(5), ADDRESS)),
            ids -> {
                questioned.addAll(ids);
                return answers;
            },
            _ -> isSilent,
            this,
            () -> now);

    @Override
    public Optional<Pod> read(String name) throws Failure {
        reads++;
        if (isForbidden) {
            throw new Failure("forbidden");
        }
        return Optional.of(pod).filter(found -> found.name().equals(name));
    }

    @Override
    public boolean markNotReady(Pod read, String message) {
        return !hasChanged && marks.add(read.name() + ": " + message);
    }

    private List<String> marksAfterATurn() {
        marker.turn();
        return marks;
    }

    @Test
    void aMajorityMarksThePod_withoutWaitingForItsAnswer() {
        assertThat(marksAfterATurn()).containsExactly("zk-4: zk-0, zk-1, zk-2 cannot reach it at 192.0.2.5");
        assertThat(questioned).map(MemberId::value).containsExactly(2, 3, 4);
    }

    @Test
    void aMinorityMarksNothing_norDoVotersThatTriedAnotherAddress() {
        answers =
                Map.of(new MemberId(2), Set.of(DEAD), new MemberId(3), Set.of("192.0.2.9"), new MemberId(4), Set.of());
        assertThat(marksAfterATurn()).isEmpty();
    }

    @Test
    void onlyTheLeaderMarks_andANewOneAtOnce() {
        leading = Optional.empty();
        assertThat(marksAfterATurn()).isEmpty();
        leading = Optional.of(FIVE);
        assertThat(marksAfterATurn()).hasSize(1);
    }

    @Test
    void aPodThatReplacedTheDeadOneIsNotMarked() {
        pod = new Pod("zk-4", "8", Set.of(InetAddress.ofLiteral("192.0.2.6")), true);
        assertThat(marksAfterATurn()).isEmpty();
    }

    @Test
    void aPodThatAnswersTheLastProbeIsNotMarked() {
        isSilent = false;
        assertThat(marksAfterATurn()).isEmpty();
    }

    @Test
    void aPodThatIsNotReadyIsLeftAlone() {
        pod = new Pod("zk-4", "7", Set.of(ADDRESS), false);
        assertThat(marksAfterATurn()).isEmpty();
    }

    @Test
    void aPodThatChangedMeanwhileIsReadAgain() {
        hasChanged = true;
        assertThat(marksAfterATurn()).isEmpty();
        hasChanged = false;
        assertThat(marksAfterATurn()).hasSize(1);
    }

    @Test
    void aMissingPermissionIsLoggedOnce_andTriedAgainEveryFiveSeconds() {
        isForbidden = true;
        try (LogLines log = LogLines.of(UnreachableMarker.class.getName())) {
            for (int turn = 0; turn < 48; turn++) {
                marker.turn();
                now += 250_000_000;
            }
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("cannot take unreachable pod zk-4"))
                    .singleElement()
                    .asString()
                    .contains("forbidden");
        }
        assertThat(reads).isEqualTo(3);
    }
}
