package io.arkeeper.core.volumes;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Which old server's volume each new member gets.
 *
 * <p><b>Invariant:</b> every majority of the new members that have data includes a volume with all acknowledged writes.
 * An acknowledged write is on a majority of the old volumes, so the new ensemble starts with the old size. An even size
 * loses one server: a majority of the rest still meets every majority of the old ensemble. A member without a volume
 * has no vote until it is synced.
 */
public sealed interface VolumeChoice {

    /** @param sources the old server's ordinal by the new member's; the other members start empty */
    record Chosen(int servers, SortedMap<Integer, Integer> sources) implements VolumeChoice {}

    /** Fewer volumes are usable than the new ensemble needs to elect a leader. */
    record NoMajority(int usable, int needed) implements VolumeChoice {}

    /** Most volumes are behind. They may be left from a larger ensemble, and could then elect a leader with old data. */
    record SizeNeeded() implements VolumeChoice {}

    /**
     * @param replicas how many servers the old ensemble last had, where that is known
     * @param claimed one more than the highest ordinal that has a claim
     * @param zxids the last zxid on each usable volume, by ordinal
     */
    static VolumeChoice of(OptionalInt replicas, int claimed, Map<Integer, Long> zxids) {
        int old = replicas.orElse(claimed);
        int servers = serversFor(old);
        int majority = servers / 2 + 1;
        List<Integer> taken = zxids.keySet().stream()
                .filter(ordinal -> ordinal < old)
                .sorted(Comparator.<Integer, Long>comparing(zxids::get)
                        .reversed()
                        .thenComparing(ordinal -> ordinal))
                .limit(servers)
                .toList();
        if (taken.size() < majority) {
            return new NoMajority(taken.size(), majority);
        }
        boolean mostAreNewest = zxids.get(taken.get(majority - 1)).equals(zxids.get(taken.getFirst()));
        if (replicas.isEmpty() && (!mostAreNewest || zxids.size() < claimed)) {
            return new SizeNeeded();
        }
        SortedMap<Integer, Integer> sources = new TreeMap<>();
        for (int ordinal : taken) {
            sources.put(ordinal < servers ? ordinal : firstFree(taken), ordinal);
        }
        return new Chosen(servers, sources);
    }

    /** The size that the new ensemble starts with. */
    static int serversFor(int old) {
        return old % 2 == 0 ? old - 1 : old;
    }

    private static int firstFree(List<Integer> taken) {
        return IntStream.iterate(0, ordinal -> ordinal + 1)
                .filter(ordinal -> !taken.contains(ordinal))
                .findFirst()
                .orElseThrow();
    }
}
