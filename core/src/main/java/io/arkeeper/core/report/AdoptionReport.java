package io.arkeeper.core.report;

import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import java.util.Map;
import java.util.Optional;

/**
 * {@code adoption} in the report of a member that takes over an old ensemble, or has done so.
 *
 * @param order while it is held, the order that it would give from its own data alone; after the switch, the one it got
 */
public record AdoptionReport(AdoptionPhase phase, OldEnsembleReport old, Optional<SwitchOrder> order)
        implements JsonObject {
    public static final String HOLD_PATH = "/adopt/hold";

    /** Whether the member does not belong to an ensemble of its own yet. */
    public boolean isPending() {
        return phase != AdoptionPhase.SWITCHED;
    }

    static AdoptionReport from(Tree fields) {
        return fields.as(AdoptionReport.class, fields.has("old") ? Map.of() : Map.of("old", OldEnsembleReport.UNSEEN));
    }

    @Override
    public Map<String, Object> toMap() {
        return FieldWriter.of(this, old.servers().isEmpty() ? Map.of("old", new FieldWriter()) : Map.of())
                .toMap();
    }
}
