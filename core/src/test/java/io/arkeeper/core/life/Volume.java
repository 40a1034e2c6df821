package io.arkeeper.core.life;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.disk.DiskContent;
import io.arkeeper.core.disk.DiskFinding;
import io.arkeeper.core.election.Progress;
import java.util.Optional;

/**
 * What survives a pod.
 *
 * @param ensemble its id, or the one that it proposes; 0 for none
 * @param proposed a configuration that is in its log, and not known to be committed
 * @param zxid -1 without a database
 * @param entries one bit for each write, reconfiguration and election in its log. No rule sees them
 */
record Volume(
        DiskContent content,
        int ensemble,
        Config config,
        Config proposed,
        long acceptedEpoch,
        long epoch,
        long zxid,
        long entries) {

    static final Volume NEW = new Volume(DiskContent.EMPTY, 0, Config.NONE, Config.NONE, 0, 0, -1, 0);
    static final Volume SET_ASIDE = NEW.holding(DiskContent.AWAITING_SYNC, 0, Config.NONE);

    static Optional<EnsembleId> id(int ensemble) {
        return ensemble == 0 ? Optional.empty() : Optional.of(new EnsembleId("%016x".formatted(ensemble)));
    }

    static int number(Optional<EnsembleId> ensemble) {
        return ensemble.map(id -> Integer.parseInt(id.value(), 16)).orElse(0);
    }

    DiskFinding finding() {
        return new DiskFinding(content, Optional.empty(), Optional.empty(), config.ifAny(), id(ensemble));
    }

    boolean hasDatabase() {
        return zxid >= 0;
    }

    boolean holdsData() {
        return content == DiskContent.DATA;
    }

    boolean holdsDataOfOtherEnsembleThan(Volume other) {
        return holdsData() && other.ensemble != 0 && ensemble != other.ensemble;
    }

    Progress progress() {
        return new Progress(epoch, zxid);
    }

    /** ZooKeeper needs a majority of the proposed configuration too. */
    boolean isQuorum(int pods) {
        return config.isQuorum(pods) && (!proposed.exists() || proposed.isQuorum(pods));
    }

    boolean hasVoter(int pod) {
        return config.has(pod) || proposed.has(pod);
    }

    Volume holding(DiskContent newContent, int newEnsemble, Config newConfig) {
        Config stillProposed = proposed.version() > newConfig.version() ? proposed : Config.NONE;
        return new Volume(newContent, newEnsemble, newConfig, stillProposed, acceptedEpoch, epoch, zxid, entries);
    }

    Volume with(Config newConfig) {
        return holding(content, ensemble, newConfig);
    }

    Volume accepting(long newEpoch) {
        return new Volume(content, ensemble, config, proposed, Math.max(acceptedEpoch, newEpoch), epoch, zxid, entries);
    }

    Volume inTerm(long newEpoch, long entry) {
        return new Volume(DiskContent.DATA, ensemble, config, proposed, newEpoch, newEpoch, zxid, entries | entry);
    }

    Volume logging(long newZxid, long entry, Config newProposed) {
        return new Volume(content, ensemble, config, newProposed, acceptedEpoch, epoch, newZxid, entries | entry);
    }
}
