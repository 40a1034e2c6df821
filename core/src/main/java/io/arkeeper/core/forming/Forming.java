package io.arkeeper.core.forming;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Topology;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.FormingDecision.Form;
import io.arkeeper.core.forming.FormingDecision.Join;
import io.arkeeper.core.forming.FormingDecision.Wait;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.forming.PeerStatement.Silent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what a member without data does: form an ensemble, join one, or wait.
 *
 * <p><b>Invariant:</b> a new ensemble is formed only if none of its members can hold the data of an older one.
 * Therefore:
 *
 * <ol>
 *   <li>If any peer has data, or knows of an ensemble, the member <em>joins</em>. It does not vote before it is synced,
 *       so a wrong join costs time, never data.
 *   <li>To <em>form</em> an ensemble, every other member of the first configuration must say that it never served. A
 *       majority is not enough: of three members, two with empty volumes are a majority while the one with the data
 *       restarts, and two new pods of a scale-up from one to three are a majority without the only one that has data.
 *   <li>All must mean the same ensemble: the configuration of a member that already started to form one applies to the
 *       others, and of several, that of member 0. Each member of it must have been asked and must expect at least as many servers. A member that expects
 *       fewer would form its own ensemble without asking the others.
 *   <li>No answer (no DNS record, no connection, an error) means <em>wait</em>, never "does not exist".
 *   <li>They also agree on the ensemble's id, which no other ensemble has: the one that the empty volume of the lowest
 *       voter proposes. The proposal is on that volume before any other member reads it, and a member that starts to
 *       form stores the configuration and the id together.
 *   <li>Peers of two ensembles are never treated as one: the ensemble that serves counts. While none serves, or members
 *       of two ensembles do, this member waits.
 *   <li>An observer never forms an ensemble. If it knows of one, its answer counts like any other. If it does not
 *       answer, the others do not wait for it, because no node may have room for it.
 * </ol>
 *
 * <p>Forming takes two steps. {@link FormingDecision.Form} means: write the first configuration to the volume. A member
 * takes part in an election only when {@link #mayElect} says that all have written the same one. Otherwise a member
 * that had reported an empty volume could restart with {@code servers=1} and form an ensemble of its own.
 *
 * <p>A single server that lost its volume forms a new ensemble, because no other member is expected to answer.
 *
 * <p>Once an ensemble exists, a member with data restarts without asking the others. Only an answer from another
 * ensemble can delay it, see {@link io.arkeeper.core.identity.SameEnsembleCheck}. So a member that is down delays only
 * the very first start.
 */
public final class Forming {

    private Forming() {}

    /**
     * The members to ask, this one included: the wanted ones, and those of a configuration whose forming has started.
     */
    public static Set<MemberId> concerned(DiskFinding own, Topology topology) {
        Set<MemberId> ids = new TreeSet<>(topology.wantedConfig().seats().keySet());
        own.config().map(EnsembleConfig::voters).ifPresent(ids::addAll);
        return ids;
    }

    /**
     * @param self the member that asks
     * @param own what its volume holds: no data, or that of a member that was removed
     * @param topology the wanted ensemble
     * @param peers every other ordinal below {@code servers}, every other voter of the volume's own configuration, the
     *     observers, and all other known members, by id
     */
    public static FormingDecision decide(
            MemberIdentity self, DiskFinding own, Topology topology, SortedMap<MemberId, PeerStatement> peers) {
        if (answers(peers).anyMatch(Answered::knowsOfAnEnsemble)) {
            return joinOrWait(self, own, peers);
        }
        if (own.content() == DiskContent.AWAITING_SYNC) {
            return new Wait(
                    Cause.EMPTY_VOLUME,
                    waitingFor(
                            self,
                            "this volume belonged to an ensemble and has lost its data; no new ensemble is formed",
                            peers,
                            answer -> answer.content().neverServed()));
        }
        SortedMap<MemberId, PeerStatement> voters = new TreeMap<>(peers);
        voters.keySet().removeIf(MemberId::isObserver);
        List<MemberId> silent = voters.entrySet().stream()
                .filter(peer -> peer.getValue() instanceof Silent)
                .map(Map.Entry::getKey)
                .toList();
        if (!silent.isEmpty()) {
            return new Wait(
                    Cause.FORMING,
                    waitingFor(
                            self,
                            "a new ensemble of %d is formed once every member reports an empty volume"
                                    .formatted(topology.servers()),
                            voters,
                            answer -> true));
        }
        return formTogether(self, own, topology, voters);
    }

    private static FormingDecision joinOrWait(
            MemberIdentity self, DiskFinding own, SortedMap<MemberId, PeerStatement> peers) {
        List<Answered> knowing =
                answers(peers).filter(Answered::knowsOfAnEnsemble).toList();
        Set<EnsembleId> serving = ensembles(knowing, Answered::serving);
        Set<EnsembleId> existing = serving.isEmpty() ? ensembles(knowing, answer -> true) : serving;
        if (existing.size() > 1) {
            return new Wait(
                    Cause.MIXED_ENSEMBLES,
                    "members of different ensembles %s (%s); joining once only one of them serves"
                            .formatted(
                                    serving.isEmpty() ? "answer and none serves" : "serve", byEnsemble(self, peers)));
        }
        Optional<EnsembleId> ensemble = existing.stream().findFirst();
        if (own.content().isDatabase()
                && own.ensemble().isPresent()
                && ensemble.isPresent()
                && !own.ensemble().equals(ensemble)) {
            return new Wait(
                    Cause.OTHER_ENSEMBLE,
                    "this volume holds data of ensemble %s, but %s"
                            .formatted(own.ensemble().get(), byEnsemble(self, peers)));
        }
        Optional<EnsembleId> syncedBy = serving.stream().findFirst();
        Stream<EnsembleConfig> ofPeers = knowing.stream()
                .filter(answer -> !answer.belongsToOtherEnsembleThan(ensemble))
                .filter(answer -> serving.isEmpty()
                        ? !(answer.awaitsSync() && own.content().isDatabase())
                        : answer.serving())
                .flatMap(answer -> answer.config().stream());
        // A member that was removed may know better than one that was down meanwhile.
        return Stream.concat(ofPeers, own.config().filter(_ -> own.content().isDatabase()).stream())
                .max(Comparator.comparingLong(EnsembleConfig::version))
                .<FormingDecision>map(config -> new Join(config, syncedBy))
                .orElseGet(() -> new Wait(
                        Cause.EMPTY_VOLUME,
                        waitingFor(
                                self,
                                "an ensemble exists, but no member that answers knows its configuration",
                                peers,
                                answer -> false)));
    }

    private static Set<EnsembleId> ensembles(List<Answered> knowing, Predicate<Answered> which) {
        return knowing.stream()
                .filter(which)
                .flatMap(answer -> answer.ensemble().stream())
                .collect(Collectors.toSet());
    }

    private static String byEnsemble(MemberIdentity self, SortedMap<MemberId, PeerStatement> peers) {
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue() instanceof Answered answer
                        && answer.knowsOfAnEnsemble()
                        && answer.ensemble().isPresent())
                .map(peer -> "%s belongs to %s"
                        .formatted(
                                self.podName(peer.getKey()),
                                ((Answered) peer.getValue()).ensemble().orElseThrow()))
                .collect(Collectors.joining(", "));
    }

    private static FormingDecision formTogether(
            MemberIdentity self, DiskFinding own, Topology topology, SortedMap<MemberId, PeerStatement> peers) {
        List<NewEnsemble> started = Stream.concat(
                        own.config().map(config -> new NewEnsemble(config, own.ensemble())).stream(),
                        answers(peers).flatMap(answer -> startedBy(answer).stream()))
                // The first leader gives the configuration a version, which means nothing to a member outside it.
                .map(each -> each.config().voters().contains(self.id())
                        ? each
                        : new NewEnsemble(each.config().atVersion(0), each.ensemble()))
                .distinct()
                .toList();
        if (started.size() > 1) {
            return chosenByFirst(started, self, own, peers)
                    .map(chosen -> formStarted(chosen, self, peers))
                    .orElseGet(() -> new Wait(
                            Cause.MIXED_ENSEMBLES,
                            "members started to form different ensembles (%s); empty the volumes of one of them"
                                    .formatted(started.stream()
                                            .map(Forming::named)
                                            .collect(Collectors.joining(" and ")))));
        }
        if (started.size() == 1) {
            return formStarted(started.getFirst(), self, peers);
        }
        if (!topology.wanted().contains(self.id())) {
            return new Wait(
                    Cause.FORMING,
                    self.isObserver()
                            ? "an observer never forms an ensemble; waiting for one to join"
                            : "ordinal %d is beyond servers=%d; waiting for an ensemble to join"
                                    .formatted(self.ordinal(), topology.servers()));
        }
        List<String> otherViews = views(self, peers, answer -> answer.servers() != topology.servers());
        if (!otherViews.isEmpty()) {
            return new Wait(
                    Cause.FORMING,
                    "servers is %d here, but %s; waiting until all read the same ConfigMap"
                            .formatted(topology.servers(), String.join(", ", otherViews)));
        }
        return formNew(topology.initialConfig(), self, own, peers);
    }

    /**
     * The size changed while members began to form. If all have the id of member 0, its volume has written at most one of
     * these configurations, and no member can have begun to elect with another. Until it has, the smallest counts.
     */
    private static Optional<NewEnsemble> chosenByFirst(
            List<NewEnsemble> started, MemberIdentity self, DiskFinding own, SortedMap<MemberId, PeerStatement> peers) {
        MemberId first = MemberId.ofOrdinal(0);
        Optional<Answered> answer = answers(peers, first);
        Optional<EnsembleId> id = first.equals(self.id()) ? own.ensemble() : answer.flatMap(Answered::ensemble);
        Optional<EnsembleConfig> written = first.equals(self.id()) ? own.config() : answer.flatMap(Answered::config);
        if (id.isEmpty()
                || !started.stream()
                        .allMatch(each ->
                                each.ensemble().equals(id) && each.config().version() == 0)) {
            return Optional.empty();
        }
        return written.map(config -> new NewEnsemble(config.atVersion(0), id))
                .or(() -> started.stream()
                        .min(Comparator.comparingInt(
                                each -> each.config().voters().size())));
    }

    private static Optional<NewEnsemble> startedBy(Answered answer) {
        return answer.config().map(config -> new NewEnsemble(config, answer.ensemble()));
    }

    private static String named(NewEnsemble newEnsemble) {
        return "voters " + newEnsemble.config().voters()
                + newEnsemble.ensemble().map(ensemble -> " of " + ensemble).orElse("");
    }

    private static FormingDecision formNew(
            EnsembleConfig config, MemberIdentity self, DiskFinding own, SortedMap<MemberId, PeerStatement> peers) {
        MemberId lowest = config.voters().iterator().next();
        Optional<EnsembleId> proposal = lowest.equals(self.id())
                ? own.ensemble()
                : answers(peers, lowest).flatMap(Answered::ensemble);
        FormingDecision decision = formIfAllWereAsked(new NewEnsemble(config, proposal), self, peers);
        return decision instanceof Form && proposal.isEmpty()
                ? new Wait(
                        Cause.FORMING,
                        "a new ensemble of %d gets the id that %s proposes; waiting for it"
                                .formatted(config.voters().size(), self.podName(lowest)))
                : decision;
    }

    private static FormingDecision formStarted(
            NewEnsemble started, MemberIdentity self, SortedMap<MemberId, PeerStatement> peers) {
        EnsembleConfig config = started.config();
        if (!config.isVoter(self.id())) {
            return new Wait(
                    Cause.FORMING,
                    "an ensemble of voters %s is being formed; joining it afterwards".formatted(config.voters()));
        }
        List<String> expectingFewer = views(
                self,
                peers,
                answer -> answer.config().isEmpty()
                        && answer.servers() < config.voters().size());
        if (!expectingFewer.isEmpty()) {
            return new Wait(
                    Cause.FORMING,
                    "an ensemble of voters %s is being formed, but %s; waiting until all read the same ConfigMap"
                            .formatted(config.voters(), String.join(", ", expectingFewer)));
        }
        return formIfAllWereAsked(started, self, peers);
    }

    private static FormingDecision formIfAllWereAsked(
            NewEnsemble newEnsemble, MemberIdentity self, SortedMap<MemberId, PeerStatement> peers) {
        EnsembleConfig config = newEnsemble.config();
        List<MemberId> notAsked = config.voters().stream()
                .filter(id -> !id.equals(self.id()) && !peers.containsKey(id))
                .toList();
        return notAsked.isEmpty()
                ? new Form(newEnsemble)
                : new Wait(
                        Cause.FORMING,
                        "an ensemble of voters %s is being formed, and %s were not asked yet"
                                .formatted(config.voters(), notAsked));
    }

    /** The peers that {@code differing} selects, and how many servers each expects. */
    private static List<String> views(
            MemberIdentity self, SortedMap<MemberId, PeerStatement> peers, Predicate<Answered> differing) {
        return peers.entrySet().stream()
                .filter(peer -> peer.getValue() instanceof Answered answer && differing.test(answer))
                .map(peer ->
                        "%s expects %d".formatted(self.podName(peer.getKey()), ((Answered) peer.getValue()).servers()))
                .toList();
    }

    /**
     * Whether a member that has written {@code started} to its volume may elect a leader: once every other voter says
     * that it has written the same. While this says no, ask {@link #decide} again as well, because the others may have
     * elected a leader already.
     */
    public static Verdict mayElect(NewEnsemble started, MemberIdentity self, SortedMap<MemberId, PeerStatement> peers) {
        List<String> missing = started.config().voters().stream()
                .filter(id -> !id.equals(self.id()) && !hasStarted(peers.get(id), started))
                .map(id -> "%s: %s".formatted(self.podName(id), state(peers.get(id))))
                .toList();
        return missing.isEmpty()
                ? Verdict.yes("all members of the new ensemble have started to form it")
                : Verdict.no("a leader is elected once all members have started to form the new ensemble; waiting for "
                        + String.join(", ", missing));
    }

    private static boolean hasStarted(PeerStatement peer, NewEnsemble newEnsemble) {
        return peer instanceof Answered answer
                && answer.content() == DiskContent.FORMING
                && startedBy(answer).equals(Optional.of(newEnsemble));
    }

    private static Stream<Answered> answers(SortedMap<MemberId, PeerStatement> peers) {
        return peers.values().stream().filter(Answered.class::isInstance).map(Answered.class::cast);
    }

    private static Optional<Answered> answers(SortedMap<MemberId, PeerStatement> peers, MemberId id) {
        return peers.get(id) instanceof Answered answer ? Optional.of(answer) : Optional.empty();
    }

    private static String waitingFor(
            MemberIdentity self, String why, SortedMap<MemberId, PeerStatement> peers, Predicate<Answered> satisfied) {
        List<String> missing = new ArrayList<>();
        peers.forEach((id, peer) -> {
            if (!(peer instanceof Answered answer) || !satisfied.test(answer)) {
                missing.add("%s: %s".formatted(self.podName(id), state(peer)));
            }
        });
        return missing.isEmpty() ? why : why + "; waiting for " + String.join(", ", missing);
    }

    private static String state(PeerStatement peer) {
        return switch (peer) {
            case null -> "not asked yet";
            case Silent silent -> silent.reason();
            case Answered answer -> "its volume state is " + answer.content();
        };
    }
}
