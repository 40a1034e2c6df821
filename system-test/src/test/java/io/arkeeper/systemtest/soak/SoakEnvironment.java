package io.arkeeper.systemtest.soak;

import io.arkeeper.cli.local.PodNetwork;
import io.arkeeper.cli.local.release.ReleaseReader;
import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.network.NamespaceNetwork;
import io.arkeeper.systemtest.network.NetworkUnavailable;
import io.arkeeper.systemtest.network.Slowness;
import io.arkeeper.systemtest.soak.Fault.Need;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The faults that this machine can cause.
 *
 * @param network a network whose links can be cut, if that is possible
 * @param volumes that can be filled and lose their power, if that is possible
 * @param fsync delays the members' {@code fsync}, if that is possible
 * @param missing the requirements that this machine does not meet, with the reasons
 */
record SoakEnvironment(
        Optional<NamespaceNetwork> network,
        SoakVolumes volumes,
        FileFaults files,
        Optional<SlowFsync> fsync,
        Map<Need, String> missing)
        implements AutoCloseable {

    /** On a fast disk, a transaction would be committed before the next one arrives. */
    private static final Duration FSYNC = Duration.ofMillis(5);

    /** Prints the faults that are not possible, so that they are not taken for tested. */
    static SoakEnvironment found(Path work) {
        SoakEnvironment surroundings = look(work);
        surroundings.impossible().forEach((fault, reason) -> System.out.printf("LEFT OUT: %s: %s%n", fault, reason));
        return surroundings;
    }

    private static SoakEnvironment look(Path work) {
        Map<Need, String> missing = new EnumMap<>(Need.class);
        SoakVolumes volumes = new SoakVolumes(missing);
        FileFaults files = new FileFaults(volumes);
        Optional<SlowFsync> fsync = fsync(work, missing);
        try {
            NamespaceNetwork network = NamespaceNetwork.of(Schedule.MOST);
            if (!network.canLose()) {
                missing.put(Need.LOSS, "iptables has no 'statistic' match here");
            }
            if (network.slowness().isEmpty()) {
                missing.put(Need.SLOWNESS, "the kernel has neither netem nor tbf, or there is no tc");
            }
            return new SoakEnvironment(Optional.of(network), volumes, files, fsync, missing);
        } catch (NetworkUnavailable e) {
            Set.of(Need.LINKS, Need.LOSS, Need.SLOWNESS).forEach(need -> missing.put(need, e.getMessage()));
            return new SoakEnvironment(Optional.empty(), volumes, files, fsync, missing);
        }
    }

    private static Optional<SlowFsync> fsync(Path work, Map<Need, String> missing) {
        try {
            return Optional.of(SlowFsync.compiledIn(work, FSYNC));
        } catch (IOException e) {
            missing.put(Need.COMPILER, e.getMessage());
            return Optional.empty();
        }
    }

    /** With a backup, for which the leader adds transactions of its own. */
    TestEnsemble start(Path root, int servers) {
        String values =
                "backup: {target: 'file://%s', existingClaim: %s}\nhealing: {checkSeconds: 2, repairsPerWeek: 10000}\n%s"
                        .formatted(
                                root.resolve("backup"),
                                ReleaseReader.THIS_MACHINE,
                                fsync.map(SlowFsync::values).orElse(""));
        PodNetwork pods = new MixedPaths(network.isPresent() ? network.get() : TestEnsemble.LOOPBACK);
        return TestEnsemble.started(root, servers, Schedule.MOST, Optional.of(pods), volumes::mount, values);
    }

    Set<Fault> possible() {
        Set<Fault> possible = EnumSet.allOf(Fault.class);
        possible.removeIf(fault -> missing.containsKey(fault.need()));
        return possible;
    }

    /** The faults that are not possible here, and why. */
    Map<Fault, String> impossible() {
        Map<Fault, String> impossible = new EnumMap<>(Fault.class);
        for (Fault fault : Fault.values()) {
            if (missing.containsKey(fault.need())) {
                impossible.put(fault, missing.get(fault.need()));
            }
        }
        return impossible;
    }

    /** How links are made slow here, for the report. */
    Optional<Slowness> slowness() {
        return network.flatMap(NamespaceNetwork::slowness);
    }

    @Override
    public void close() {
        network.ifPresent(NamespaceNetwork::close);
        volumes.close();
    }
}
