package io.arkeeper.core.data;

import io.arkeeper.core.json.JsonObject;
import java.util.List;

/**
 * What a deletion would remove.
 *
 * @param first the first 20 paths
 * @param atomic whether one transaction deletes all of it
 * @param fingerprint differs after any change in the subtree
 */
public record DeletionPreview(
        String path, long znodes, long ephemerals, List<String> first, boolean atomic, String fingerprint)
        implements JsonObject {}
