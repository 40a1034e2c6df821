package io.arkeeper.member.activity;

import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a member and the sessions that are connected to it hold at one moment.
 *
 * @param watchers empty if the watch manager does not tell
 */
public record Holdings(
        int connections, int znodes, long watches, Optional<List<Holder>> watchers, List<Holder> ephemerals) {
    private static final int LISTED = 20;

    /** A session, with the number of its watches or ephemeral nodes. */
    public record Holder(Caller caller, long session, int count) implements JsonObject {
        @Override
        public Map<String, Object> toMap() {
            return new FieldWriter()
                    .putAll(caller)
                    .put("session", "0x" + Long.toHexString(session))
                    .put("count", count)
                    .toMap();
        }
    }

    public Holdings {
        watchers = watchers.map(Holdings::largest);
        ephemerals = largest(ephemerals);
    }

    private static List<Holder> largest(List<Holder> holders) {
        return holders.stream()
                .filter(holder -> holder.count() > 0)
                .sorted(Comparator.comparingInt(Holder::count).reversed())
                .limit(LISTED)
                .toList();
    }

    FieldWriter holders() {
        return new FieldWriter().put("watchers", watchers).put("ephemerals", ephemerals);
    }
}
