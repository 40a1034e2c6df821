package io.arkeeper.member.disk;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A member's part in a restore.
 *
 * @param ensemble the new identity; it keeps members with the old data out
 * @param source the member that has the restored data
 * @param epoch of the restored data
 * @param voters of the ensemble that is replaced
 */
public record RestoreOrder(EnsembleId ensemble, MemberId source, long epoch, Set<MemberId> voters) {

    private static final int FORMAT = 1;

    /** @throws IOException where the text is no order of this format */
    public static RestoreOrder parse(String text) throws IOException {
        Map<String, Object> fields = Objects.requireNonNullElse(JSON.std.mapFrom(text), Map.of());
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
            throw new IOException(e.getMessage(), e);
        }
        throw new IOException("expected format 1 with ensemble, source, epoch and voters");
    }

    String text() throws IOException {
        return JSON.std.asString(Map.of(
                        "format",
                        FORMAT,
                        "ensemble",
                        ensemble.value(),
                        "source",
                        source.value(),
                        "epoch",
                        epoch,
                        "voters",
                        voters.stream().map(MemberId::value).sorted().toList()))
                + "\n";
    }
}
