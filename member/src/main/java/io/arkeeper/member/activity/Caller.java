package io.arkeeper.member.activity;

import io.arkeeper.core.json.FieldWriter;
import java.util.Map;
import java.util.Optional;

/** A client: all sessions with the same address and user. */
public record Caller(String address, Optional<String> user) {
    public Caller {
        user = user.map(Event::shortened);
    }

    Map<String, Object> asMap() {
        return new FieldWriter().put("address", address).put("user", user).toMap();
    }
}
