package io.arkeeper.core.history;

import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import java.util.Base64;

/**
 * A znode at one moment.
 *
 * @param base64 its data
 * @param acl as zkCli's {@code setAcl} takes it, but without the hashes of passwords
 * @param mode see {@link ZnodeChange}
 */
public record PastZnode(@Json(name = "data") String base64, String acl, String mode) implements JsonObject {
    public byte[] data() {
        return Base64.getDecoder().decode(base64);
    }
}
