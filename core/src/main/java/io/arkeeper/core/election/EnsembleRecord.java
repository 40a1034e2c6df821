package io.arkeeper.core.election;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.LostWrites;
import io.arkeeper.core.report.MemberReport;
import java.util.Map;
import java.util.Optional;

/**
 * What a leader has noted outside the volumes. A quorum had all of it on its disks when it was written.
 *
 * @param config the committed configuration
 * @param epoch the leader's
 * @param zxid the last committed transaction; 0 if the leader knows of none
 */
public record EnsembleRecord(EnsembleId ensemble, EnsembleConfig config, long epoch, long zxid) implements JsonObject {

    /** A term begins with the counter 0, which no log has. Each member of that term has what came before. */
    public static EnsembleRecord ofTerm(EnsembleId ensemble, EnsembleConfig config, long epoch, long lastZxid) {
        return new EnsembleRecord(ensemble, config, epoch, Zxid.counter(lastZxid) == 0 ? 0 : lastZxid);
    }

    /** After a term without writes, a leader knows of no transaction. It keeps the recorded one, unless it lacks that. */
    public EnsembleRecord replacing(EnsembleRecord earlier, long electedWith) {
        return zxid == 0 && earlier.concerns(Optional.of(ensemble), config) && earlier.zxid <= electedWith
                ? new EnsembleRecord(ensemble, config, epoch, earlier.zxid)
                : this;
    }

    static EnsembleRecord from(Tree fields) {
        String ensemble = fields.requiredText("ensemble");
        return new EnsembleRecord(
                fields.parse("ensemble", "an ensemble's id", () -> new EnsembleId(ensemble)),
                fields.required(
                        "config",
                        (all, _) -> MemberReport.config(all.asMap())
                                .filter(config -> !config.voters().isEmpty())),
                fields.requiredNumber("epoch"),
                fields.required("zxid", Tree::zxid));
    }

    @Override
    public Map<String, Object> toMap() {
        return new FieldWriter()
                .put("ensemble", ensemble.value())
                .putAll(MemberReport.fieldsOf(config))
                .put("epoch", epoch)
                .put("zxid", Zxid.text(zxid))
                .toMap();
    }

    public Progress progress() {
        return new Progress(epoch, zxid);
    }

    /**
     * Whether it says anything about a volume. It does not after a recovery in or beyond the record's term, because the
     * user has accepted the loss then. Only a recovery gives a configuration the last zxid of an epoch as its version; any
     * other newer one may have come from a peer, to a volume that is still old.
     */
    public boolean concerns(Optional<EnsembleId> ofVolume, EnsembleConfig configOfVolume) {
        long version = configOfVolume.version();
        boolean isRecovered = version == Zxid.endOf(Math.max(epoch, Zxid.epoch(version)));
        return ofVolume.equals(Optional.of(ensemble)) && !isRecovered;
    }

    /**
     * The recorded transactions that a later leader lacks.
     *
     * @param electedWith the zxid of its database before its term
     */
    public Optional<LostWrites> lostBy(EnsembleId ofLeader, EnsembleConfig configOfLeader, long electedWith) {
        return concerns(Optional.of(ofLeader), configOfLeader) && electedWith < zxid
                ? Optional.of(new LostWrites(electedWith, zxid))
                : Optional.empty();
    }
}
