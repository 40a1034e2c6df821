package io.arkeeper.member.record;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.election.EnsembleRecord;
import io.arkeeper.core.report.LostWrites;
import io.arkeeper.member.common.Loop;
import io.arkeeper.member.log.Notice;
import io.arkeeper.member.server.LeaderProgress;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the record while this member leads: at the start of its term, and then at most every ten seconds. It has a
 * thread of its own, so no request waits for it.
 *
 * <p>It reads, confirms its quorum, and then replaces exactly what it has read. So a leader that was replaced never
 * overwrites the record of its successor. The first record that it overwrites is a predecessor's, and shows whether
 * writes were lost.
 */
public final class RecordWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RecordWriter.class);
    private static final Duration TURN = Duration.ofMillis(200);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration LOSS_IS_REPORTED = Duration.ofDays(1);

    private record Loss(LostWrites writes, Instant found) {}

    private final RecordStore store;
    private final Supplier<Optional<LeaderProgress>> leading;
    private final Supplier<Optional<EnsembleId>> ensemble;
    private final Consumer<Notice> events;
    private final Loop loop = new Loop("write-record", TURN, this::turn);
    private volatile Optional<Loss> loss = Optional.empty();
    private long epoch = -1; // of the last attempt; only the loop's thread uses these four
    private long comparedEpoch = -1;
    private long attemptedNanos;
    private boolean hasFailed;

    public RecordWriter(
            RecordStore store,
            Supplier<Optional<LeaderProgress>> leading,
            Supplier<Optional<EnsembleId>> ensemble,
            Consumer<Notice> events) {
        this.store = store;
        this.leading = leading;
        this.ensemble = ensemble;
        this.events = events;
    }

    public void start() {
        loop.start();
    }

    /** The writes that this member lacked when it began to lead, for a day. */
    public Optional<LostWrites> loss() {
        return loss.filter(known -> Instant.now().isBefore(known.found().plus(LOSS_IS_REPORTED)))
                .map(Loss::writes);
    }

    private void turn() throws InterruptedException {
        Optional<LeaderProgress> term = leading.get();
        Optional<EnsembleId> id = ensemble.get();
        if (term.isEmpty()
                || id.isEmpty()
                || (term.get().epoch() == epoch && System.nanoTime() - attemptedNanos < INTERVAL.toNanos())) {
            return;
        }
        epoch = term.get().epoch();
        try {
            write(term.get(), id.get());
            hasFailed = false;
        } catch (IOException e) {
            if (!hasFailed) {
                LOG.warn(
                        "cannot write the ensemble's record ({}); until it can, members do not notice a volume that goes back in time",
                        e.getMessage());
            }
            hasFailed = true;
        } finally {
            attemptedNanos = System.nanoTime();
        }
    }

    private void write(LeaderProgress term, EnsembleId id) throws IOException, InterruptedException {
        RecordStore.Stored stored = store.read();
        EnsembleRecord record = term.record(id, stored.record());
        String text = JSON.std.asString(record.toMap());
        if (!text.equals(stored.text()) && term.confirmQuorum()) {
            if (comparedEpoch != epoch) {
                comparedEpoch = epoch;
                stored.record().flatMap(earlier -> term.lacks(earlier, id)).ifPresent(this::report);
            }
            store.replace(stored, text);
        }
    }

    private void report(LostWrites writes) {
        loss = Optional.of(new Loss(writes, Instant.now()));
        LOG.error(writes.sentence());
        events.accept(Notice.warning("WritesLost", writes.sentence()));
    }

    @Override
    public void close() {
        loop.close();
    }
}
