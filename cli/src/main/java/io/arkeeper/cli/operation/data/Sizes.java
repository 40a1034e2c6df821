package io.arkeeper.cli.operation.data;

import io.arkeeper.core.data.Subtree;
import io.arkeeper.core.data.ZnodeSize;
import io.arkeeper.core.json.JsonObject;
import java.util.List;

/**
 * What a subtree holds, with its top znode.
 *
 * @param children the largest 200, the largest first
 */
public record Sizes(String path, long znodes, long bytes, List<Subtree> children, List<ZnodeSize> largestZnodes)
        implements JsonObject {}
