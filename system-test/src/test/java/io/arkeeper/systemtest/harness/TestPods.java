package io.arkeeper.systemtest.harness;

import io.arkeeper.cli.local.ConfigVolume;
import io.arkeeper.cli.local.HostsFile;
import io.arkeeper.cli.local.Instance;
import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.cli.local.LocalPods;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.local.PodNetwork;
import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.cli.local.ProcessId;
import io.arkeeper.cli.local.Subnet;
import io.arkeeper.cli.local.pod.PodState;
import io.arkeeper.cli.local.release.RenderedRelease;
import io.arkeeper.cli.local.release.VolumeSource;
import io.arkeeper.core.HostAndPort;
import io.arkeeper.core.io.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The pods of a {@link LocalPods} with the faults of a cluster: deleted, killed, paused, moved, cut off from DNS. */
public final class TestPods implements AutoCloseable {

    private final RenderedRelease release;
    private final Map<String, Map<String, String>> configMaps;
    private final MovableAddresses network;
    private final LocalPods ensemble;
    private final Set<ProcessId> killed = ConcurrentHashMap.newKeySet();
    private volatile boolean automaticRestarts = true;

    TestPods(RenderedRelease release, MemberDistribution member, InstanceDirectory directory, PodNetwork network) {
        this.release = release;
        this.configMaps = new ConcurrentHashMap<>(release.configMaps());
        this.network = new MovableAddresses(network);
        RenderedRelease changing = new RenderedRelease(
                release.name(),
                release.namespace(),
                release.statefulSet(),
                release.replicas(),
                release.headlessService(),
                release.services(),
                release.template(),
                configMaps,
                release.minAvailable(),
                release.observers());
        this.ensemble = new LocalPods(changing, member, directory, this.network);
    }

    /** Whether killed and deleted pods start again by themselves. Otherwise they wait for {@link #start(String)}. */
    public void automaticRestarts(boolean on) {
        automaticRestarts = on;
    }

    /** SIGTERM, as {@code kubectl delete pod}: a new pod replaces it. */
    public void delete(String pod) {
        boolean replace = automaticRestarts && status(pod).state() != PodState.STOPPED;
        ensemble.stop(pod);
        if (replace) {
            ensemble.start(pod);
        }
    }

    /** SIGKILL, as at a crash or from the kernel's OOM killer. */
    public void kill(String pod) {
        kill(pod, automaticRestarts);
    }

    /** @param restarts whether the pod starts again by itself, or waits for {@link #start(String)} */
    public void kill(String pod, boolean restarts) {
        status(pod).process().ifPresent(process -> {
            if (!restarts) {
                pause(pod); // so that it never handles the SIGTERM of the stop
                ensemble.stop(pod);
            }
            killed.add(process);
            process.kill();
        });
    }

    /** SIGSTOP: the process hangs, its connections stay open. */
    public void pause(String pod) {
        signal(pod, "STOP");
    }

    public void resume(String pod) {
        signal(pod, "CONT");
    }

    /** Gives a pod another address. Names resolve to it immediately; the pod listens there from its next start on. */
    public void move(String pod, String address) {
        network.move(release.id(pod), address);
        restoreNames();
    }

    /** Removes all names, also the pods' own, until {@link #restoreNames()}, as in a DNS outage. */
    public void loseNames() {
        write(() -> AtomicFile.writePrivate(directory().hosts(), ""));
    }

    public void restoreNames() {
        write(() -> HostsFile.write(release, network, directory().hosts()));
    }

    /** Changes an entry of the ConfigMap that has it, as an upgrade of the release does. */
    public void change(String entry, String text) {
        change(Map.of(entry, text));
    }

    /** Changes entries of the ConfigMaps and Secrets that have them, each object in one step. */
    public void change(Map<String, String> texts) {
        configMaps.replaceAll((name, entries) -> {
            Map<String, String> changed = new LinkedHashMap<>(entries);
            texts.forEach(changed::replace);
            return changed;
        });
        mountAgain();
    }

    /** Gives a Secret exactly these entries. */
    public void replaceSecret(String name, Map<String, String> entries) {
        configMaps.put("Secret " + name, entries);
        mountAgain();
    }

    private void mountAgain() {
        for (String pod : pods()) {
            release.template(pod).volumes().forEach((volume, source) -> {
                Path mounted = directory().podVolume(pod, volume);
                if (source instanceof VolumeSource.ConfigMapFiles(String name) && Files.isDirectory(mounted)) {
                    write(() -> new ConfigVolume(mounted).write(configMaps.getOrDefault(name, Map.of())));
                }
            });
        }
    }

    /** A killed pod is not ready, even before its exit is noticed. */
    public PodStatus status(String pod) {
        PodStatus status = ensemble.statuses().stream()
                .filter(each -> each.pod().equals(pod))
                .findFirst()
                .orElseThrow();
        if (status.process().filter(killed::contains).isEmpty()) {
            return status;
        }
        return new PodStatus(
                pod,
                status.address(),
                PodState.TERMINATING,
                "killed",
                status.restarts(),
                status.since(),
                status.process(),
                status.lastExit(),
                status.lastMessage());
    }

    public List<PodStatus> statuses() {
        return pods().stream().map(this::status).toList();
    }

    public void await(String what, Duration timeout, Predicate<List<PodStatus>> expectation) {
        ensemble.await(what, timeout, all -> expectation.test(statuses()));
    }

    public void awaitReady(Duration timeout) {
        await("every pod is ready", timeout, all -> all.stream().allMatch(PodStatus::isReady));
    }

    /** Keeps {@code instance.json} up to date as a supervisor does, so that commands find the pods. */
    public void publish(Subnet subnet) {
        Instance instance = new Instance(
                release.name(),
                release.namespace(),
                subnet,
                Optional.of(ProcessId.of(ProcessHandle.current())),
                Instant.now(),
                release.replicas(),
                release.template().ports(),
                release.minAvailable(),
                List.of());
        ensemble.onChange(_ -> writeInstance(instance));
        writeInstance(instance);
    }

    private synchronized void writeInstance(Instance instance) {
        write(() -> instance.withPods(ensemble.statuses()).write(directory().instanceFile()));
    }

    /** As it was rendered, without later changes. */
    public RenderedRelease release() {
        return release;
    }

    public InstanceDirectory directory() {
        return ensemble.directory();
    }

    public List<String> pods() {
        return ensemble.pods();
    }

    public String address(String pod) {
        return ensemble.address(pod);
    }

    public String connectString() {
        return pods().stream()
                .map(pod -> HostAndPort.text(address(pod), port("client")))
                .collect(Collectors.joining(","));
    }

    public int port(String name) {
        return release.template().ports().get(name);
    }

    public Path data(String pod) {
        return ensemble.data(pod);
    }

    public void start() {
        ensemble.start();
    }

    public void start(String pod) {
        ensemble.start(pod);
    }

    public void stop() {
        ensemble.stop();
    }

    public void stop(String pod) {
        ensemble.stop(pod);
    }

    @Override
    public void close() {
        ensemble.close();
    }

    private void signal(String pod, String name) {
        ProcessId process = status(pod)
                .process()
                .orElseThrow(() -> new IllegalStateException(
                        pod + " has no process: " + status(pod).reason()));
        try {
            int code = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                    .inheritIO()
                    .start()
                    .waitFor();
            if (code != 0) {
                throw new IllegalStateException("kill -%s %d ended with %d".formatted(name, process.pid(), code));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private interface FileWrite {
        void run() throws IOException;
    }

    private static void write(FileWrite write) {
        try {
            write.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
