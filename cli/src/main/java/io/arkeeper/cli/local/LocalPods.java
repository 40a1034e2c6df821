package io.arkeeper.cli.local;

import io.arkeeper.cli.local.release.RenderedRelease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A release that runs on this machine: one process per pod, one address per process, names from a hosts file.
 */
public final class LocalPods implements AutoCloseable {

    private final RenderedRelease release;
    private final InstanceDirectory directory;
    private final PodNetwork network;
    private final LocalKubelet kubelet;
    private final Map<String, PodRunner> runners = new LinkedHashMap<>();
    private final Map<String, PodStatus> statuses = new ConcurrentHashMap<>();
    private final List<Consumer<PodStatus>> listeners = new CopyOnWriteArrayList<>();
    private final List<RotatingLog> logs = new ArrayList<>();
    private final Object changed = new Object();

    public LocalPods(
            RenderedRelease release, MemberDistribution distribution, InstanceDirectory directory, PodNetwork network) {
        this.release = release;
        this.directory = directory;
        this.network = network;
        this.kubelet = new LocalKubelet(release, distribution, directory, network, this::address);
        try {
            Files.createDirectories(directory.supervisorLog().getParent());
            for (String pod : release.pods()) {
                kubelet.provision(pod);
                RotatingLog log = new RotatingLog(directory.log(pod), RotatingLog.LONGEST);
                logs.add(log);
                runners.put(
                        pod,
                        new PodRunner(
                                pod,
                                release.template(pod),
                                kubelet,
                                this::address,
                                log,
                                Ticker.SYSTEM,
                                InstantSource.system(),
                                this::changed));
            }
            HostsFile.write(release, network, directory.hosts());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        runners.values().forEach(PodRunner::open);
        requestAll(PodRunner::publishStatus);
    }

    /** Calls the listener at every change of a pod, in that pod's thread. */
    public void onChange(Consumer<PodStatus> listener) {
        listeners.add(listener);
    }

    public InstanceDirectory directory() {
        return directory;
    }

    public List<String> pods() {
        return release.pods();
    }

    /** The latest status of every pod, in the order of their ordinals. */
    public List<PodStatus> statuses() {
        return pods().stream()
                .map(statuses::get)
                .filter(status -> status != null)
                .toList();
    }

    public void start() {
        requestAll(PodRunner::start);
    }

    public void start(String pod) {
        runner(pod).start().join();
    }

    /** Stops a pod with SIGTERM; it does not start again before {@link #start(String)}. */
    public void stop(String pod) {
        runner(pod).stop().join();
    }

    /** Stops all pods at the same time with SIGTERM, and waits. Pods that exceed the grace period are killed. */
    public void stop() {
        requestAll(PodRunner::stop);
        Duration timeout = release.template().gracePeriod().plusSeconds(5); // until killed processes have exited
        await(
                "every pod has stopped",
                timeout,
                all -> all.stream().noneMatch(pod -> pod.state().hasProcess()));
    }

    public String address(String pod) {
        runner(pod);
        return network.address(release.id(pod));
    }

    /** The directory in which the pod keeps its data. */
    public Path data(String pod) {
        return kubelet.data(pod);
    }

    /**
     * Waits until the pods are as expected.
     *
     * @param what the expectation, for the message
     * @throws IllegalStateException if they are not in time; the message has the state of each pod
     */
    public void await(String what, Duration timeout, Predicate<List<PodStatus>> expectation) {
        long deadline = System.nanoTime() + timeout.toNanos();
        synchronized (changed) {
            while (!expectation.test(statuses())) {
                long left = (deadline - System.nanoTime()) / 1_000_000;
                if (left <= 0) {
                    throw new IllegalStateException(
                            "not within %d s: %s; the pods are:\n%s".formatted(timeout.toSeconds(), what, describe()));
                }
                try {
                    changed.wait(left);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException("interrupted while waiting until " + what, e);
                }
            }
        }
    }

    /** Stops what runs. The data stays. */
    @Override
    public void close() {
        stop();
        runners.values().forEach(PodRunner::close);
        try {
            for (RotatingLog log : logs) {
                log.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void changed(PodStatus status) {
        statuses.put(status.pod(), status);
        synchronized (changed) {
            changed.notifyAll();
        }
        listeners.forEach(listener -> listener.accept(status));
    }

    private String describe() {
        return statuses().stream()
                .map(status -> "  %s %s: %s%s"
                        .formatted(
                                status.pod(),
                                status.state(),
                                status.reason(),
                                status.lastMessage()
                                        .map(message -> " (last message: " + message + ")")
                                        .orElse("")))
                .collect(Collectors.joining("\n"));
    }

    private void requestAll(Function<PodRunner, CompletableFuture<?>> request) {
        List<CompletableFuture<?>> requests = new ArrayList<>();
        runners.values().forEach(runner -> requests.add(request.apply(runner)));
        requests.forEach(CompletableFuture::join);
    }

    private PodRunner runner(String pod) {
        PodRunner runner = runners.get(pod);
        if (runner == null) {
            throw new IllegalArgumentException("no pod is called " + pod + ", there are " + pods());
        }
        return runner;
    }
}
