package io.arkeeper.core.data;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A znode with its data.
 *
 * @param data in Base64; a member's answer has only one piece of it
 */
public record ZnodeDetails(
        String path,
        String data,
        long bytes,
        int version,
        Instant created,
        Instant modified,
        String czxid,
        String mzxid,
        long children,
        Optional<String> ephemeralOwner,
        List<Grant> acl,
        Optional<Integer> aclVersion,
        @Json(flat = true, ifHas = "kind") Optional<Stored> stored)
        implements JsonObject {

    /** @param id of a digest without its hash, as in {@code jane:x} */
    public record Grant(String scheme, String id, String permissions) implements JsonObject {}

    /** @param kind the name of its {@code CreateMode} in lower case, never a sequential one */
    public record Stored(String kind, Optional<Long> ttlMillis, boolean nullData) implements JsonObject {}

    public byte[] content() {
        return Base64.getDecoder().decode(data);
    }

    public ZnodeDetails withContent(byte[] content) {
        String all = Base64.getEncoder().encodeToString(content);
        return new ZnodeDetails(
                path,
                all,
                bytes,
                version,
                created,
                modified,
                czxid,
                mzxid,
                children,
                ephemeralOwner,
                acl,
                aclVersion,
                stored);
    }
}
