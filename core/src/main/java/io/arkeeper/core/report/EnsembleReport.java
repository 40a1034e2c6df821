package io.arkeeper.core.report;

import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A member's answer at {@value #PATH}: the members by their pods' names, and what the leader does about the membership.
 *
 * @param configVersion empty, as the voters and observers are, until the member knows a configuration
 * @param membership only the leader reports it
 * @param seen how the leader sees each member
 */
public record EnsembleReport(
        Optional<String> leader,
        Optional<String> configVersion,
        List<String> voters,
        List<String> observers,
        Optional<MembershipView> membership,
        Optional<Map<String, String>> seen,
        Optional<LastChange> lastChange)
        implements JsonObject {

    public static final String PATH = "/api/v1/ensemble";

    /** The last change of the membership that this member made as leader. */
    public record LastChange(String kind, String member, String reason, String configVersion, Instant at)
            implements JsonObject {}

    static EnsembleReport from(Tree fields) {
        Optional<MembershipView> membership = fields.child("step")
                .map(step -> new MembershipView(
                        step.text("kind").orElse("?"),
                        step.requiredText("reason"),
                        fields.text("target").orElse("")));
        return fields.as(EnsembleReport.class, Map.of("membership", membership));
    }

    @Override
    public Map<String, Object> toMap() {
        FieldWriter fields = new FieldWriter().put("leader", leader);
        configVersion.ifPresent(version ->
                fields.put("configVersion", version).put("voters", voters).put("observers", observers));
        membership.ifPresent(next -> {
            FieldWriter step = new FieldWriter().put("kind", next.step()).put("reason", next.reason());
            fields.put("target", next.target()).put("step", step);
        });
        return fields.put("seen", seen).put("lastChange", lastChange).toMap();
    }
}
