package io.arkeeper.member.peers;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.MemberIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A member and the address of its pod: the answer at {@link #PATH}, and what a starting member asks there with. */
public record MemberAddress(MemberId id, InetAddress address) {

    public static final String PATH = "/api/v1/address";

    private static final Pattern QUERY = Pattern.compile("id=([0-9]{1,3})&address=([0-9a-fA-F.:]{2,45})");

    /** @param any a member of the same ensemble */
    public String json(MemberIdentity any) throws IOException {
        return JSON.std
                .composeString()
                .startObject()
                .put("namespace", any.namespace())
                .put("pod", any.podName(id))
                .put("id", id.value())
                .put("address", literal())
                .end()
                .finish();
    }

    /** Empty if the text is not understood, or is not about a member of the same ensemble as {@code any}. */
    static Optional<MemberAddress> ofJson(String json, MemberIdentity any) {
        try {
            Map<String, Object> fields = JSON.std.mapFrom(json);
            return of(String.valueOf(fields.get("id")), String.valueOf(fields.get("address")))
                    .filter(member -> any.namespace().equals(fields.get("namespace"))
                            && any.podName(member.id).equals(fields.get("pod")));
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    String query() {
        return "id=%s&address=%s".formatted(id, literal());
    }

    /** Empty if the query is not understood. */
    public static Optional<MemberAddress> ofQuery(String query) {
        Matcher matcher = QUERY.matcher(query);
        return matcher.matches() ? of(matcher.group(1), matcher.group(2)) : Optional.empty();
    }

    private static Optional<MemberAddress> of(String id, String address) {
        try {
            int number = Integer.parseInt(id);
            return number < 1 || number > 2 * MemberId.MOST // voters and observers
                    ? Optional.empty()
                    : Optional.of(new MemberAddress(new MemberId(number), InetAddress.ofLiteral(address)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Without the scope of an IPv6 address, which means nothing in another pod. */
    private String literal() {
        return address.getHostAddress().replaceFirst("%.*", "");
    }
}
