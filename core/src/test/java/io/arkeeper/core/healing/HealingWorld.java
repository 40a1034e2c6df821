package io.arkeeper.core.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Voters with trees, volumes and faults, which use the real decisions. It fails as soon as a member gives up its data against an
 * invariant of {@link SelfResync}.
 */
final class HealingWorld {

    private static final Optional<EnsembleId> ENSEMBLE = Optional.of(new EnsembleId("0123456789abcdef"));

    /**
     * @param flaws each is a fault of one member's memory, so two trees share one only through a copy
     * @param missed acknowledged writes that it could not apply, because it lacks their leader's flaw
     */
    record Tree(int writes, Set<Integer> flaws, Set<Integer> missed) {

        static final Tree EMPTY = new Tree(0, Set.of(), Set.of());

        boolean has(int write) {
            return write < writes && !missed.contains(write);
        }

        String digest() {
            return writes + " " + new TreeSet<>(flaws) + new TreeSet<>(missed);
        }
    }

    /** @param needs the flaws without which it fails */
    private record Write(MemberId leader, Set<Integer> needs) {}

    /**
     * @param majority empty for damaged files
     * @param at the number of the next flaw
     */
    record Order(Map<MemberId, String> majority, int at) {}

    final class Voter {
        final MemberId id;
        Tree tree = Tree.EMPTY;
        Lineage lineage = Lineage.unknown(newId());
        boolean isUp = true;
        boolean isDamaged;
        boolean isEmpty;
        boolean serves;
        Optional<Order> order = Optional.empty();

        Voter(MemberId id) {
            this.id = id;
        }
    }

    final List<Voter> voters;
    final Map<String, Integer> seen = new TreeMap<>();
    boolean isRestoring;

    private final Random random;
    private final EnsembleConfig config;
    private final List<Write> acknowledged = new ArrayList<>();
    private Optional<Voter> leader = Optional.empty();
    private long epoch;
    private int ids;

    HealingWorld(int size, Random random) {
        this.random = random;
        this.config = EnsembleConfig.parse(
                1,
                IntStream.rangeClosed(1, size)
                        .mapToObj(id -> "server.%d=zk-%d.b:2888:3888:participant;0.0.0.0:2181".formatted(id, id - 1))
                        .collect(Collectors.joining("\n")));
        this.voters = config.voters().stream().map(Voter::new).toList();
    }

    private String newId() {
        return Integer.toString(ids++);
    }

    Voter any() {
        return voters.get(random.nextInt(voters.size()));
    }

    void stop(Voter voter) {
        voter.isUp = false;
        voter.serves = false;
        if (leader.equals(Optional.of(voter)) || serving().size() < config.majority()) {
            leader = Optional.empty();
            voters.forEach(each -> each.serves = false);
        }
    }

    void start(Voter voter) {
        voter.isUp = true;
        voter.order.ifPresent(order -> carryOut(voter, order));
    }

    void damageFiles(Voter voter) {
        stop(voter);
        voter.isDamaged = !voter.isEmpty;
    }

    void changeMemory(Voter voter) {
        Set<Integer> flaws = new HashSet<>(voter.tree.flaws());
        flaws.add(ids++);
        voter.tree = new Tree(voter.tree.writes(), flaws, voter.tree.missed());
    }

    /** As a rollback, or a lost write of the file, leaves it. */
    void forgetLineage(Voter voter) {
        stop(voter);
        voter.lineage = Lineage.unknown(newId());
    }

    /** Elects a leader if there is none, and synchronizes the others. One that is behind may get a full copy. */
    void synchronize(boolean mayCopy) {
        List<Voter> able =
                voters.stream().filter(voter -> voter.isUp && !voter.isDamaged).collect(Collectors.toList());
        if (leader.isEmpty() && able.stream().filter(voter -> !voter.isEmpty).count() >= config.majority()) {
            Collections.shuffle(able, random);
            leader = able.stream()
                    .filter(voter -> !voter.isEmpty)
                    .max(Comparator.comparingInt(voter -> voter.tree.writes()));
            epoch++;
            leader.orElseThrow().lineage = leader.orElseThrow().lineage.leading();
            assertThat(leader.orElseThrow().tree.writes())
                    .as("the new leader's writes")
                    .isEqualTo(acknowledged.size());
        }
        leader.ifPresent(source -> able.stream().filter(voter -> !voter.serves).forEach(voter -> {
            if (voter.isEmpty || (mayCopy && voter.tree.writes() < acknowledged.size())) {
                voter.tree = source.tree;
                voter.lineage = voter.lineage.copied(newId());
                voter.isEmpty = false;
            }
            catchUp(voter);
            voter.serves = true;
        }));
    }

    void write() {
        leader.ifPresent(source -> {
            acknowledged.add(new Write(source.id, random.nextBoolean() ? source.tree.flaws() : Set.of()));
            serving().forEach(this::catchUp);
        });
    }

    private void catchUp(Voter voter) {
        Set<Integer> missed = new HashSet<>(voter.tree.missed());
        for (int write = voter.tree.writes(); write < acknowledged.size(); write++) {
            if (!voter.tree.flaws().containsAll(acknowledged.get(write).needs())) {
                missed.add(write);
            }
        }
        voter.tree = new Tree(acknowledged.size(), voter.tree.flaws(), missed);
    }

    List<Voter> serving() {
        return voters.stream().filter(voter -> voter.serves).toList();
    }

    /** @param silence the chance that an answer is lost */
    void examine(Voter voter, double silence) {
        SelfResync decision = ask(voter, silence);
        if (voter.isUp && voter.isDamaged) {
            order(voter, new Order(Map.of(), ids), decision);
        } else if (voter.serves) {
            TreeGroups.of(voter.id, "1", digests(voter), config.voters(), decision.peers())
                    .ifPresent(found -> {
                        if (!leader.equals(Optional.of(voter))) {
                            voter.lineage = voter.lineage.after(found, voter.id, config.voters());
                        }
                        if (!found.groups().getFirst().contains(voter.id)) {
                            order(voter, new Order(found.largestGroup(), ids), decision);
                        }
                    });
        }
    }

    private void order(Voter voter, Order order, SelfResync decision) {
        if (judge(voter, order, decision)) {
            voter.order = Optional.of(order);
            stop(voter);
            assertThat(leader)
                    .as("a leader after %s has left for its repair", voter.id)
                    .isPresent();
        } else {
            seen.merge(order.majority().isEmpty() ? "damaged, waits" : "differs, serves", 1, Integer::sum);
        }
    }

    private static boolean judge(Voter voter, Order order, SelfResync decision) {
        return (order.majority().isEmpty()
                        ? decision.afterDamage()
                        : decision.fromAgreeing(order.majority(), voter.lineage))
                .yes();
    }

    private void carryOut(Voter voter, Order order) {
        voter.order = Optional.empty();
        if (!judge(voter, order, ask(voter, 0))) {
            seen.merge("order dropped", 1, Integer::sum);
            return;
        }
        assertThat(isRestoring).as("a restore").isFalse();
        assertThat(serving()).doesNotContain(voter).hasSizeGreaterThanOrEqualTo(config.majority());
        Tree source = leader.orElseThrow().tree;
        if (order.majority().isEmpty()) {
            assertThat(serving())
                    .as("the voters that confirm the leader's tree")
                    .filteredOn(other -> other.tree.equals(source))
                    .hasSizeGreaterThanOrEqualTo(config.majority());
        } else {
            checkThatTheLeaderIsBetter(voter, order, source);
        }
        seen.merge(order.majority().isEmpty() ? "damaged, healed" : "differs, healed", 1, Integer::sum);
        voter.tree = Tree.EMPTY;
        voter.lineage = Lineage.unknown(newId());
        voter.isDamaged = false;
        voter.isEmpty = true;
    }

    private void checkThatTheLeaderIsBetter(Voter voter, Order order, Tree source) {
        assertThat(IntStream.range(0, acknowledged.size()))
                .as("the writes that %s has acknowledged and loses", voter.id)
                .noneMatch(write -> acknowledged.get(write).leader().equals(voter.id)
                        && voter.tree.has(write)
                        && !source.has(write));
        assertThat(source.flaws())
                .as("the flaws that %s gets, apart from those after its decision", voter.id)
                .allMatch(flaw -> flaw >= order.at() || voter.tree.flaws().contains(flaw));
    }

    private SelfResync ask(Voter asking, double silence) {
        Map<MemberId, Peer> peers = new TreeMap<>();
        voters.stream()
                .filter(voter -> voter.isUp && !voter.equals(asking) && random.nextDouble() >= silence)
                .forEach(voter -> peers.put(
                        voter.id,
                        new Peer(
                                leader.filter(_ -> voter.serves).map(source -> source.id),
                                Optional.of(config),
                                ENSEMBLE,
                                isRestoring,
                                "1",
                                Optional.of(digests(voter)).filter(_ -> voter.serves),
                                0)));
        return new SelfResync(asking.id, ENSEMBLE, peers);
    }

    private TreeDigests digests(Voter voter) {
        return new TreeDigests(
                voter.lineage.id(),
                epoch,
                Map.of("0x" + Integer.toHexString(voter.tree.writes()), voter.tree.digest()),
                Map.of());
    }
}
