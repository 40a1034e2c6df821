package io.arkeeper.member.activity;

import io.arkeeper.core.json.JsonObject;
import java.util.Optional;

/** A client: all sessions with the same address and user. */
public record Caller(String address, Optional<String> user) implements JsonObject {
    public Caller {
        user = user.map(Event::shortened);
    }
}
