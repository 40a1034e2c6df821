package io.arkeeper.member.record;

import io.arkeeper.core.election.EnsembleRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the record. One that cannot be read within two seconds is no record.
 *
 * @param store empty if the member keeps no record
 */
public record RecordReader(Optional<RecordStore> store) implements Supplier<Optional<EnsembleRecord>> {

    private static final Logger LOG = LoggerFactory.getLogger(RecordReader.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Override
    public Optional<EnsembleRecord> get() {
        if (store.isEmpty()) {
            return Optional.empty();
        }
        FutureTask<RecordStore.Stored> reading = new FutureTask<>(store.get()::read);
        Thread.ofPlatform().daemon().name("read-record").start(reading);
        try {
            return reading.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).record();
        } catch (ExecutionException e) {
            LOG.info("goes on without the ensemble's record: {}", String.valueOf(e.getMessage()));
        } catch (TimeoutException e) {
            LOG.info("goes on without the ensemble's record: no answer within {}s", TIMEOUT.toSeconds());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }
}
