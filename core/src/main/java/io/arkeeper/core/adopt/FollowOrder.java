package io.arkeeper.core.adopt;

import io.arkeeper.core.report.FieldReader;
import io.arkeeper.core.report.FieldWriter;
import java.util.Map;

/**
 * Tells a member which ensemble to follow.
 *
 * @param addresses by host, for local members, which have no name server
 */
public record FollowOrder(OldServers servers, OldCredentials credentials, Map<String, String> addresses) {
    public static final String PATH = "/adopt/follow";

    /** Bytes of its JSON; enough for a trust store with all public CAs. */
    public static final int LONGEST = 1 << 20;

    /** This order; where it has no credentials, with those of an earlier one. */
    public FollowOrder after(FollowOrder earlier) {
        return credentials.equals(OldCredentials.NONE)
                ? new FollowOrder(servers, earlier.credentials, addresses)
                : this;
    }

    public static FollowOrder from(FieldReader fields) {
        String servers = fields.required("servers", FieldReader::text);
        return new FollowOrder(
                fields.parse("servers", "old servers", () -> OldServers.parse(servers)),
                OldCredentials.from(fields),
                fields.object("addresses").map(FieldReader::asTexts).orElse(Map.of()));
    }

    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("servers", servers.text())
                .put("addresses", addresses)
                .putAll(credentials.toMap())
                .toMap();
    }
}
