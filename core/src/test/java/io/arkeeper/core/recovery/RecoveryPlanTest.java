package io.arkeeper.core.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Ports;
import io.arkeeper.core.Topology;
import io.arkeeper.core.recovery.DiskReport.Empty;
import io.arkeeper.core.recovery.DiskReport.Holds;
import io.arkeeper.core.recovery.DiskReport.Silent;
import io.arkeeper.core.recovery.RecoveryPlan.Reform;
import io.arkeeper.core.recovery.RecoveryPlan.Refuse;
import io.arkeeper.core.recovery.RecoveryPlan.Why;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RecoveryPlanTest {
    private static final OperatorChoices NO_CHOICES = new OperatorChoices(Optional.empty(), false, Set.of());

    private static final long E1 = 0x100000000L;
    private static final DiskReport DOWN = new Silent("no answer");
    private static final DiskReport EMPTY = new Empty();

    private static RecoveryPlan plan(SortedMap<String, DiskReport> members, OperatorChoices choices) {
        return RecoveryPlan.of(members, choices, new Unapplied(Map.of(), Optional.empty()));
    }

    private static EnsembleConfig config(int voters) {
        return new Topology("test", "zk", "zk-headless", "cluster.local", Ports.DEFAULT, voters).initialConfig();
    }

    private static DiskSummary disk(int ordinal, int voters, long epoch, long restorable, long seen, boolean starts) {
        return new DiskSummary(
                MemberId.ofOrdinal(ordinal),
                "zk-" + ordinal,
                starts,
                epoch,
                epoch,
                restorable,
                seen,
                Optional.empty(),
                Optional.of(config(voters)),
                starts && seen == restorable ? Optional.empty() : Optional.of("log.1 at byte 16: bad"),
                Optional.empty(),
                false,
                false);
    }

    private static DiskReport data(int ordinal, long zxid) {
        return new Holds(disk(ordinal, 3, 1, zxid, zxid, true), false);
    }

    private static SortedMap<String, DiskReport> members(DiskReport... reports) {
        SortedMap<String, DiskReport> members = new TreeMap<>();
        for (int ordinal = 0; ordinal < reports.length; ordinal++) {
            members.put("zk-" + ordinal, reports[ordinal]);
        }
        return members;
    }

    private static OperatorChoices from(String pod) {
        return new OperatorChoices(Optional.of(pod), false, Set.of());
    }

    private static OperatorChoices accepting(String pod) {
        return new OperatorChoices(Optional.of(pod), true, Set.of());
    }

    private static OperatorChoices lost(String... pods) {
        return new OperatorChoices(Optional.empty(), false, Set.of(pods));
    }

    @Test
    void aTransactionThatAllHaveIsSkippedOnlyByItsName() {
        SortedMap<String, DiskReport> members = new TreeMap<>();
        Map<String, ApplyFailure> failures = new TreeMap<>();
        EnsembleConfig config =
                new Topology("ns", "zk", "zk-headless", "cluster.local", Ports.DEFAULT, 3).wantedConfig();
        for (int id = 1; id <= 3; id++) {
            String pod = "zk-" + (id - 1);
            members.put(
                    pod,
                    new DiskReport.Holds(
                            new DiskSummary(
                                    new MemberId(id),
                                    pod,
                                    true,
                                    1,
                                    1,
                                    9,
                                    9,
                                    Optional.empty(),
                                    Optional.of(config),
                                    Optional.empty(),
                                    Optional.empty(),
                                    false,
                                    false),
                            false));
            failures.put(pod, new ApplyFailure(Instant.EPOCH, List.of(7L, 8L), "NullPointerException"));
        }
        OperatorChoices accepts = new OperatorChoices(Optional.empty(), true, Set.of());
        RecoveryPlan refused = new RecoveryPlan.Refuse(
                RecoveryPlan.Why.CHOICE_MISSING,
                "zk-2 cannot apply transaction 0x7 and 1 later one. To form the ensemble again without them, give"
                        + " --skip-transaction 0x7 --accept-loss");

        assertThat(RecoveryPlan.of(members, accepts, new Unapplied(failures, Optional.empty())))
                .isEqualTo(refused);
        assertThat(RecoveryPlan.of(members, accepts, new Unapplied(failures, Optional.of(8L))))
                .isEqualTo(refused);
        assertThat(RecoveryPlan.of(members, NO_CHOICES, new Unapplied(failures, Optional.of(7L))))
                .isEqualTo(refused);
        assertThat(RecoveryPlan.of(members, accepts, new Unapplied(failures, Optional.of(7L))))
                .isInstanceOfSatisfying(
                        RecoveryPlan.Reform.class,
                        reform -> assertThat(reform.losses())
                                .singleElement()
                                .asString()
                                .startsWith("transaction 0x7 and 1 later one"));
    }

    @Test
    void theOneDiskThatIsLeftIsTaken() {
        DiskSummary left = disk(2, 3, 4, E1 + 7, E1 + 7, true);

        assertThat(plan(members(EMPTY, EMPTY, new Holds(left, false)), NO_CHOICES))
                .isEqualTo(new Reform(left, List.of(), 4, List.of()));
    }

    @Test
    void noRecoveryWhileAMemberServes() {
        assertThat(plan(members(new Holds(disk(0, 3, 1, E1, E1, true), true), EMPTY, EMPTY), NO_CHOICES))
                .isEqualTo(new Refuse(
                        Why.NOT_NEEDED,
                        "zk-0 serves as part of a quorum, so there is nothing to recover: members that are down or"
                                + " have empty volumes join by themselves"));
    }

    @Test
    void anObserverIsNeverTheFirst_butWhatOnlyItHoldsIsALoss() {
        DiskSummary voters = disk(2, 3, 1, E1 + 7, E1 + 7, true);
        DiskSummary ahead = observing(E1 + 9);
        SortedMap<String, DiskReport> members = members(EMPTY, EMPTY, new Holds(voters, false));
        members.put(ahead.pod(), new Holds(ahead, false));

        assertThat(plan(members, NO_CHOICES))
                .isInstanceOfSatisfying(
                        Refuse.class, refuse -> assertThat(refuse.kind()).isEqualTo(Why.CHOICE_MISSING));
        assertThat(plan(members, accepting("zk-2"))).isInstanceOfSatisfying(Reform.class, reform -> {
            assertThat(reform.from()).isEqualTo(voters);
            assertThat(reform.setAside()).containsExactly(ahead);
        });
        assertThat(plan(members, accepting(ahead.pod())))
                .isEqualTo(new Refuse(
                        Why.WRONG_CHOICE,
                        "zk-observer-0 is an observer, which never votes and cannot start an ensemble; the best"
                                + " volume of a voter is that of zk-2"));
    }

    @Test
    void observersAloneAreNothingToFormAnEnsembleFrom() {
        SortedMap<String, DiskReport> members = members(EMPTY, EMPTY, EMPTY);
        members.put("zk-observer-0", new Holds(observing(E1), false));

        assertThat(plan(members, NO_CHOICES))
                .isInstanceOfSatisfying(
                        Refuse.class, refuse -> assertThat(refuse.kind()).isEqualTo(Why.NOTHING_LEFT));
    }

    @Test
    void volumesBehindTheRecordNeedTheSilentVoterDeclaredLostAndTheLossAccepted() {
        DiskSummary best = disk(1, 3, 1, E1 + 5, E1 + 5, true);
        SortedMap<String, DiskReport> members =
                members(data(0, E1 + 3), new Holds(best, false, true, Optional.empty()), DOWN);

        assertThat(((Refuse) plan(members, NO_CHOICES)).why()).endsWith("add --lost zk-2");
        assertThat(((Refuse) plan(members, lost("zk-2"))).why()).contains("record", "--accept-loss");
        assertThat(((Reform) plan(members, new OperatorChoices(Optional.empty(), true, Set.of("zk-2")))).from())
                .isEqualTo(best);
    }

    @Test
    void aMajorityIsNoQuorumIfAProposedConfigurationHasLostItsOwn() {
        DiskSummary best = disk(2, 3, 1, E1 + 5, E1 + 5, true);
        EnsembleConfig withoutSecond = config(3).without(MemberId.ofOrdinal(1)).atVersion(E1 + 5);
        DiskReport proposing = new Holds(best, false, false, Optional.of(withoutSecond));

        assertThat(plan(members(EMPTY, data(1, E1 + 4), proposing), NO_CHOICES)).isInstanceOf(Reform.class);
        assertThat(plan(members(data(0, E1 + 4), EMPTY, proposing), NO_CHOICES)).isInstanceOf(Refuse.class);
    }

    private static DiskSummary observing(long zxid) {
        return new DiskSummary(
                MemberId.ofObserver(0),
                "zk-observer-0",
                true,
                1,
                1,
                zxid,
                zxid,
                Optional.empty(),
                Optional.of(config(3)),
                Optional.empty(),
                Optional.empty(),
                false,
                false);
    }

    @Test
    void aMajorityOfDisksNeedsNoRecovery() {
        assertThat(plan(members(data(0, E1), data(1, E1), EMPTY), NO_CHOICES))
                .isEqualTo(new Refuse(
                        Why.NOT_NEEDED,
                        "2 of 3 voters hold data, which is a majority: they elect a leader by themselves. Run"
                                + " 'arkeeper status' to see what prevents it"));
    }

    @Test
    void aSilentMemberMayCompleteAQuorumUntilItIsDeclaredLost() {
        SortedMap<String, DiskReport> members = members(data(0, E1), DOWN, EMPTY);

        assertThat(plan(members, NO_CHOICES))
                .isEqualTo(new Refuse(
                        Why.CHOICE_MISSING,
                        "zk-1 does not answer, and with the data that it may hold there could still be a quorum."
                                + " Bring it back; only if a volume is permanently lost, add --lost zk-1"));
        assertThat(plan(members, lost("zk-1"))).isInstanceOf(Reform.class);
    }

    /**
     * Three grew to five while zk-0 was down: zk-0 and the two members that it does not know may be a quorum of the
     * five.
     */
    @Test
    void aSilentMemberCountsAlsoWhereNoRemainingVolumeKnowsIt() {
        SortedMap<String, DiskReport> five = members(data(0, E1 + 1), EMPTY, EMPTY, DOWN, DOWN);

        assertThat(plan(five, NO_CHOICES))
                .isEqualTo(new Refuse(
                        Why.CHOICE_MISSING,
                        "zk-3, zk-4 do not answer, and with the data that they may hold there could still be a"
                                + " quorum. Bring them back; only if a volume is permanently lost, add --lost zk-3"
                                + " --lost zk-4"));
        assertThat(plan(five, lost("zk-3", "zk-4"))).isInstanceOf(Reform.class);
        assertThat(plan(members(data(0, E1 + 1), EMPTY, EMPTY, DOWN), accepting("zk-0")))
                .as("two of four are no quorum")
                .isInstanceOf(Reform.class);
    }

    @Test
    void silentVotersCountAndSilentObserversDoNot_alsoIfTheEnsemblesNameEndsInObserver() {
        EnsembleConfig config =
                new Topology("test", "x-observer", "x-headless", "cluster.local", Ports.DEFAULT, 3).initialConfig();
        DiskSummary left = new DiskSummary(
                MemberId.ofOrdinal(0),
                "x-observer-0",
                true,
                1,
                1,
                E1,
                E1,
                Optional.empty(),
                Optional.of(config),
                Optional.empty(),
                Optional.empty(),
                false,
                false);
        SortedMap<String, DiskReport> members = new TreeMap<>(
                Map.of("x-observer-0", new Holds(left, false), "x-observer-1", EMPTY, "x-observer-2", EMPTY));

        members.putAll(Map.of("x-observer-observer-0", DOWN, "x-observer-observer-1", DOWN));
        assertThat(plan(members, accepting("x-observer-0"))).isInstanceOf(Reform.class);

        members.putAll(Map.of("x-observer-3", DOWN, "x-observer-4", DOWN));
        assertThat(plan(members, accepting("x-observer-0"))).isInstanceOf(Refuse.class);
    }

    /** When it returns, the new leader truncates its log, and no copy is made. */
    @Test
    void whatASilentMemberMayHoldIsALoss_alsoWhereItCompletesNoQuorum() {
        DiskSummary left = disk(0, 5, 1, E1, E1, true);
        SortedMap<String, DiskReport> members = members(new Holds(left, false), EMPTY, EMPTY, EMPTY, DOWN);
        String loss = "zk-4 does not answer: transactions that only it holds are lost when it joins again";

        assertThat(plan(members, NO_CHOICES))
                .isEqualTo(new Refuse(
                        Why.CHOICE_MISSING, loss + ". Bring back zk-4, or accept the loss with --accept-loss"));
        assertThat(plan(members, accepting("zk-0"))).isEqualTo(new Reform(left, List.of(), 1, List.of(loss)));
        assertThat(plan(members, lost("zk-4"))).isEqualTo(new Reform(left, List.of(), 1, List.of()));
    }

    @Test
    void aMemberThatAnswersIsNotLost_andAnUnknownPodIsRefused() {
        SortedMap<String, DiskReport> members = members(data(0, E1), EMPTY, EMPTY);

        assertThat(plan(members, lost("zk-1")))
                .isEqualTo(new Refuse(
                        Why.WRONG_CHOICE, "zk-1 answers, so its volume is not lost; leave out --lost" + " zk-1"));
        assertThat(plan(members, from("zk-7")))
                .isEqualTo(new Refuse(Why.WRONG_CHOICE, "no member is called zk-7, there are zk-0, zk-1, zk-2"));
        assertThat(plan(members, from("zk-1")))
                .isEqualTo(new Refuse(Why.WRONG_CHOICE, "zk-1 holds no data; the best volume is that of zk-0"));
    }

    @Test
    void aVoterWhosePodIsNotThereAnyMoreCanBeDeclaredLost() {
        SortedMap<String, DiskReport> members = members(new Holds(disk(0, 3, 1, E1, E1, true), false));

        assertThat(plan(members, lost("zk-1"))).isInstanceOf(Refuse.class);
        assertThat(plan(members, lost("zk-1", "zk-2"))).isInstanceOf(Reform.class);
    }

    @Test
    void theBestOfSeveralIsUsedAndTheOthersAreMovedAside() {
        DiskSummary older = disk(0, 5, 3, E1 + 9, E1 + 9, true);
        DiskSummary newer = disk(4, 5, 4, E1 + 2, E1 + 2, true);

        assertThat(plan(members(new Holds(older, false), EMPTY, EMPTY, EMPTY, new Holds(newer, false)), NO_CHOICES))
                .isEqualTo(new Reform(newer, List.of(older), 4, List.of()));
    }

    @Test
    void anOlderDiskTakesAnExplicitWord() {
        DiskSummary older = disk(0, 5, 3, E1 + 9, E1 + 9, true);
        DiskSummary newer = disk(4, 5, 4, E1 + 2, E1 + 2, true);
        SortedMap<String, DiskReport> members =
                members(new Holds(older, false), EMPTY, EMPTY, EMPTY, new Holds(newer, false));
        String loss = "zk-4 reaches epoch 4, 0x100000002, further than zk-0 with epoch 3, 0x100000009: transactions"
                + " that only it holds are lost";

        assertThat(plan(members, from("zk-0")))
                .isEqualTo(new Refuse(
                        Why.CHOICE_MISSING,
                        loss + ". Choose the other volume with --from, or accept the loss with --accept-loss"));
        assertThat(plan(members, accepting("zk-0"))).isEqualTo(new Reform(older, List.of(newer), 4, List.of(loss)));
    }

    @Test
    void volumesWithTheSameDamageHoldNothingThatTheChosenOneLacks() {
        SortedMap<String, DiskReport> members = members(torn(0), torn(1), torn(2));

        assertThat(((Reform) plan(members, accepting("zk-2"))).losses())
                .singleElement()
                .asString()
                .startsWith("zk-2 itself has transactions behind damage");
    }

    @Test
    void aVolumeThatCannotBeReadMayHoldAnything() {
        SortedMap<String, DiskReport> members = members(data(0, E1 + 9), torn(1, true), EMPTY);
        String loss = "zk-1 cannot read its volume: transactions that only it holds are lost";

        assertThat(plan(members, NO_CHOICES))
                .isEqualTo(new Refuse(
                        Why.CHOICE_MISSING,
                        loss + ". Repair the storage of zk-1, or accept the loss with --accept-loss"));
        assertThat(((Reform) plan(members, accepting("zk-0"))).losses()).containsExactly(loss);
    }

    private static DiskReport torn(int ordinal) {
        return torn(ordinal, false);
    }

    private static DiskReport torn(int ordinal, boolean readError) {
        return new Holds(
                new DiskSummary(
                        MemberId.ofOrdinal(ordinal),
                        "zk-" + ordinal,
                        false,
                        1,
                        1,
                        E1 + 5,
                        E1 + 6,
                        Optional.empty(),
                        Optional.of(config(3)),
                        Optional.of("log.1 at byte 16: bad"),
                        Optional.empty(),
                        true,
                        readError),
                false);
    }

    @Test
    void transactionsThatSeveralVolumesHoldAreOneLoss() {
        assertThat(((Reform) plan(members(data(0, E1 + 2), torn(1), torn(2)), accepting("zk-0"))).losses())
                .containsExactly("zk-1 reaches epoch 1, 0x100000006 and zk-2 reaches epoch 1, 0x100000006, further than"
                        + " zk-0 with epoch 1, 0x100000002: transactions that only they hold are lost");
    }

    @Test
    void aDamagedDiskThatHoldsMoreTakesAnExplicitWordToo() {
        DiskSummary whole = disk(0, 3, 1, E1 + 5, E1 + 5, true);
        DiskSummary damaged = disk(1, 3, 1, E1 + 2, E1 + 8, false);
        SortedMap<String, DiskReport> members = members(new Holds(whole, false), new Holds(damaged, false), EMPTY);

        assertThat(plan(members, NO_CHOICES)).isInstanceOf(Refuse.class);
        assertThat(plan(members, new OperatorChoices(Optional.empty(), true, Set.of())))
                .isInstanceOf(Reform.class)
                .extracting(plan -> ((Reform) plan).setAside())
                .isEqualTo(List.of(damaged));
    }

    @Test
    void whereNoDiskIsOfAnyUseNothingIsDone() {
        assertThat(plan(members(EMPTY, EMPTY, EMPTY), NO_CHOICES))
                .isEqualTo(new Refuse(
                        Why.NOTHING_LEFT,
                        "no member that answers holds data; bring back a volume with data, for example from a"
                                + " volume snapshot"));
        assertThat(plan(members(new Holds(disk(0, 1, 1, E1, E1 + 4, false), false)), NO_CHOICES))
                .isEqualTo(new Refuse(
                        Why.NOTHING_LEFT,
                        "no ensemble can be formed from the remaining volumes (zk-0: log.1 at byte 16: bad); bring"
                                + " back a volume with data, for example from a volume snapshot"));
    }

    @Test
    void theNewEpochIsAboveAllThatAnyDiskHasSeen() {
        DiskSummary chosen = new DiskSummary(
                MemberId.ofOrdinal(0),
                "zk-0",
                true,
                3,
                3,
                3 * E1 + 1,
                3 * E1 + 1,
                Optional.empty(),
                Optional.of(config(5).atVersion(9 * E1 + 1)),
                Optional.empty(),
                Optional.empty(),
                false,
                false);
        DiskSummary promised = new DiskSummary(
                MemberId.ofOrdinal(1),
                "zk-1",
                true,
                12,
                2,
                E1,
                E1,
                Optional.empty(),
                Optional.of(config(5)),
                Optional.empty(),
                Optional.empty(),
                false,
                false);

        assertThat(plan(members(new Holds(chosen, false), new Holds(promised, false), EMPTY, EMPTY, EMPTY), NO_CHOICES))
                .isInstanceOf(Reform.class)
                .extracting(plan -> ((Reform) plan).epoch())
                .isEqualTo(12L);
    }

    @Test
    void disksOfDifferentEnsemblesAreNotComparedAndOnlyAPersonChooses() {
        DiskSummary ours = of("00000000000000f1", disk(0, 3, 1, E1 + 7, E1 + 7, true));
        DiskSummary stray = of("00000000000000f2", disk(1, 3, 9, 9 * E1, 9 * E1, true));
        SortedMap<String, DiskReport> members = members(new Holds(ours, false), new Holds(stray, false), EMPTY);

        assertThat(plan(members, NO_CHOICES))
                .isEqualTo(new Refuse(
                        Why.CHOICE_MISSING,
                        "the volumes belong to different ensembles (zk-0 to 00000000000000f1; zk-1 to"
                                + " 00000000000000f2), which cannot be compared; name the pod whose volume to use"
                                + " with --from"));
        assertThat(plan(members, from("zk-0")))
                .isEqualTo(new Refuse(
                        Why.CHOICE_MISSING,
                        "zk-1 belongs to another ensemble, 00000000000000f2: its data is moved aside."
                                + " Choose the other volume with --from, or accept the loss with --accept-loss"));
        assertThat(plan(members, accepting("zk-0")))
                .isEqualTo(new Reform(
                        ours,
                        List.of(stray),
                        9,
                        List.of("zk-1 belongs to another ensemble, 00000000000000f2: its data is moved aside")));
    }

    private static DiskSummary of(String ensemble, DiskSummary disk) {
        return new DiskSummary(
                disk.id(),
                disk.pod(),
                disk.starts(),
                disk.acceptedEpoch(),
                disk.currentEpoch(),
                disk.restorable(),
                disk.seen(),
                disk.lastAt(),
                disk.config(),
                disk.damage(),
                Optional.of(new EnsembleId(ensemble)),
                false,
                false);
    }

    /** Every world of three members, each in every state, with every report: the invariants of {@link RecoveryPlan}. */
    @Test
    void everySmallWorldKeepsTheInvariants() {
        int worlds = 0;
        for (List<DiskReport> world : worlds()) {
            for (OperatorChoices choices : everyWord()) {
                SortedMap<String, DiskReport> members = members(world.toArray(DiskReport[]::new));
                if (plan(members, choices) instanceof Reform reform) {
                    check(members, choices, reform);
                }
                worlds++;
            }
        }
        assertThat(worlds).isGreaterThan(10_000);
    }

    private static void check(SortedMap<String, DiskReport> members, OperatorChoices choices, Reform reform) {
        String world = members + " " + choices;
        List<DiskSummary> disks = members.values().stream()
                .flatMap(report -> report.data().stream())
                .toList();
        assertThat(members.values()).as(world).noneMatch(report -> report instanceof Holds holds && holds.serving());
        assertThat(reform.from().starts()).as(world).isTrue();
        long electing = disks.stream().filter(DiskSummary::starts).count();
        long unknown = members.entrySet().stream()
                .filter(member ->
                        member.getValue() instanceof Silent && !choices.lost().contains(member.getKey()))
                .count();
        assertThat(electing + unknown)
                .as("no quorum may be possible: %s", world)
                .isLessThan(2);
        if (!choices.acceptLoss()) {
            assertThat(disks)
                    .as(world)
                    .allMatch(disk -> disk.currentEpoch() < reform.from().currentEpoch()
                            || (disk.currentEpoch() == reform.from().currentEpoch()
                                    && disk.seen() <= reform.from().restorable()));
        }
        assertThat(disks).as(world).allMatch(disk -> disk.highestEpoch() <= reform.epoch());
        List<DiskSummary> touched = new ArrayList<>(reform.setAside());
        touched.add(reform.from());
        assertThat(touched).as(world).containsExactlyInAnyOrderElementsOf(disks);
    }

    private static List<List<DiskReport>> worlds() {
        List<List<DiskReport>> worlds = new ArrayList<>();
        for (DiskReport first : states(0)) {
            for (DiskReport second : states(1)) {
                for (DiskReport third : states(2)) {
                    worlds.add(List.of(first, second, third));
                }
            }
        }
        return worlds;
    }

    private static List<DiskReport> states(int ordinal) {
        List<DiskReport> states = new ArrayList<>(List.of(DOWN, EMPTY));
        for (long epoch : List.of(1L, 2L)) {
            for (long zxid : List.of(E1 + 1, E1 + 2)) {
                states.add(new Holds(disk(ordinal, 3, epoch, zxid, zxid, true), false));
                states.add(new Holds(disk(ordinal, 3, epoch, zxid, E1 + 3, true), false));
            }
            states.add(new Holds(disk(ordinal, 3, epoch, E1 + 1, E1 + 3, false), false));
        }
        states.add(new Holds(disk(ordinal, 3, 2, E1 + 2, E1 + 2, true), true));
        return states;
    }

    private static List<OperatorChoices> everyWord() {
        List<OperatorChoices> all = new ArrayList<>();
        for (Optional<String> from : List.of(Optional.<String>empty(), Optional.of("zk-0"), Optional.of("zk-2"))) {
            for (boolean accept : List.of(true, false)) {
                for (Set<String> lost :
                        List.of(Set.<String>of(), Set.of("zk-0"), Set.of("zk-1", "zk-2"), Set.of("zk-2"))) {
                    all.add(new OperatorChoices(from, accept, lost));
                }
            }
        }
        return all;
    }

    private static DiskSummary damaged(int ordinal, int voters, long epoch, long restorable, long seen) {
        return new DiskSummary(
                MemberId.ofOrdinal(ordinal),
                "zk-" + ordinal,
                false,
                epoch,
                epoch,
                restorable,
                seen,
                Optional.empty(),
                Optional.of(config(voters)),
                Optional.of("log.1 at byte 16: bad"),
                Optional.empty(),
                true,
                false);
    }

    @Test
    void aSingleDamagedMemberGoesOnFromItsLastGoodTransaction_onlyIfTheLossIsAccepted() {
        DiskSummary only = damaged(0, 1, 1, E1 + 5, E1 + 6);
        String loss =
                "zk-0 itself has transactions behind damage (log.1 at byte 16: bad): all after 0x100000005 are lost, at least up to 0x100000006";

        assertThat(plan(members(new Holds(only, false)), NO_CHOICES))
                .isEqualTo(new Refuse(
                        Why.CHOICE_MISSING, loss + ". Restore a backup, or accept the loss with --accept-loss"));
        assertThat(plan(members(new Holds(only, false)), accepting("zk-0")))
                .isEqualTo(new Reform(only, List.of(), 1, List.of(loss)));
    }

    @Test
    void aDamagedVolumeCountsOnlyAsFarAsItCanBeRead() {
        DiskSummary readsLess = damaged(0, 3, 3, E1 + 5, 3 * E1 + 9);
        DiskSummary readsMore = damaged(1, 3, 2, 2 * E1 + 1, 2 * E1 + 2);
        DiskSummary sound = disk(2, 3, 1, E1 + 9, E1 + 9, true);
        var members = members(new Holds(readsLess, false), new Holds(readsMore, false), new Holds(sound, false));

        assertThat(plan(members, new OperatorChoices(Optional.empty(), true, Set.of())))
                .isInstanceOfSatisfying(
                        Reform.class, reform -> assertThat(reform.from()).isEqualTo(readsMore));
    }
}
