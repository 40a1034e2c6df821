package io.arkeeper.systemtest.bench;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.core.Ports;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A member or a plain server that is restarted, as by a kubelet, when it exits or fails its liveness probe. The thresholds
 * are the chart's defaults. Only the back-off is shorter than a kubelet's, which reaches five minutes.
 */
public final class SupervisedServer implements AutoCloseable {

    /** The question of a liveness probe. */
    public enum Probe {
        /** As the chart asks members. */
        LIVEZ,
        /** As Helm's old {@code incubator/zookeeper} chart asks plain servers. */
        RUOK
    }

    static final Duration INITIAL_DELAY = Duration.ofSeconds(60);
    static final Duration PERIOD = Duration.ofSeconds(10);
    static final Duration TIMEOUT = Duration.ofSeconds(5);
    static final int FAILURE_THRESHOLD = 3;
    static final Duration GRACE = Duration.ofSeconds(60);

    private static final int MOST_BACK_OFF_STEPS = 4;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final ProcessBuilder command;
    private final String address;
    private final Probe probe;
    private final Duration backOffStep;
    private final Path log;
    private final Thread supervisor = Thread.ofPlatform().daemon().unstarted(this::supervise);
    private volatile boolean isClosed;

    // all guarded by this
    private Optional<Process> process = Optional.empty();
    private boolean isWanted;
    private int starts;
    private int exits;
    private int failedProbes;
    private Instant nextStart = Instant.MIN;
    private Instant nextProbe = Instant.MAX;
    private Instant endOfGrace = Instant.MAX;

    private SupervisedServer(ProcessBuilder command, String address, Probe probe, Duration backOffStep, Path log) {
        this.command = command.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
        this.address = address;
        this.probe = probe;
        this.backOffStep = backOffStep;
        this.log = log;
    }

    /**
     * @param backOffStep how much longer each restart waits than the one before; the first does not wait
     * @param log gets the output of all its processes, and what happened to them
     */
    public static SupervisedServer started(
            ProcessBuilder command, String address, Probe probe, Duration backOffStep, Path log) {
        SupervisedServer server = new SupervisedServer(command, address, probe, backOffStep, log);
        server.start();
        server.supervisor.start();
        return server;
    }

    public String address() {
        return address;
    }

    /** Starts a process at once, unless it has one. */
    public synchronized void start() {
        isWanted = true;
        if (process.isEmpty()) {
            note("starts the server");
            try {
                process = Optional.of(command.start());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            starts++;
            failedProbes = 0;
            nextProbe = Instant.now().plus(INITIAL_DELAY);
            endOfGrace = Instant.MAX;
        }
    }

    /** SIGKILL, and no restart before {@link #start()}. */
    public synchronized void stop() {
        isWanted = false;
        process.ifPresent(running -> {
            running.destroyForcibly().onExit().join();
            note("has killed the server");
        });
        process = Optional.empty();
    }

    /** Leaves the process alone, but does not restart it before {@link #start()}. */
    public synchronized void suspendRestarts() {
        isWanted = false;
    }

    /** Probes it from now on, as a server that has run for long. */
    public synchronized void skipInitialDelay() {
        nextProbe = Instant.now();
    }

    /** Sets {@link #exits()} to zero, and so ends the back-off. */
    public synchronized void forgetExits() {
        exits = 0;
        nextStart = Instant.MIN;
    }

    /** How often it has ended other than by {@link #stop()}. */
    public synchronized int exits() {
        return exits;
    }

    public synchronized int starts() {
        return starts;
    }

    public synchronized Optional<ProcessHandle> process() {
        return process.map(Process::toHandle);
    }

    /** @param name as {@code kill} takes it; nothing happens without a process */
    public synchronized void signal(String name) {
        process.filter(Process::isAlive)
                .ifPresent(running -> Tool.of("kill", "-" + name, Long.toString(running.pid()))
                        .run());
    }

    /** Whether it says that it is part of a quorum. */
    public boolean hasMode() {
        return ask("srvr").contains("Mode:");
    }

    public boolean leads() {
        return ask("srvr").contains("Mode: leader");
    }

    private String ask(String word) {
        int millis = Math.toIntExact(TIMEOUT.toMillis());
        return Server.ask(address, word, millis, millis);
    }

    /** Whether it passes its liveness probe now. */
    public boolean isLive() {
        return switch (probe) {
            case LIVEZ ->
                HttpGet.from(address, Ports.DEFAULT.http(), "/livez", TIMEOUT).isSuccess();
            case RUOK -> ask("ruok").equals("imok");
        };
    }

    private void supervise() {
        while (!isClosed) {
            restartIfEnded();
            dueForProbe().ifPresent(probed -> count(probed, isLive())); // without the lock, because it takes seconds
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private synchronized void restartIfEnded() {
        Instant now = Instant.now();
        if (now.isAfter(endOfGrace)) {
            process.ifPresent(Process::destroyForcibly);
        }
        if (process.isPresent() && !process.get().isAlive()) {
            note("sees the exit code " + process.get().exitValue());
            process = Optional.empty();
            nextStart = now.plus(backOffStep.multipliedBy(Math.min(exits, MOST_BACK_OFF_STEPS)));
            exits++;
        }
        if (isWanted && !now.isBefore(nextStart)) {
            start();
        }
    }

    private synchronized Optional<Process> dueForProbe() {
        if (process.isEmpty() || Instant.now().isBefore(nextProbe)) {
            return Optional.empty();
        }
        nextProbe = Instant.now().plus(PERIOD);
        return process;
    }

    private synchronized void count(Process probed, boolean isLive) {
        if (process.equals(Optional.of(probed))) {
            failedProbes = isLive ? 0 : failedProbes + 1;
            if (failedProbes == FAILURE_THRESHOLD) {
                note("sends SIGTERM, because the liveness probe has failed");
                probed.destroy();
                nextProbe = Instant.MAX;
                endOfGrace = Instant.now().plus(GRACE);
            }
        }
    }

    /** Adds a line to the server's log. */
    public void note(String what) {
        try {
            Files.writeString(log, "%s ==== the test %s%n".formatted(Instant.now(), what), CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        stop();
    }
}
