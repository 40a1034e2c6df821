package io.arkeeper.core.start;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.Role;
import io.arkeeper.core.Topology;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.Forming;
import io.arkeeper.core.forming.FormingDecision;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.forming.PeerStatement.Silent;
import io.arkeeper.core.identity.SameEnsembleCheck;
import io.arkeeper.core.identity.SameEnsembleDecision;
import io.arkeeper.core.membership.Scale;
import io.arkeeper.core.start.StartDecision.Form;
import io.arkeeper.core.start.StartDecision.Join;
import io.arkeeper.core.start.StartDecision.Restart;
import io.arkeeper.core.start.StartDecision.ServerConfig;
import io.arkeeper.core.start.StartDecision.SetAside;
import io.arkeeper.core.start.StartDecision.Wait;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether a member starts, and with which configuration. It puts {@link SameEnsembleCheck} and {@link Forming}
 * together.
 *
 * <p><b>Invariants</b>, checked by {@code EnsembleLifeTest}:
 *
 * <ol>
 *   <li>The configuration of a volume with data never goes back. It takes a newer one from each member of its ensemble.
 *   <li>A member outside that configuration has no vote until a leader adds it.
 *   <li>A new ensemble needs an answer from each pod of the StatefulSet, because {@code kubectl scale} changes no value.
 *   <li>A member with data waits neither for a silent member nor for the API server.
 * </ol>
 *
 * @param own what the member's volume holds
 * @param hasDatabase whether a server can start from it; the empty database of a new ensemble counts
 * @param topology with the sizes in the mounted ConfigMap
 * @param pods the size of the voters' StatefulSet, as far as it is known
 */
public record Starting(MemberIdentity self, DiskFinding own, boolean hasDatabase, Topology topology, Scale pods) {

    private static final int MOST_VOTERS = 7;
    private static final int FEWEST_OF_SEVERAL = 3;

    /** Whether it starts with its data unless another ensemble answers, and so needs only one short round of questions. */
    public boolean restarts() {
        return hasDatabase && ownConfig().has(self.id());
    }

    private EnsembleConfig ownConfig() {
        return own.config().orElseGet(topology::initialConfig);
    }

    /** The members to ask. A single server asks the next two as well, which each larger ensemble has. */
    public Set<MemberId> asked() {
        Set<MemberId> ids = expected();
        ids.addAll(alwaysAsked(own, topology));
        return ids;
    }

    /** Those that are asked whatever Kubernetes says. */
    public static Set<MemberId> alwaysAsked(DiskFinding own, Topology topology) {
        Set<MemberId> ids = new TreeSet<>(Forming.concerned(own, topology));
        ordinals(FEWEST_OF_SEVERAL).forEach(ids::add);
        return ids;
    }

    /** Whether a decision is outdated, because the StatefulSet turns out to have further pods. */
    public boolean needsMoreAnswersFor(Scale now) {
        return !expected().containsAll(new Starting(self, own, hasDatabase, topology, now).expected());
    }

    private Set<MemberId> expected() {
        Set<MemberId> ids = new TreeSet<>(Forming.concerned(own, topology));
        if (pods instanceof Scale.Replicas(int count)) {
            ordinals(Math.min(count, MOST_VOTERS)).forEach(ids::add);
        }
        return ids;
    }

    /** The ids that a voter can have. */
    public static List<MemberId> possibleVoters() {
        return ordinals(MOST_VOTERS).toList();
    }

    private static Stream<MemberId> ordinals(int count) {
        return IntStream.range(0, count).mapToObj(MemberId::ofOrdinal);
    }

    /** @param answers of the members that are {@link #asked()} */
    public StartDecision decide(SortedMap<MemberId, PeerStatement> answers) {
        Set<MemberId> expected = expected();
        SortedMap<MemberId, PeerStatement> peers = new TreeMap<>(answers);
        peers.entrySet().removeIf(peer -> peer.getValue() instanceof Silent && !expected.contains(peer.getKey()));
        if (!hasDatabase) {
            return formOrJoin(peers);
        }
        return switch (SameEnsembleCheck.judge(self, own, peers)) {
            case SameEnsembleDecision.Start start
            when restarts() ->
                new Restart(new ServerConfig(ownConfig(), newest(own.ensemble(), ownConfig(), peers)), start.reason());
            case SameEnsembleDecision.Start _ -> formOrJoin(peers);
            case SameEnsembleDecision.SetAside(String reason) -> new SetAside(reason);
            case SameEnsembleDecision.Wait wait -> new Wait(new Obstacle(wait.cause(), wait.reason()));
        };
    }

    private static EnsembleConfig newest(
            Optional<EnsembleId> ensemble, EnsembleConfig known, SortedMap<MemberId, PeerStatement> peers) {
        return peers.values().stream()
                .flatMap(peer -> peer.configOf(ensemble).stream())
                .filter(config -> config.version() > known.version())
                .max(Comparator.comparingLong(EnsembleConfig::version))
                .orElse(known);
    }

    private StartDecision formOrJoin(SortedMap<MemberId, PeerStatement> peers) {
        return switch (Forming.decide(self, own, topology, peers)) {
            case FormingDecision.Form(var newEnsemble) ->
                new Form(newEnsemble, Forming.mayElect(newEnsemble, self, peers));
            case FormingDecision.Join(var config, var ensemble) ->
                new Join(
                        new ServerConfig(seated(config), config),
                        ensemble.or(() -> own.ensemble().filter(_ -> hasDatabase)));
            case FormingDecision.Wait wait -> new Wait(new Obstacle(wait.cause(), wait.reason()));
        };
    }

    /** An entry that the member gives itself is not committed. Version 0 lets each committed configuration replace it. */
    private EnsembleConfig seated(EnsembleConfig config) {
        return (config.has(self.id()) ? config : config.with(topology.seat(self.id(), Role.OBSERVER))).atVersion(0);
    }

    /**
     * The answers of this round, in which a silent member keeps the data of another ensemble that it reported before.
     * Otherwise its restart would hand the service to the ensemble that waits for it. One that was scaled away is
     * forgotten.
     */
    public SortedMap<MemberId, PeerStatement> remembering(
            SortedMap<MemberId, PeerStatement> before, SortedMap<MemberId, PeerStatement> now) {
        SortedMap<MemberId, PeerStatement> answers = new TreeMap<>(now);
        answers.replaceAll((id, peer) -> hasDatabase
                        && hasPod(id)
                        && peer instanceof Silent
                        && before.get(id) instanceof Answered last
                        && last.holdsDataOfOtherEnsembleThan(own.ensemble())
                ? new Answered(last.content(), last.servers(), last.config(), false, last.ensemble())
                : peer);
        return answers;
    }

    private boolean hasPod(MemberId id) {
        return (pods instanceof Scale.Replicas(int count) && !id.isObserver())
                ? id.ordinal() < count
                : expected().contains(id);
    }
}
