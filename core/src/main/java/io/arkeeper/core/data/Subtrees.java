package io.arkeeper.core.data;

import io.arkeeper.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The largest and the fastest growing subtrees, by two samples of one member.
 *
 * @param from the time of the earlier sample. If no member has a sample, both times and both lists are empty
 */
public record Subtrees(Optional<Instant> from, Optional<Instant> to, List<Subtree> largest, List<Subtree> growing)
        implements JsonObject {}
