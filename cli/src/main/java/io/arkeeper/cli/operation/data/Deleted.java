package io.arkeeper.cli.operation.data;

import io.arkeeper.core.json.JsonObject;

/** A subtree that was deleted completely. */
public record Deleted(String path, long znodes, boolean atomic) implements JsonObject {}
