package io.arkeeper.member.record;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Obstacle;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.election.EnsembleRecord;
import io.arkeeper.core.election.Progress;
import io.arkeeper.core.election.RecordGuard;
import io.arkeeper.member.server.election.VoteGuard;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link RecordGuard} from the start of the server until it first serves. No vote counts before the record
 * was read, or that has failed. Afterwards the tree in memory is up to date, so no later election needs the record.
 *
 * <p>Any thread may call any method, and none waits.
 */
public final class FirstElection implements VoteGuard {

    private static final Logger LOG = LoggerFactory.getLogger(FirstElection.class);

    private final Optional<EnsembleId> ensemble;
    private final EnsembleConfig config;
    private final Map<MemberId, Progress> votes = new HashMap<>(); // this object's lock guards all that follows
    private boolean isReading = true;
    private Optional<EnsembleRecord> record = Optional.empty();

    /**
     * @param ensemble that of the volume
     * @param config the newest one that the member knows at its start
     */
    public FirstElection(Optional<EnsembleId> ensemble, EnsembleConfig config) {
        this.ensemble = ensemble;
        this.config = config;
    }

    /** Call it once, with what the {@link RecordReader} has found. */
    public synchronized void read(Optional<EnsembleRecord> found) {
        if (isReading) {
            isReading = false;
            record = found.filter(known -> known.concerns(ensemble, config));
            record.ifPresent(known -> LOG.info(
                    "the ensemble's record has epoch {} and transaction {}", known.epoch(), Zxid.text(known.zxid())));
        }
    }

    /** Call it when the member first serves. It forgets the record. */
    public synchronized void served() {
        isReading = false;
        record = Optional.empty();
    }

    /** See {@link RecordGuard#obstacle}. The quorum may be one of the configuration that the record has replaced. */
    public synchronized Optional<Obstacle> obstacle(EnsembleConfig current) {
        return guard().flatMap(guard -> guard.obstacle(current).or(() -> guard.obstacle(config)));
    }

    private Optional<RecordGuard> guard() {
        return record.map(known -> new RecordGuard(known, votes));
    }

    @Override
    public synchronized EnsembleConfig newestConfig() {
        return record.map(EnsembleRecord::config)
                .filter(recorded -> recorded.version() > config.version())
                .orElse(config);
    }

    @Override
    public synchronized void heard(MemberId voter, Progress candidate) {
        votes.put(voter, candidate);
    }

    @Override
    public synchronized void forgetVotes() {
        votes.clear();
    }

    @Override
    public synchronized boolean counts(Progress own, Progress candidate) {
        return !isReading && guard().map(known -> known.counts(own, candidate)).orElse(true);
    }

    @Override
    public synchronized Optional<Long> usedEpoch() {
        return guard().flatMap(RecordGuard::usedEpoch);
    }
}
