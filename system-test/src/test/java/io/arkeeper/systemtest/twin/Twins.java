package io.arkeeper.systemtest.twin;

import io.arkeeper.core.io.Directories;
import io.arkeeper.systemtest.network.NamespaceNetwork;
import io.arkeeper.systemtest.network.NetworkUnavailable;
import io.arkeeper.systemtest.power.PowerSupply;
import io.arkeeper.systemtest.twin.Equipment.Kind;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Assumptions;

/** Runs cases on both sides at the same time. The property {@code twin.release} names a built checkout whose member and chart replace this one's. */
final class Twins implements AutoCloseable {

    /** For both sides. It cannot cause a finding. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    /** For members, before they count as worse: a busy machine, and a restart by the liveness probe, take their time. */
    private static final Duration FURTHER_PATIENCE = Duration.ofSeconds(135);

    private final Optional<Path> release = Optional.ofNullable(System.getProperty("twin.release"))
            .filter(path -> !path.isEmpty())
            .map(Path::of);
    private final NamespaceNetwork network;
    private final Path work;
    private final Equipment ofMembers;
    private final Equipment ofPlain;
    private boolean keepsLogs;

    private Twins(NamespaceNetwork network) throws IOException {
        this.network = network;
        work = Files.createTempDirectory("arkeeper-twin-");
        Path home = release.map(root -> root.resolve("member/target/dist")).orElseGet(Checkout::member);
        Path chart = release.map(root -> root.resolve("charts/zookeeper")).orElseGet(Checkout::chart);
        ofMembers = Equipment.of(Kind.MEMBERS, home, chart, network, work);
        ofPlain = Equipment.of(Kind.PLAIN, home, chart, network, work);
    }

    /** Skips the test on a machine that cannot cause all faults. */
    static Twins onThisMachine() throws IOException {
        Assumptions.assumeTrue(PowerSupply.isAvailable(), "SKIPPED: the twin test needs root and loop devices");
        try {
            return new Twins(NamespaceNetwork.of(Equipment.PLACES));
        } catch (NetworkUnavailable e) {
            return Assumptions.abort("SKIPPED: " + e.getMessage());
        }
    }

    /**
     * Prints the result, and keeps the servers' logs unless the case has passed.
     *
     * @param origin where the case comes from, such as its seed
     */
    Result run(Disturbance disturbance, String origin) throws IOException, InterruptedException {
        Instant start = Instant.now();
        Path folder = Files.createTempDirectory(work, "case-");
        Result result;
        try {
            result = new Result.Compared(compare(disturbance, folder), origin, folder);
        } catch (ExecutionException e) {
            e.getCause().printStackTrace(System.out);
            result = new Result.BrokenOff(disturbance, e.getCause().toString(), origin, folder);
        }
        long seconds = Duration.between(start, Instant.now()).toSeconds();
        System.out.printf("%s, %s, took %d s: %s%n", origin, disturbance.name(), seconds, result.summary());
        if (result.hasPassed()) {
            Directories.delete(folder);
        } else {
            keepsLogs = true;
            System.out.println(result.details());
        }
        return result;
    }

    /** @param logs gets a copy of the servers' logs */
    ScenarioRuns scenarios(Path logs) {
        return new ScenarioRuns(ofMembers, ofPlain, work, logs);
    }

    private Comparison compare(Disturbance disturbance, Path folder)
            throws IOException, InterruptedException, ExecutionException {
        network.restore();
        ofMembers.reset();
        ofPlain.reset();
        try (Trial members = new Trial(ofMembers, disturbance, folder.resolve("members"));
                Trial plain = new Trial(ofPlain, disturbance, folder.resolve("plain"));
                ExecutorService threads = Executors.newCachedThreadPool()) {
            // Both have started before either is disturbed, because a start takes all processors.
            Future<Trial> startOfPlain = threads.submit(starting(plain));
            threads.submit(starting(members)).get();
            startOfPlain.get();
            Future<Outcome> ofPlainServers = threads.submit(disturbing(plain));
            Comparison first = new Comparison(
                    disturbance, threads.submit(disturbing(members)).get(), ofPlainServers.get());
            if (!first.servesLess()) {
                return first;
            }
            Outcome later = threads.submit(() -> members.awaitOutcomeDespiteExits(FURTHER_PATIENCE))
                    .get();
            return new Comparison(disturbance, later, first.plain());
        }
    }

    private static Callable<Trial> starting(Trial trial) {
        return () -> {
            trial.start();
            return trial;
        };
    }

    private static Callable<Outcome> disturbing(Trial trial) {
        return () -> {
            trial.disturb();
            return trial.awaitOutcome(PATIENCE);
        };
    }

    @Override
    public void close() throws IOException {
        network.close();
        if (!keepsLogs) {
            Directories.delete(work);
        }
    }
}
