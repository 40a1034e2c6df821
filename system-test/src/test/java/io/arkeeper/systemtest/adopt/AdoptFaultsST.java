package io.arkeeper.systemtest.adopt;

import static io.arkeeper.systemtest.adopt.TestAdoption.WAITS;
import static io.arkeeper.systemtest.adopt.TestAdoption.ended;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.core.adopt.AdoptionState;
import io.arkeeper.core.adopt.SwitchPlanner;
import io.arkeeper.core.adopt.SwitchStep;
import io.arkeeper.core.report.AdoptionReport;
import io.arkeeper.core.report.SwitchOrder;
import io.arkeeper.systemtest.harness.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code arkeeper adopt --local} while old servers, members, links and the command fail. */
@Tag("long")
final class AdoptFaultsST {

    private static final SwitchPlanner PLANNER = new SwitchPlanner(SwitchPlanner.OldEnd.ALL_STOPPED, false);

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(strings = {"3.4.14", "3.8.4"})
    void electionsAndKilledProcessesAreNoStop(String version) throws Exception {
        try (TestAdoption test = new TestAdoption(root, version)) {
            test.startOld();
            RunningProgram first = test.adopt().awaitTold("find the old leader|copy the data");
            List<Integer> leader = List.of(test.old.leader());
            test.old.kill(leader);
            first.kill();
            RunningProgram adopt = test.adopt().awaitTold(WAITS);
            SessionWriter writer = test.writeAtMembers();
            test.old.start(leader);

            test.moved.kill(test.moved.pod(0));
            leader = List.of(test.old.leader());
            test.old.kill(leader);
            writer.awaitMore();
            test.old.kill(List.of(test.old.leader()));
            test.moved.awaitState("one old server is left", state -> state.old().lacksMajority());
            test.old.start(leader);
            test.moved.awaitState("all follow again", AdoptionState::allFollow);
            writer.awaitMore();
            assertThat(adopt.told()).doesNotContain("switching");
            test.old.kill(test.old.ids());

            ended(adopt, 0);
            test.assertNothingLost();
        }
    }

    @Test
    void aPartitionIsNoStop_andWritesBehindItAreNotGivenUp() throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.8.4")) {
            SessionWriter writer = test.startOld();
            RunningProgram adopt;
            try (Relay relay = new Relay(test.old)) {
                adopt = test.moved.adopt(relay.servers()).awaitTold(WAITS);
                relay.cut();
                adopt.awaitTold("1 silent, 2 silent, 3 silent");
                writer.awaitMore();
                test.old.kill(test.old.ids());
            }
            assertThat(ended(adopt, 11))
                    .contains("its last writes may be missing")
                    .doesNotContain("switching");

            test.old.start(test.old.ids());
            try (Relay relay = new Relay(test.old)) {
                adopt = test.moved.adopt(relay.servers()).awaitTold(WAITS);
                test.old.kill(test.old.followers());
                test.moved.awaitState(
                        "the leader has stepped down",
                        state -> state.oldLeader().isEmpty());
                test.old.kill(test.old.ids());
            }

            ended(adopt, 0);
            test.assertNothingLost();
        }
    }

    /** The switch has six orders: each member is held, then each switches. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void theCommandContinuesAfterEachOrder(int given) throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.9.3")) {
            test.startOld();
            ended(test.adopt("--follow-only"), 0);
            test.writeAtMembers();
            test.old.kill(test.old.ids());
            giveOrders(test.moved, given);

            if (given == 0) {
                test.moved.kill(test.moved.pod(2));
            } else {
                test.moved.killAll();
            }

            ended(test.adopt(), 0);
            test.assertNothingLost();
        }
    }

    @Test
    void theOnlyMemberWithTheLastWriteLeads_alsoIfItComesLast() throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.6.4")) {
            SessionWriter writer = test.startOld();
            ended(test.adopt("--follow-only"), 0);
            give(test.moved, test.moved.pod(0), AdoptionReport.HOLD_PATH, Map.of());
            give(test.moved, test.moved.pod(1), AdoptionReport.HOLD_PATH, Map.of());
            writer.awaitMore();
            test.old.kill(test.old.ids());

            giveOrders(test.moved, 3);
            await("the two have elected")
                    .atMost(OldEnsemble.DEADLINE)
                    .until(() -> (Files.readString(test.moved.directory().log(test.moved.pod(0)))
                                    + Files.readString(test.moved.directory().log(test.moved.pod(1))))
                            .matches("(?s).*(does not lead|leads 3 voters).*"));

            ended(test.adopt(), 0);
            test.assertNothingLost();
        }
    }

    @Test
    void heldMembersFollowAgain_ifTheOldServersComeBack() throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.5.10")) {
            SessionWriter writer = test.startOld();
            ended(test.adopt("--follow-only"), 0);
            test.old.kill(test.old.ids());
            giveOrders(test.moved, 3);

            test.old.start(test.old.ids());
            writer.awaitMore();
            RunningProgram adopt = test.adopt().awaitTold(WAITS);
            test.old.kill(test.old.ids());

            ended(adopt, 0);
            test.assertNothingLost();
        }
    }

    @Test
    void aHalfWrittenCopyAndAnEmptyVolumeAreFilledAgain() throws Exception {
        try (TestAdoption test = new TestAdoption(root, "3.8.4")) {
            test.startOld();
            ended(test.adopt("--follow-only"), 0);
            test.moved.killAll();
            Path half = test.moved.volume(0);
            empty(half.resolve("log"));
            Path snapshots = half.resolve("data/version-2");
            empty(snapshots);
            Files.writeString(snapshots.resolve("snapshot.100000010"), "ZKSN");
            Files.writeString(snapshots.resolve("acceptedEpoch"), "1");
            Files.writeString(snapshots.resolve("currentEpoch"), "-1");
            empty(test.moved.volume(1));
            ended(test.adopt("--follow-only"), 0);

            test.old.kill(test.old.ids());
            test.moved.awaitState(
                    "the links have ended", state -> state.oldLeader().isEmpty());
            ended(test.moved.command("down"), 0);
            empty(test.moved.volume(2));

            assertThat(ended(test.adopt(), 11)).contains("--accept-loss");
            ended(test.adopt("--accept-loss"), 0);
            test.assertNothingLost();
        }
    }

    private static void empty(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Acts as the command does, one member at a time. */
    private static void giveOrders(MovedEnsemble moved, int count) {
        for (int given = 0; given < count; given++) {
            SwitchStep step = await("an order is due")
                    .atMost(OldEnsemble.DEADLINE)
                    .until(
                            () -> PLANNER.next(moved.state()),
                            next -> next instanceof SwitchStep.Hold || next instanceof SwitchStep.Switch);
            if (step instanceof SwitchStep.Switch(SwitchOrder order, List<String> pods)) {
                give(moved, pods.getFirst(), SwitchOrder.PATH, order.toMap());
            } else {
                give(moved, ((SwitchStep.Hold) step).pods().getFirst(), AdoptionReport.HOLD_PATH, Map.of());
            }
        }
    }

    private static void give(MovedEnsemble moved, String pod, String path, Map<String, Object> body) {
        await(pod + " accepts " + path)
                .atMost(OldEnsemble.DEADLINE)
                .until(() -> moved.order(pod, path, body), HttpGet.Answer::isSuccess);
    }
}
