package io.arkeeper.core.healing;

import io.arkeeper.core.json.JsonObject;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The digests that a serving member's tree had at some zxids of its present term: the last one, and the last multiple of each
 * power of two. So two members have one zxid in common although neither stands still.
 *
 * @param lineage see {@link Lineage#id}
 * @param byZxid the epoch's zxid 0 stands for the tree before its first transaction
 */
public record TreeDigests(String lineage, long epoch, Map<String, String> byZxid) implements JsonObject {

    public TreeDigests {
        byZxid = Collections.unmodifiableSortedMap(new TreeMap<>(byZxid));
    }

    /** Whether the trees differed at a zxid of the same term. */
    boolean contradicts(TreeDigests other) {
        return epoch == other.epoch
                && byZxid.entrySet().stream()
                        .anyMatch(own -> !other.byZxid
                                .getOrDefault(own.getKey(), own.getValue())
                                .equals(own.getValue()));
    }
}
