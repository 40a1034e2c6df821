package io.arkeeper.core.identity;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.forming.PeerStatement;
import io.arkeeper.core.forming.PeerStatement.Answered;
import io.arkeeper.core.identity.SameEnsembleDecision.SetAside;
import io.arkeeper.core.identity.SameEnsembleDecision.Start;
import io.arkeeper.core.identity.SameEnsembleDecision.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a member starts ZooKeeper with the data on its volume, although members of another ensemble answer.
 *
 * <p>Volume claims that an earlier ensemble left have the names of the present one. ZooKeeper compares only numbers: it
 * takes over the configuration with the higher version, and truncates the log of a member that is ahead of the leader,
 * whichever ensemble they belong to. It would mix two histories without noticing. Therefore:
 *
 * <ol>
 *   <li>If no member of another ensemble answers, the member starts. It waits for no answer: to restart, its own volume
 *       is enough.
 *   <li>If its own ensemble serves, the member starts.
 *   <li>If enough of its voters answer to elect a leader, it starts unless another ensemble has a quorum too. So a
 *       stray volume never delays an ensemble, and two ensembles never begin to serve side by side.
 *   <li>If another ensemble serves and has no entry for this member, its data is outdated: the member moves it aside
 *       and joins as a new one. A voter never does that for a member of its own configuration, which may have formed
 *       that ensemble only because it had lost its volume, unless a restore has replaced the voter's ensemble.
 *   <li>Otherwise only an operator can know which ensemble is the right one, and the member waits.
 * </ol>
 *
 * <p>A volume that does not name its ensemble belongs to any that has an entry for this member. Otherwise the fourth rule
 * applies to it too, because the leader would overwrite its data.
 */
public final class SameEnsembleCheck {

    private final MemberIdentity self;
    private final EnsembleId ensemble;
    private final Optional<EnsembleConfig> ownConfig;
    private final SortedMap<MemberId, Answered> sameEnsemble = new TreeMap<>();
    private final SortedMap<MemberId, Answered> otherEnsembles = new TreeMap<>();

    private SameEnsembleCheck(
            MemberIdentity self,
            EnsembleId ensemble,
            Optional<EnsembleConfig> ownConfig,
            SortedMap<MemberId, PeerStatement> peers) {
        this.self = self;
        this.ensemble = ensemble;
        this.ownConfig = ownConfig;
        peers.forEach((id, peer) -> {
            if (peer instanceof Answered answer) {
                (answer.belongsToOtherEnsembleThan(Optional.of(ensemble)) ? otherEnsembles : sameEnsemble)
                        .put(id, answer);
            }
        });
    }

    /**
     * @param self the member that owns the volume
     * @param own what the volume holds, which is a database
     * @param peers the answers of the others
     */
    public static SameEnsembleDecision judge(
            MemberIdentity self, DiskFinding own, SortedMap<MemberId, PeerStatement> peers) {
        return own.ensemble()
                .map(ensemble -> new SameEnsembleCheck(self, ensemble, own.config(), peers).judge(own.content()))
                .orElseGet(() -> withoutIdentity(self, peers));
    }

    private static SameEnsembleDecision withoutIdentity(MemberIdentity self, SortedMap<MemberId, PeerStatement> peers) {
        List<Answered> serving = peers.values().stream()
                .filter(PeerStatement::serves)
                .map(Answered.class::cast)
                .toList();
        Optional<EnsembleId> named =
                serving.stream().flatMap(answer -> answer.ensemble().stream()).findFirst();
        Optional<EnsembleConfig> theirs = newest(serving.stream().flatMap(answer -> answer.config().stream()));
        return named.isPresent()
                        && theirs.filter(known -> !known.has(self.id())).isPresent()
                ? new SetAside(
                        "this volume holds data without an identity, and ensemble %s, which serves, has no member %s"
                                .formatted(named.get(), self.podName()))
                : new Start("the volume does not say to which ensemble it belongs");
    }

    private SameEnsembleDecision judge(DiskContent content) {
        if (otherEnsembles.isEmpty()) {
            return new Start("no member of another ensemble answers");
        }
        if (sameEnsemble.values().stream().anyMatch(Answered::serving)) {
            return new Start("its ensemble serves");
        }
        // An older configuration may name voters that have left: this member would wait for them, and others for it.
        Optional<EnsembleConfig> config = newest(Stream.concat(
                ownConfig.stream(),
                sameEnsemble.values().stream().flatMap(answer -> answer.configOf(Optional.of(ensemble)).stream())));
        Set<MemberId> electing = electing();
        if (config.filter(known -> known.isQuorum(electing)).isPresent()) {
            return anotherHasQuorum() ? new Wait(choosing()) : new Start("a majority of its ensemble answers");
        }
        List<Answered> serving =
                otherEnsembles.values().stream().filter(Answered::serving).toList();
        boolean one = serving.stream().map(Answered::ensemble).distinct().count() == 1;
        Optional<EnsembleConfig> theirs = newest(serving.stream().flatMap(answer -> answer.config().stream()));
        boolean isRestored =
                serving.stream().anyMatch(answer -> answer.replaces().contains(ensemble.value()));
        return one
                        && (isRestored || content.neverServed() || !listsMemberOfAnother(config))
                        && theirs.filter(known -> !known.has(self.id())).isPresent()
                ? new SetAside("this volume holds data of ensemble %s, but %s, which has no member %s"
                        .formatted(ensemble, byEnsemble(), self.podName()))
                : new Wait(waiting(config, electing, !serving.isEmpty()));
    }

    /**
     * Whether another ensemble than that of the volume serves, or could elect a leader. An operator may then move this
     * member's data aside, even if it leads.
     */
    public static boolean hasRival(MemberIdentity self, EnsembleId ensemble, SortedMap<MemberId, PeerStatement> peers) {
        return new SameEnsembleCheck(self, ensemble, Optional.empty(), peers).anotherHasQuorum();
    }

    private boolean anotherHasQuorum() {
        return otherEnsembles.values().stream().anyMatch(other -> other.serving() || hasQuorum(other.ensemble()));
    }

    private boolean hasQuorum(Optional<EnsembleId> other) {
        SortedMap<MemberId, Answered> members = new TreeMap<>(otherEnsembles);
        members.values().removeIf(answer -> !answer.ensemble().equals(other) || answer.content() != DiskContent.DATA);
        return newest(members.values().stream().flatMap(answer -> answer.config().stream()))
                .filter(config -> config.isQuorum(members.keySet()))
                .isPresent();
    }

    private boolean listsMemberOfAnother(Optional<EnsembleConfig> config) {
        return config.filter(known -> known.isVoter(self.id()))
                .filter(known -> otherEnsembles.keySet().stream().anyMatch(known::has))
                .isPresent();
    }

    private String choosing() {
        return ("this volume belongs to ensemble %s, but %s. Each has a majority of its voters, and only one may serve."
                        + " Run 'arkeeper member resync POD' for the members of the wrong one, which moves their data aside")
                .formatted(ensemble, byEnsemble());
    }

    private static Optional<EnsembleConfig> newest(Stream<EnsembleConfig> configs) {
        return configs.max(Comparator.comparingLong(EnsembleConfig::version));
    }

    private Set<MemberId> electing() {
        Set<MemberId> electing = new TreeSet<>(Set.of(self.id()));
        sameEnsemble.forEach((id, answer) -> {
            if (answer.content() == DiskContent.DATA || answer.content() == DiskContent.FORMING) {
                electing.add(id);
            }
        });
        return electing;
    }

    private String waiting(Optional<EnsembleConfig> config, Set<MemberId> electing, boolean anotherServes) {
        String resync =
                "run 'arkeeper member resync %s', which moves the data on this volume aside".formatted(self.podName());
        return "this volume belongs to ensemble %s, but %s. If that is the right ensemble, %s; otherwise %s"
                .formatted(
                        ensemble,
                        byEnsemble(),
                        anotherServes ? resync : "bring back its other volumes and " + resync,
                        missing(config, electing));
    }

    private String missing(Optional<EnsembleConfig> config, Set<MemberId> electing) {
        List<String> missing = config.stream()
                .flatMap(known -> known.voters().stream())
                .filter(id -> !electing.contains(id))
                .map(self::podName)
                .toList();
        int needed = config.map(EnsembleConfig::majority).orElse(1);
        int present = config.map(known ->
                        (int) known.voters().stream().filter(electing::contains).count())
                .orElse(0);
        return "bring back %s of the volumes of %s that belong to %s"
                .formatted(needed - present, String.join(", ", missing), ensemble);
    }

    /** The members that answer for other ensembles, such as {@code zk-0, zk-1 (serving) belong to 00…}. */
    private String byEnsemble() {
        Map<EnsembleId, List<String>> members = new TreeMap<>(Comparator.comparing(EnsembleId::value));
        otherEnsembles.forEach(
                (id, answer) -> members.computeIfAbsent(answer.ensemble().orElseThrow(), any -> new ArrayList<>())
                        .add(self.podName(id) + (answer.serving() ? " (serving)" : "")));
        return members.entrySet().stream()
                .map(entry -> "%s %s to %s"
                        .formatted(
                                String.join(", ", entry.getValue()),
                                entry.getValue().size() == 1 ? "belongs" : "belong",
                                entry.getKey()))
                .collect(Collectors.joining(" and "));
    }
}
