package io.arkeeper.member.disk;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.healing.RepairKind;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * What a member must do with its volume at its next start, in {@code recovery.json}. The file stays until all of it is
 * done, and each step can be repeated, so an interrupted process continues where it stopped.
 */
public sealed interface DiskOrder {

    /** Distinguishes this order from an earlier one of the same kind. */
    String id();

    /** When it was given. It must not be carried out much later, because the other volumes may have changed since. */
    Instant at();

    /** Move the database aside and be synced by the leader. */
    record Resync(String id, Instant at, Optional<OwnRepair> own) implements DiskOrder {

        public Resync(String id, Instant at) {
            this(id, at, Optional.empty());
        }
    }

    /**
     * Why the member has ordered a resync by itself.
     *
     * @param majority for a tree that differs: the members that agreed with each other, and their lineages
     * @param isDisposable whether the member may delete the copy later: it holds nothing that the leader lacks, and no user's file
     * @param isConfirmed whether it has checked the quorum again, so that files may have moved
     * @param mayStart whether it may use its files if it drops the order; otherwise a person may be copying them just then
     */
    record OwnRepair(
            RepairKind kind,
            String reason,
            Map<MemberId, String> majority,
            boolean isDisposable,
            boolean isConfirmed,
            boolean mayStart) {

        public OwnRepair(
                RepairKind kind,
                String reason,
                Map<MemberId, String> majority,
                boolean isDisposable,
                boolean isConfirmed) {
            this(kind, reason, majority, isDisposable, isConfirmed, true);
        }

        public OwnRepair withoutStart() {
            return new OwnRepair(kind, reason, majority, isDisposable, isConfirmed, false);
        }

        public OwnRepair confirmed() {
            return new OwnRepair(kind, reason, majority, isDisposable, true, mayStart);
        }

        private Map<String, Object> fields() {
            Map<String, String> lineages = new TreeMap<>();
            majority.forEach((member, lineage) -> lineages.put(member.toString(), lineage));
            return Map.of(
                    "kind",
                    kind.label(),
                    "reason",
                    reason,
                    "majority",
                    lineages,
                    "disposable",
                    isDisposable,
                    "confirmed",
                    isConfirmed,
                    "mayStart",
                    mayStart);
        }

        private static OwnRepair parse(Map<?, ?> fields) throws IOException {
            Map<MemberId, String> majority = new TreeMap<>();
            if (fields.get("majority") instanceof Map<?, ?> lineages) {
                lineages.forEach((member, lineage) ->
                        majority.put(new MemberId(Integer.parseInt(member.toString())), lineage.toString()));
            }
            RepairKind kind = RepairKind.of(String.valueOf(fields.get("kind")))
                    .orElseThrow(() -> new IOException("its kind is unknown"));
            return new OwnRepair(
                    kind,
                    String.valueOf(fields.get("reason")),
                    majority,
                    Boolean.TRUE.equals(fields.get("disposable")),
                    Boolean.TRUE.equals(fields.get("confirmed")),
                    !Boolean.FALSE.equals(fields.get("mayStart")));
        }
    }

    /**
     * Copy the database, then be the only voter of a new configuration.
     *
     * @param epoch no member has ever agreed to an epoch above this
     * @param skipped transactions that cannot be applied, and are left out
     * @param lastGood the transaction after which everything is given up; empty unless the database is damaged
     */
    record Reform(String id, Instant at, long epoch, List<Long> skipped, OptionalLong lastGood) implements DiskOrder {}

    /** The text of the file. */
    default String text() throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", id());
        fields.put("at", at().toString());
        switch (this) {
            case Resync resync -> {
                fields.put("order", "resync");
                resync.own().ifPresent(own -> fields.put("healing", own.fields()));
            }
            case Reform reform -> {
                fields.put("order", "reform");
                fields.put("epoch", reform.epoch());
                if (!reform.skipped().isEmpty()) {
                    fields.put("skipped", reform.skipped());
                }
                reform.lastGood().ifPresent(zxid -> fields.put("lastGood", zxid));
            }
        }
        return JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).asString(fields) + "\n";
    }

    /** @throws IOException if the text is no order */
    static DiskOrder parse(String text) throws IOException {
        Map<String, Object> fields = JSON.std.mapFrom(text);
        if (!(fields.get("id") instanceof String id) || !(fields.get("at") instanceof String at)) {
            throw new IOException("its id or its time is missing");
        }
        Instant given = instant(at);
        if ("resync".equals(fields.get("order"))) {
            return new Resync(
                    id,
                    given,
                    fields.get("healing") instanceof Map<?, ?> own
                            ? Optional.of(OwnRepair.parse(own))
                            : Optional.empty());
        }
        if ("reform".equals(fields.get("order")) && fields.get("epoch") instanceof Number epoch) {
            List<?> skipped = fields.get("skipped") instanceof List<?> listed ? listed : List.of();
            return new Reform(
                    id,
                    given,
                    epoch.longValue(),
                    skipped.stream().map(zxid -> ((Number) zxid).longValue()).toList(),
                    fields.get("lastGood") instanceof Number zxid
                            ? OptionalLong.of(zxid.longValue())
                            : OptionalLong.empty());
        }
        throw new IOException(
                "its order is '%s', expected resync or reform with an epoch".formatted(fields.get("order")));
    }

    private static Instant instant(String text) throws IOException {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new IOException("its time is '%s'".formatted(text), e);
        }
    }
}
