package io.arkeeper.systemtest.bench;

import io.arkeeper.systemtest.bench.Ensemble.Setup;
import io.arkeeper.systemtest.disk.SlowFsync;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts an ensemble for each {@link Side}, on disks that can be made slow. */
final class SideEnsembles implements AutoCloseable {

    static final String HEAP = "512m";
    static final Duration SLOW_FSYNC = Duration.ofMillis(2);

    private static final int SUBNET = 215; // and the next ones

    private final Path home;
    private final Path released = PreviousRelease.member();
    private final Path work;
    private final List<String> settings;
    private final SlowFsync disks;
    private final List<Ensemble> running = new ArrayList<>();
    private int started;

    /** @param settings of the members, lines of {@code member.properties} */
    SideEnsembles(Path home, Path work, String... settings) throws IOException {
        this.home = home;
        this.work = work;
        this.settings = List.of(settings);
        this.disks = SlowFsync.compiledIn(work);
    }

    /** In the order of the sides. */
    List<Ensemble> startEach(boolean tls) throws IOException {
        List<Ensemble> all = new ArrayList<>();
        for (Side side : Side.values()) {
            all.add(start(side, HEAP, tls, Map.of()));
        }
        return all;
    }

    Ensemble start(Side side, String heap, boolean tls, Map<String, String> environment) throws IOException {
        System.out.printf("starting %s with a heap of %s%s %s%n", side, heap, tls ? " and TLS" : "", environment);
        running.add(new Ensemble(
                side == Side.PLAIN || side == Side.PLAIN_WITHOUT_POOL ? Contender.PLAIN : Contender.ARKEEPER,
                new Setup(
                        side == Side.RELEASED ? released : home,
                        heap,
                        tls,
                        environment,
                        side == Side.PLAIN_WITHOUT_POOL
                                ? List.of("zooCfg.commitProcessor.numWorkerThreads=0")
                                : settings),
                work.resolve("ensemble" + started),
                SUBNET + started++,
                (command, ordinal) -> command.environment().putAll(disks.environment("zk-" + ordinal))));
        return running.getLast();
    }

    void slowDisks() throws IOException {
        for (int ordinal = 0; ordinal < Ensemble.SERVERS; ordinal++) {
            disks.delay("zk-" + ordinal, SLOW_FSYNC);
        }
    }

    void fastDisks() throws IOException {
        disks.restore();
    }

    /** Stops all; others can be started afterwards. */
    @Override
    public void close() throws IOException, InterruptedException {
        while (!running.isEmpty()) {
            running.removeLast().close();
        }
    }
}
