package io.arkeeper.member.client;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** One line of JSON: the request, whether it succeeded, and the result. */
final class ClientReply {

    private final Map<String, Object> fields = new LinkedHashMap<>();

    private ClientReply(String operation, boolean ok) {
        fields.put("op", operation);
        fields.put("ok", ok);
    }

    static ClientReply ok(String operation) {
        return new ClientReply(operation, true);
    }

    static ClientReply failed(String operation, String error) {
        return new ClientReply(operation, false).with("error", error);
    }

    ClientReply with(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    String line() {
        try {
            return JSON.std.asString(fields);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
