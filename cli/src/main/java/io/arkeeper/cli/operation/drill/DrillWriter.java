package io.arkeeper.cli.operation.drill;

import io.arkeeper.cli.ensemble.ClientProcess;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.EnsembleState.MemberPod;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.drill.DrillKeys.WriteGap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes steadily through a client in one of the pods. If that pod is deleted, its client ends too. Then a client in
 * another pod continues, and the writes that the earlier client last reported are still checked.
 */
final class DrillWriter implements AutoCloseable {

    /** The writes of a client that has ended. */
    private record EndedClient(DrillKeys keys, WriteGap gap) {}

    /** A client that writes. */
    private record Client(ClientProcess client, String pod, DrillKeys keys) implements AutoCloseable {
        @Override
        public void close() {
            client.close();
        }
    }

    private final Ensemble ensemble;
    private final DrillKeys keys;
    private final List<EndedClient> ended = new ArrayList<>();
    private Optional<Client> current = Optional.empty();
    private WriteGap lastReport = WriteGap.NOTHING;

    private DrillWriter(Ensemble ensemble, DrillKeys keys) {
        this.ensemble = ensemble;
        this.keys = keys;
    }

    /** Starts in the first pod, which no scaling removes. */
    static DrillWriter start(Ensemble ensemble, DrillKeys keys, EnsembleState now) {
        DrillWriter writer = new DrillWriter(ensemble, keys);
        writer.begin(keys, now.pods().getFirst().name());
        return writer;
    }

    private void begin(DrillKeys where, String pod) {
        ClientProcess client = ensemble.clientOfAll(pod);
        try {
            where.createParents(client);
            client.startWriting(where.writes());
        } catch (IllegalStateException | CommandFailure e) {
            client.close();
            throw e;
        }
        lastReport = WriteGap.NOTHING;
        current = Optional.of(new Client(client, pod, where));
    }

    /** Starts another client if the current one has ended. Returns a sentence if something changed. */
    Optional<String> follow(EnsembleState now) {
        if (current.isEmpty()) {
            return resume(now);
        }
        Client writing = current.get();
        try {
            DrillKeys.progress(writing.client()).ifPresent(gap -> lastReport = gap);
            return Optional.empty();
        } catch (IllegalStateException e) {
            ended.add(new EndedClient(writing.keys(), lastReport));
            writing.close();
            current = Optional.empty();
            return Optional.of("the client in %s ended with its pod, after at least %d acknowledged writes"
                    .formatted(writing.pod(), lastReport.acknowledged()));
        }
    }

    private Optional<String> resume(EnsembleState now) {
        Optional<String> pod = now.pods().stream()
                .filter(MemberPod::ready)
                .map(MemberPod::name)
                .findFirst();
        if (pod.isEmpty() || !now.health().hasQuorum()) {
            return Optional.empty();
        }
        DrillKeys next = keys.next(ended.size() + 1);
        try {
            begin(next, pod.get());
            return Optional.of("a client in %s continues below %s".formatted(pod.get(), next.writes()));
        } catch (IllegalStateException | CommandFailure e) {
            return Optional.empty(); // that pod is being deleted too, or there is no leader; the next call tries again
        }
    }

    /** Stops writing. */
    WriteGap stop() {
        current.ifPresent(writing -> {
            try {
                lastReport = DrillKeys.stopWriting(writing.client());
            } catch (IllegalStateException e) {
                // it has just ended; its last report counts
            }
            ended.add(new EndedClient(writing.keys(), lastReport));
            writing.close(); // its pod may have memory for only one client
        });
        current = Optional.empty();
        return ended.stream().map(EndedClient::gap).reduce(WriteGap.NOTHING, WriteGap::and);
    }

    /**
     * The acknowledged writes of all clients that are missing, read by a client in {@code pod}. Call {@link #stop()}
     * first. Deletes all writes if none is missing.
     */
    List<String> missing(String pod) {
        try (ClientProcess reader = ensemble.clientOfAll(pod)) {
            List<String> missing = new ArrayList<>();
            for (EndedClient each : ended) {
                missing.addAll(each.keys().missing(reader, each.gap().acknowledged()));
            }
            if (missing.isEmpty()) {
                DrillKeys.delete(reader, keys.run());
            }
            return missing;
        } catch (IllegalStateException e) {
            throw new CommandFailure(
                    ExitCode.TOO_LATE,
                    "what was written below %s cannot be read: %s".formatted(keys.run(), e.getMessage()));
        }
    }

    @Override
    public void close() {
        current.ifPresent(Client::close);
    }
}
