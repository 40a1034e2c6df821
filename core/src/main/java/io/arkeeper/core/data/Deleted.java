package io.arkeeper.core.data;

import io.arkeeper.core.json.JsonObject;

/** A subtree that was deleted completely. */
public record Deleted(String path, long znodes, boolean atomic) implements JsonObject {}
