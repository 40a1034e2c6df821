package io.arkeeper.systemtest.kube.kubeconfig;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Base64;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** An OIDC provider that accepts each refresh token once, as Dex does. Its id token is one that the cluster knows. */
final class RotatingProvider implements AutoCloseable {

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Set<String> unused = ConcurrentHashMap.newKeySet();
    private final String idToken;

    RotatingProvider(String idToken) throws IOException {
        this.idToken = idToken;
        server.createContext(
                "/.well-known/openid-configuration",
                exchange -> send(exchange, 200, "{\"token_endpoint\":\"%s/token\"}".formatted(issuer())));
        server.createContext("/token", this::renew);
        server.start();
    }

    /** An id token that no cluster accepts. */
    static String tokenUntil(Instant expires) {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        return "e30.%s.c2ln"
                .formatted(base64.encodeToString(
                        "{\"exp\":%d}".formatted(expires.getEpochSecond()).getBytes(UTF_8)));
    }

    /** The fields of a kubeconfig's user entry, with this id token and an unused refresh token. */
    String user(String present) {
        return "auth-provider: {name: oidc, config: {client-id: a, idp-issuer-url: '%s', id-token: '%s', refresh-token: %s}}"
                .formatted(issuer(), present, issue());
    }

    private String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private String issue() {
        String token = "refresh-" + UUID.randomUUID();
        unused.add(token);
        return token;
    }

    private void renew(HttpExchange exchange) throws IOException {
        String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        if (unused.remove(form.replaceFirst(".*refresh_token=([^&]*).*", "$1"))) {
            send(exchange, 200, """
                    {"access_token": "a", "token_type": "bearer", "id_token": "%s", "refresh_token": "%s"}
                    """.formatted(idToken, issue()));
        } else {
            send(exchange, 400, "{\"error\":\"invalid_grant\"}");
        }
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
