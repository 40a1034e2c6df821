package io.arkeeper.member.record;

import io.arkeeper.core.election.EnsembleRecord;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the record. There is none if the API server is silent for two seconds, which its connection decides. A limit for
 * the whole reading would also count the time that a starting member waits for a CPU, so that one is only a last resort.
 *
 * @param store empty if the member keeps no record
 */
public record RecordReader(Optional<RecordStore> store, Duration limit) implements Supplier<Optional<EnsembleRecord>> {

    private static final Logger LOG = LoggerFactory.getLogger(RecordReader.class);

    public RecordReader(Optional<RecordStore> store) {
        this(store, Duration.ofSeconds(15));
    }

    @Override
    public Optional<EnsembleRecord> get() {
        if (store.isEmpty()) {
            return Optional.empty();
        }
        FutureTask<RecordStore.Stored> reading = new FutureTask<>(store.get()::read);
        Thread.ofPlatform().daemon().name("read-record").start(reading);
        try {
            return reading.get(limit.toMillis(), TimeUnit.MILLISECONDS).record();
        } catch (ExecutionException e) {
            LOG.info(
                    "goes on without the ensemble's record: {}",
                    Objects.requireNonNullElse(e.getCause(), e).getMessage());
        } catch (TimeoutException e) {
            LOG.info("goes on without the ensemble's record: no answer within {}s", limit.toSeconds());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }
}
