package io.arkeeper.core.healing;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The trees of a member and of the voters at one zxid.
 *
 * @param groups the members with equal trees; the largest first
 * @param lineages of all members in the groups
 * @param differsInAcls whether some groups differ in nothing but ACLs
 */
public record TreeGroups(
        long epoch,
        String zxid,
        List<SortedSet<MemberId>> groups,
        Map<MemberId, String> lineages,
        boolean differsInAcls) {

    /**
     * Compares the voters that have the same version and term. Empty if there is none, or if they have no zxid in common yet.
     */
    public static Optional<TreeGroups> of(
            MemberId self, String version, TreeDigests own, Set<MemberId> voters, Map<MemberId, Peer> peers) {
        SortedMap<MemberId, TreeDigests> all = new TreeMap<>(Map.of(self, own));
        peers.forEach((id, peer) -> peer.digests()
                .filter(digests -> voters.contains(id)
                        && peer.serves()
                        && peer.version().equals(version)
                        && digests.epoch() == own.epoch())
                .ifPresent(digests -> all.put(id, digests)));
        return own.byZxid().keySet().stream()
                .filter(zxid -> all.size() > 1
                        && all.values().stream().allMatch(each -> each.byZxid().containsKey(zxid)))
                .max(Comparator.comparing(Long::decode))
                .map(zxid -> at(zxid, own.epoch(), all));
    }

    private static TreeGroups at(String zxid, long epoch, SortedMap<MemberId, TreeDigests> all) {
        Map<MemberId, String> lineages = new TreeMap<>();
        all.forEach((id, digests) -> lineages.put(id, digests.lineage()));
        List<SortedSet<MemberId>> byData =
                grouped(all, digests -> digests.byZxid().get(zxid));
        List<SortedSet<MemberId>> groups =
                all.values().stream().allMatch(each -> each.withAcls().containsKey(zxid))
                        ? grouped(all, digests -> digests.withAcls().get(zxid))
                        : byData;
        return new TreeGroups(epoch, zxid, groups, lineages, !groups.equals(byData));
    }

    private static List<SortedSet<MemberId>> grouped(
            SortedMap<MemberId, TreeDigests> all, Function<TreeDigests, String> digest) {
        Map<String, SortedSet<MemberId>> byDigest = new LinkedHashMap<>();
        all.forEach((id, digests) -> byDigest.computeIfAbsent(digest.apply(digests), _ -> new TreeSet<>())
                .add(id));
        return byDigest.values().stream()
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .toList();
    }

    public boolean differs() {
        return groups.size() > 1;
    }

    /** Whether every voter took part, and all trees are equal. */
    public boolean allAgree(Set<MemberId> voters) {
        return !differs() && groups.getFirst().containsAll(voters);
    }

    /** The group that is a quorum of voters, if there is one. It need not be the first, because observers count there. */
    public Optional<SortedSet<MemberId>> quorum(EnsembleConfig config) {
        return groups.stream().filter(config::isQuorum).findAny();
    }

    /** The members of the largest group, with their lineages. */
    public Map<MemberId, String> largestGroup() {
        Map<MemberId, String> group = new TreeMap<>(lineages);
        group.keySet().retainAll(groups.getFirst());
        return group;
    }

    /** Whether it shows the same as another, at whatever zxid. */
    public boolean repeats(TreeGroups earlier) {
        return epoch == earlier.epoch && groups.equals(earlier.groups) && lineages.equals(earlier.lineages);
    }
}
