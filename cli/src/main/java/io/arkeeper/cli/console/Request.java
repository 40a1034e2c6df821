package io.arkeeper.cli.console;

import com.sun.net.httpserver.HttpExchange;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** What a browser asks. */
final class Request {
    private static final int LARGEST_BODY = 24 << 20; // a znode of 16 MiB in Base64

    private final HttpExchange exchange;

    Request(HttpExchange exchange) {
        this.exchange = exchange;
    }

    String method() {
        return exchange.getRequestMethod();
    }

    String path() {
        return exchange.getRequestURI().getPath();
    }

    Optional<String> header(String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name));
    }

    /** A parameter of the query; empty if it is missing or has no text. */
    Optional<String> optional(String name) {
        return Stream.ofNullable(exchange.getRequestURI().getRawQuery())
                .flatMap(query -> Stream.of(query.split("&")))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8))
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    String text(String name) {
        return optional(name).orElseThrow(() -> new Refusal(400, "the parameter %s is missing".formatted(name)));
    }

    boolean isSet(String name) {
        return optional(name).equals(Optional.of("true"));
    }

    long number(String name) {
        String text = text(name);
        if (!text.matches("[0-9]{1,12}")) {
            throw new Refusal(400, "%s is '%s', expected a whole number".formatted(name, text));
        }
        return Long.parseLong(text);
    }

    long zxid(String name) {
        String text = text(name);
        if (!text.matches("0x[0-7]?[0-9a-f]{1,15}")) {
            throw new Refusal(400, "%s is '%s', expected a zxid".formatted(name, text));
        }
        return Long.decode(text);
    }

    /** The server takes no more of a body than its {@code Content-Length}. */
    void saveBody(Path file, long mostBytes) throws IOException {
        if (header("Content-Length")
                .filter(length -> length.matches("[0-9]{1,12}") && Long.parseLong(length) <= mostBytes)
                .isEmpty()) {
            throw new Refusal(413, "the file must state its length, and has at most %d MiB".formatted(mostBytes >> 20));
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            exchange.getRequestBody().transferTo(out);
        }
    }

    /** The body, a JSON object. */
    Tree body() throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(LARGEST_BODY + 1);
        if (body.length > LARGEST_BODY) {
            throw new Refusal(413, "the request is larger than %d MiB".formatted(LARGEST_BODY >> 20));
        }
        try {
            return Tree.of("the request", JsonText.parse(body));
        } catch (IOException e) {
            throw new Refusal(400, "the body of the request is no JSON object");
        }
    }
}
