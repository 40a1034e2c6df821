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
 * @param withAcls for the same zxids, a digest that also covers the ACLs; empty before version 0.7.0
 */
public record TreeDigests(String lineage, long epoch, Map<String, String> byZxid, Map<String, String> withAcls)
        implements JsonObject {

    public TreeDigests {
        byZxid = Collections.unmodifiableSortedMap(new TreeMap<>(byZxid));
        withAcls = Collections.unmodifiableSortedMap(new TreeMap<>(withAcls));
    }

    /** Whether the trees differed at a zxid of the same term. */
    boolean contradicts(TreeDigests other) {
        return epoch == other.epoch && (differ(byZxid, other.byZxid) || differ(withAcls, other.withAcls));
    }

    private static boolean differ(Map<String, String> some, Map<String, String> others) {
        return some.entrySet().stream()
                .anyMatch(own ->
                        !others.getOrDefault(own.getKey(), own.getValue()).equals(own.getValue()));
    }
}
