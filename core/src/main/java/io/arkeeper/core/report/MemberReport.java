package io.arkeeper.core.report;

import io.arkeeper.core.Cause;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.Role;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.recovery.ApplyFailure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A member's answer at {@value #PATH}; {@code docs/api-and-formats.md} explains each field. A member leaves out what it does not
 * know yet. States are text, so that the report of a newer member can be read.
 *
 * @param time the member's clock when it answered
 * @param state e.g. {@code WAITING_FOR_NAME}
 * @param cause why it does not serve; empty if it serves, or if a newer member reports an unknown cause
 * @param reason why it is or is not ready, one sentence
 * @param zxid e.g. {@code 0x100000003}
 * @param servers the wanted number of voters
 * @param ensemble the ID of the ensemble that its volume belongs to
 * @param proposal the ID that a member with an empty volume proposes for a new ensemble
 * @param load empty before its database is loaded
 * @param backup empty unless it leads and has a {@code backup.target}
 * @param tls empty if it has no certificate
 * @param applyFailure why it does not start; or, if it is not {@code BROKEN}, why its run before has ended
 * @param unreachable addresses of members that answer none of its connections; only with {@code rbac.markUnreachable}
 * @param replaces the IDs of the ensembles that restores have replaced by this one; only while it serves
 * @param lostWrites what the ensemble had lost when this process began to lead; reported for a day
 */
public record MemberReport(
        String name,
        Optional<MemberIdentity> identity,
        @Json(orElse = "0") int id,
        Optional<String> version,
        Optional<String> zookeeper,
        Optional<Long> pid,
        Optional<Integer> controlPort,
        Optional<Instant> startedAt,
        Optional<Instant> time,
        @Json(orElse = "?") String state,
        boolean ready,
        Optional<Cause> cause,
        @Json(orElse = "") String reason,
        ServerRole role,
        Optional<Integer> leader,
        Optional<Long> epoch,
        Optional<String> zxid,
        Optional<String> differsSince,
        Optional<Long> connections,
        Optional<Long> znodes,
        Optional<Integer> servers,
        boolean leaving,
        Optional<String> ensemble,
        Optional<String> proposal,
        Optional<EnsembleConfig> config,
        VolumeReport disk,
        Optional<TreeSize> load,
        Optional<BackupReport> backup,
        Optional<TlsReport> tls,
        AuthReport auth,
        Optional<AdoptionReport> adoption,
        Optional<ApplyFailure> applyFailure,
        @Json(omitEmpty = true) List<String> unreachable,
        Optional<HealingReport> healing,
        @Json(omitEmpty = true) List<String> replaces,
        Optional<LostWrites> lostWrites)
        implements JsonObject {

    public static final String PATH = "/api/v1/member";

    static MemberReport from(Tree fields) {
        ServerRole role = fields.text("role").map(ServerRole::of).orElse(ServerRole.NONE);
        return fields.as(
                MemberReport.class,
                Map.of(
                        "identity",
                        identity(fields),
                        "cause",
                        cause(fields),
                        "role",
                        role,
                        "config",
                        config(fields.asMap())));
    }

    @Override
    public Map<String, Object> toMap() {
        FieldWriter place = new FieldWriter()
                .put("namespace", identity.map(MemberIdentity::namespace))
                .put("statefulSet", identity.map(MemberIdentity::statefulSet))
                .put("ordinal", identity.map(MemberIdentity::ordinal));
        FieldWriter seat = new FieldWriter().put("id", id).put("observer", identity.map(MemberIdentity::isObserver));
        FieldWriter members = new FieldWriter()
                .put("configVersion", configVersion())
                .put("config", config.map(EnsembleConfig::lines))
                .put("peers", config.map(this::peers));
        return FieldWriter.of(this, Map.of("identity", place, "id", seat, "config", members))
                .toMap();
    }

    /** Whether it is not ready only because its tree differs from that of a quorum. The superuser still gets a session. */
    public boolean refusesClients() {
        return cause.equals(Optional.of(Cause.DATA_DIFFER));
    }

    /** Whether it leads a quorum or is synced with a leader, as a ready member is. */
    public boolean participates() {
        return ready || refusesClients();
    }

    /** Whether it takes over an old ensemble and has not switched yet. */
    public boolean isAdopting() {
        return adoption.filter(AdoptionReport::isPending).isPresent();
    }

    /** The transactions of its log that keep it from starting. */
    public Optional<ApplyFailure> failsToStartAt() {
        return applyFailure.filter(_ -> cause.equals(Optional.of(Cause.TRANSACTION_FAILED)));
    }

    /** The failure that ended its run before, if it could start again. */
    public Optional<ApplyFailure> restartedAfter() {
        return applyFailure.filter(_ -> failsToStartAt().isEmpty());
    }

    /** E.g. {@code 0x100000000}. */
    public Optional<String> configVersion() {
        return config.map(known -> "0x" + known.versionText());
    }

    private List<FieldWriter> peers(EnsembleConfig known) {
        return known.seats().values().stream()
                .map(seat -> new FieldWriter()
                        .put("id", seat.id().value())
                        .put("name", seat.podName())
                        .put("host", seat.host())
                        .put("role", seat.role().keyword())
                        .put("self", seat.id().value() == id))
                .toList();
    }

    /** The fields that {@link #config(Map)} reads. */
    public static FieldWriter fieldsOf(EnsembleConfig config) {
        return new FieldWriter()
                .put("configVersion", "0x" + config.versionText())
                .put("config", config.lines());
    }

    /** Reads {@code config} and {@code configVersion}, which the answer at {@code /disk} has too. */
    public static Optional<EnsembleConfig> config(Map<?, ?> map) {
        Tree fields = Tree.strict(map);
        List<String> lines = fields.texts("config");
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        String hex = fields.text("configVersion").orElse("0x0");
        long version = fields.parse(
                "configVersion", "a hexadecimal number", () -> Long.parseUnsignedLong(hex.replace("0x", ""), 16));
        return Optional.of(
                fields.parse("config", "server lines", () -> EnsembleConfig.parse(version, String.join("\n", lines))));
    }

    private static Optional<MemberIdentity> identity(Tree fields) {
        Role role = fields.isTrue("observer") ? Role.OBSERVER : Role.VOTER;
        return fields.text("statefulSet").map(set -> {
            String namespace = fields.requiredText("namespace");
            int ordinal = fields.required("ordinal", Tree::integer);
            return fields.parse(
                    "statefulSet", "that of a member", () -> new MemberIdentity(namespace, set, ordinal, role));
        });
    }

    private static Optional<Cause> cause(Tree fields) {
        if (fields.isTrue("ready")) {
            return Optional.empty();
        }
        return fields.text("cause").flatMap(Cause::of);
    }

    /** By the member's own clock. */
    public boolean hasExpiredCertificate() {
        return tls.filter(TlsReport::wanted)
                .flatMap(own -> time.filter(own.notAfter()::isBefore))
                .isPresent();
    }
}
