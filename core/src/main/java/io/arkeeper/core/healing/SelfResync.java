package io.arkeeper.core.healing;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Verdict;
import io.arkeeper.core.recovery.Resync;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides whether a member replaces its data with the leader's although no user has asked for it.
 *
 * <p><b>Invariants,</b> which {@code HealingSimulationTest} checks:
 *
 * <ol>
 *   <li>A member gives up its data only while the other voters of its ensemble serve as a quorum without it, behind one leader. That
 *       leader has each acknowledged write, so none is lost. A voter whose tree is known to differ from the leader's does not count.
 *   <li>A member whose files allow a start gives them up only for a tree on which a quorum of voters agrees, with the leader among
 *       them.
 *   <li>It does so only if, since all trees last agreed, it has not led and none of those voters got a full copy. Each of their
 *       trees then comes from the agreed one by the same transactions, so they confirm each other. A voter with a copy only repeats
 *       the leader that sent it, and a former leader may have acknowledged writes that only its tree could apply.
 *   <li>A difference in ACLs starts no resync.
 *   <li>What is not known counts as a no.
 *   <li>Nothing heals while a member takes part in a restore. A recovery has no quorum, and an adopting member does not ask.
 * </ol>
 *
 * @param ensemble of the member's volume
 * @param peers the members that answer
 */
public record SelfResync(MemberId self, Optional<EnsembleId> ensemble, Map<MemberId, Peer> peers) {

    /** For a member whose files allow no start. Its damaged files may be the only witness against a leader whose tree is wrong. */
    public Verdict afterDamage() {
        Verdict ofAll = from(peers.keySet());
        Set<MemberId> withLeader = peers.keySet().stream()
                .filter(id -> !differsFromItsLeader(peers.get(id)))
                .collect(Collectors.toSet());
        return ofAll.yes() && !from(withLeader).yes()
                ? Verdict.no(
                        "the trees of the other members differ, and no quorum confirms the leader's; a resync would take that one, so export and compare them first")
                : ofAll;
    }

    private boolean differsFromItsLeader(Peer peer) {
        return peer.leader()
                .map(peers::get)
                .filter(leader -> leader.version().equals(peer.version()))
                .flatMap(Peer::digests)
                .flatMap(ofLeader -> peer.digests().filter(ofLeader::contradicts))
                .isPresent();
    }

    /**
     * Whether the others serve in an epoch that the member may not join, although it has never been in a later one. A flipped bit in
     * its accepted epoch does that, and no election ends it.
     */
    public boolean locksOut(long acceptedEpoch, long currentEpoch) {
        return peers.values().stream()
                .filter(peer -> peer.serves() && isOfSameEnsemble(peer))
                .flatMap(peer -> peer.digests().stream())
                .anyMatch(term -> currentEpoch <= term.epoch() && term.epoch() < acceptedEpoch);
    }

    /** For a member that is not in the largest group. */
    public Verdict afterDifference(TreeGroups comparison, Lineage own) {
        return comparison.differsInAcls()
                ? Verdict.no("the members' ACLs differ, and only an administrator can tell which are right")
                : fromAgreeing(comparison.largestGroup(), own);
    }

    /**
     * For a member whose data differ from those of the others.
     *
     * @param majority see {@link TreeGroups#largestGroup}
     */
    public Verdict fromAgreeing(Map<MemberId, String> majority, Lineage own) {
        if (own.agreed().isEmpty()) {
            return Verdict.no("it has led since all trees last agreed, or does not know when they did");
        }
        if (!own.agreed().entrySet().containsAll(majority.entrySet())) {
            return Verdict.no("a member of the majority got a full copy since all trees last agreed, or may have");
        }
        return from(majority.keySet().stream()
                .filter(id -> Optional.ofNullable(peers.get(id))
                        .flatMap(Peer::digests)
                        .filter(digests -> digests.lineage().equals(majority.get(id)))
                        .isPresent())
                .collect(Collectors.toSet()));
    }

    private Verdict from(Set<MemberId> sources) {
        if (peers.values().stream().anyMatch(Peer::isRestoring)) {
            return Verdict.no("a restore is in progress");
        }
        Map<MemberId, MemberId> serving = new TreeMap<>();
        peers.forEach((id, peer) -> peer.leader()
                .filter(_ -> sources.contains(id) && isOfSameEnsemble(peer))
                .ifPresent(leader -> serving.put(id, leader)));
        Optional<EnsembleConfig> config = peers.values().stream()
                .filter(peer -> peer.serves() && isOfSameEnsemble(peer))
                .flatMap(peer -> peer.config().stream())
                .max(Comparator.comparingLong(EnsembleConfig::version));
        Verdict quorum = Resync.judge(self, config, serving, serving.containsValue(self));
        return quorum.yes() && !serving.keySet().containsAll(serving.values())
                ? Verdict.no("the leader, which would send the copy, is not among the members that agree and answer")
                : quorum;
    }

    private boolean isOfSameEnsemble(Peer peer) {
        return ensemble.isEmpty() || peer.ensemble().equals(ensemble);
    }

    /** The size of the tree that the member would get. */
    public long storedBytes() {
        return peers.values().stream()
                .filter(Peer::serves)
                .mapToLong(Peer::storedBytes)
                .max()
                .orElse(0);
    }
}
