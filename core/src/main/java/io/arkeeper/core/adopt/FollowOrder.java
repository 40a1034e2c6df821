package io.arkeeper.core.adopt;

import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import java.util.List;
import java.util.Map;

/**
 * Tells a member which ensemble to follow.
 *
 * @param addresses by host, if members have no name server or the names are about to change
 * @param down the hosts of servers whose pods do not run; they count as ended until they answer
 */
public record FollowOrder(
        OldServers servers,
        @Json(flat = true) OldCredentials credentials,
        Map<String, String> addresses,
        List<String> down)
        implements JsonObject {
    public static final String PATH = "/adopt/follow";

    /** Bytes of its JSON; enough for a trust store with all public CAs. */
    public static final int LONGEST = 1 << 20;

    public FollowOrder(OldServers servers, OldCredentials credentials, Map<String, String> addresses) {
        this(servers, credentials, addresses, List.of());
    }

    /** This order; where it has no credentials, with those of an earlier one. */
    public FollowOrder after(FollowOrder earlier) {
        return credentials.equals(OldCredentials.NONE)
                ? new FollowOrder(servers, earlier.credentials, addresses, down)
                : this;
    }

    static FollowOrder from(Tree fields) {
        String text = fields.requiredText("servers");
        OldServers servers = fields.parse("servers", "old servers", () -> OldServers.parse(text));
        return fields.as(FollowOrder.class, Map.of("servers", servers));
    }

    @Override
    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("servers", servers.text())
                .put("addresses", addresses)
                .put("down", down)
                .putAll(credentials)
                .toMap();
    }
}
