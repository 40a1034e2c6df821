package io.arkeeper.bundle.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.core.Printable;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import tools.jackson.core.JacksonException;
import tools.jackson.jr.ob.JSON;

/** The response of a registry. A large body is written to a stream and empty here. */
final class RegistryAnswer {

    private static final Set<Integer> WORTH_REPEATING = Set.of(408, 429, 500, 502, 503, 504);
    private static final int LONGEST_EXPLANATION = 200;

    private final URI uri;
    private final HttpResponse head;
    private final byte[] body;

    RegistryAnswer(URI uri, HttpResponse head, byte[] body) {
        this.uri = uri;
        this.head = head;
        this.body = body.clone();
    }

    URI uri() {
        return uri;
    }

    int status() {
        return head.getCode();
    }

    List<String> headers(String name) {
        return Stream.of(head.getHeaders(name)).map(Header::getValue).toList();
    }

    /** A header's non-negative number; -1 if the header is missing or invalid. */
    long length(String name) {
        return header(name)
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .orElse(-1L);
    }

    byte[] body() {
        return body.clone();
    }

    RegistryAnswer withBody(byte[] newBody) {
        return new RegistryAnswer(uri, head, newBody);
    }

    Optional<String> header(String name) {
        return headers(name).stream().findFirst();
    }

    boolean isWorthRepeating() {
        return WORTH_REPEATING.contains(status());
    }

    /** The status and the registry's explanation in one line. */
    String inWords() {
        String explanation = Printable.withSpaces(explanation()).strip();
        if (explanation.isEmpty()) {
            return String.valueOf(status());
        }
        return status() + ": "
                + (explanation.length() > LONGEST_EXPLANATION
                        ? explanation.substring(0, LONGEST_EXPLANATION) + "…"
                        : explanation);
    }

    private String explanation() {
        try {
            if (JSON.std.mapFrom(body).get("errors") instanceof List<?> errors
                    && !errors.isEmpty()
                    && errors.getFirst() instanceof Map<?, ?> first) {
                Object message = first.get("message") == null ? first.get("code") : first.get("message");
                return message == null ? "" : message.toString();
            }
            return "";
        } catch (JacksonException e) {
            // An HTML page of a proxy, not JSON of a registry: its markup is of no use in a message.
            String text = new String(body, UTF_8);
            return text.startsWith("<") ? "" : text;
        }
    }
}
