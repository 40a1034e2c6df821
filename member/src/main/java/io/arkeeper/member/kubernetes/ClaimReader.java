package io.arkeeper.member.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.member.kubernetes.ApiServer.Reply;
import io.arkeeper.member.kubernetes.ApiServer.Silence;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads PVCs of the member's namespace from Kubernetes' API. It finds none without a token or the permission. Each request
 * takes a few seconds at most, and ends with an {@link IOException} if asking again may help.
 */
public record ClaimReader(ApiServer api, String namespace) {

    public record Claim(String name, Map<?, ?> labels) {}

    public boolean exists(String name) throws IOException {
        return get("/" + name).containsKey("metadata");
    }

    /** @param selector as in {@code app=zookeeper} */
    public List<Claim> labelled(String selector) throws IOException {
        List<Claim> claims = new ArrayList<>();
        if (get("?labelSelector=" + URLEncoder.encode(selector, UTF_8)).get("items") instanceof List<?> items) {
            for (Object item : items) {
                if (item instanceof Map<?, ?> claim
                        && claim.get("metadata") instanceof Map<?, ?> metadata
                        && metadata.get("name") instanceof String name
                        && metadata.get("labels") instanceof Map<?, ?> labels) {
                    claims.add(new Claim(name, labels));
                }
            }
        }
        return claims;
    }

    private Map<String, Object> get(String suffix) throws IOException {
        try {
            Reply reply = api.get("/api/v1/namespaces/%s/persistentvolumeclaims%s".formatted(namespace, suffix));
            return switch (reply.status()) {
                case 200 -> JSON.std.mapFrom(reply.body());
                case 403, 404 -> Map.of();
                default -> throw new IOException("Kubernetes answers " + reply.status());
            };
        } catch (Silence e) {
            if (e.isPassing()) {
                throw new IOException(e.getMessage(), e);
            }
            return Map.of();
        }
    }
}
