package io.arkeeper.core.backup;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.UnusableContent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A member's part in a restore: the request at {@link #PATH}, which the member also stores on its volume.
 *
 * @param ensemble the new identity; it keeps members with the old data out
 * @param source the member that has the restored data
 * @param epoch of the restored data
 * @param voters of the ensemble that is replaced
 */
public record RestoreOrder(EnsembleId ensemble, MemberId source, long epoch, Set<MemberId> voters)
        implements JsonObject {
    public static final String PATH = "/restore";
    private static final int FORMAT = 1;

    /** @throws UnusableContent where the fields are no order of this format */
    public static RestoreOrder of(Map<String, Object> json) {
        Map<String, Object> fields = Objects.requireNonNullElse(json, Map.of());
        try {
            if (Integer.valueOf(FORMAT).equals(fields.get("format"))
                    && fields.get("ensemble") instanceof String ensemble
                    && fields.get("source") instanceof Integer source
                    && fields.get("epoch") instanceof Integer epoch
                    && fields.get("voters") instanceof List<?> voters) {
                return new RestoreOrder(
                        new EnsembleId(ensemble),
                        new MemberId(source),
                        epoch,
                        voters.stream()
                                .map(id -> new MemberId(Integer.parseInt(String.valueOf(id))))
                                .collect(Collectors.toSet()));
            }
        } catch (IllegalArgumentException e) {
            throw new UnusableContent(e.getMessage());
        }
        throw new UnusableContent("expected format 1 with ensemble, source, epoch and voters");
    }

    @Override
    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("format", FORMAT)
                .putAll(ensemble)
                .put("epoch", epoch)
                .put("source", source.value())
                .put("voters", voters.stream().map(MemberId::value).sorted().toList())
                .toMap();
    }
}
