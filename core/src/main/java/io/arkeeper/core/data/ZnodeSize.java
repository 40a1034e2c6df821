package io.arkeeper.core.data;

import io.arkeeper.core.json.JsonObject;

/** @param bytes of the znode's own data */
public record ZnodeSize(String path, long bytes) implements JsonObject {}
