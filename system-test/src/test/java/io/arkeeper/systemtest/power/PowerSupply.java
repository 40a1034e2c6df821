package io.arkeeper.systemtest.power;

import io.arkeeper.core.io.Directories;
import io.arkeeper.systemtest.harness.FrozenProcesses;
import io.arkeeper.systemtest.harness.TestPods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts each volume of some pods on a file system of its own, and cuts their power. Close it after the pods. */
public final class PowerSupply implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** What restarts the pods' processes. */
    public interface Supervisor {

        Optional<ProcessHandle> process(String pod);

        /** Keeps a pod from starting again. Its process is frozen, and is killed afterwards. */
        void stop(String pod);

        /** Waits until it knows that these pods have ended. */
        void awaitEnd(List<String> pods);
    }

    private record OfPods(TestPods pods) implements Supervisor {

        @Override
        public Optional<ProcessHandle> process(String pod) {
            return pods.status(pod).process().flatMap(id -> ProcessHandle.of(id.pid()));
        }

        @Override
        public void stop(String pod) {
            pods.stop(pod); // a frozen process never handles the SIGTERM
        }

        @Override
        public void awaitEnd(List<String> some) {
            pods.await(
                    some + " have ended",
                    TIMEOUT,
                    all -> all.stream()
                            .noneMatch(status -> some.contains(status.pod())
                                    && status.state().hasProcess()));
        }
    }

    private final Supervisor pods;
    private final Map<String, List<LoopVolume>> volumes = new LinkedHashMap<>();

    private PowerSupply(Supervisor pods) {
        this.pods = pods;
    }

    /** Whether this process may mount images. */
    public static boolean isAvailable() {
        return Files.isWritable(Path.of("/dev/loop-control")) && "root".equals(System.getProperty("user.name"));
    }

    /** @param pods have not started yet */
    public static PowerSupply of(TestPods pods, FileSystem type) throws IOException {
        return of(pods, type, 1L << 30);
    }

    /** @param bytes of each volume; its image is sparse */
    public static PowerSupply of(TestPods pods, FileSystem type, long bytes) throws IOException {
        Map<String, List<Path>> claims = new LinkedHashMap<>();
        for (String pod : pods.pods()) {
            claims.put(
                    pod,
                    Directories.list(
                            pods.data(pod).getParent(),
                            claim -> claim.toString().endsWith("-" + pod)));
        }
        return of(new OfPods(pods), claims, pods.directory().root().resolve("images"), type, bytes);
    }

    /** @param claims the folders of each pod's volumes: that of the data, and that of the transaction log if it has one */
    public static PowerSupply of(
            Supervisor pods, Map<String, List<Path>> claims, Path images, FileSystem type, long bytes)
            throws IOException {
        Files.createDirectories(images);
        PowerSupply power = new PowerSupply(pods);
        try {
            for (String pod : claims.keySet()) {
                power.volumes.put(
                        pod,
                        claims.get(pod).stream()
                                .map(claim -> new LoopVolume(
                                        type, bytes, images.resolve(pod + "-" + claim.getFileName()), claim))
                                .toList());
                power.replaceVolumes(pod);
            }
            return power;
        } catch (IOException | RuntimeException | AssertionError e) {
            power.close();
            throw e;
        }
    }

    /** Gives a stopped pod empty volumes. Deleted files could return at the next cut. */
    public void replaceVolumes(String pod) throws IOException {
        for (LoopVolume volume : volumes.get(pod)) {
            volume.mountEmpty();
        }
    }

    /** Makes all that was written so far durable, as the kernel does after half a minute. */
    public void flush() {
        volumes.values().forEach(ofPod -> ofPod.forEach(LoopVolume::flush));
    }

    /** Cuts the power of all pods. */
    public void cut(Journal journal) throws IOException {
        cut(List.copyOf(volumes.keySet()), journal);
    }

    /**
     * Ends these pods at the same moment, and drops what their volumes have not written to the device. The pods stay stopped
     * until {@link TestPods#start(String)}. Unlike in a real cut, their peers see the connections close.
     */
    public void cut(List<String> some, Journal journal) throws IOException {
        List<LoopVolume> affected = new ArrayList<>();
        some.forEach(pod -> affected.addAll(volumes.get(pod)));
        try (FrozenProcesses _ = FrozenProcesses.of(processes(some))) {
            some.forEach(pods::stop);
            for (LoopVolume volume : affected) {
                if (journal == Journal.COMMITTED) {
                    volume.commitJournal();
                }
                volume.copy();
            }
        }
        pods.awaitEnd(some);
        for (LoopVolume volume : affected) {
            volume.mountCopy();
        }
    }

    private List<ProcessHandle> processes(List<String> some) {
        return some.stream().flatMap(pod -> pods.process(pod).stream()).toList();
    }

    @Override
    public void close() {
        volumes.values().forEach(ofPod -> ofPod.forEach(LoopVolume::close));
    }
}
