package io.arkeeper.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.arkeeper.cli.local.StateHome.PortsInUse;
import io.arkeeper.cli.local.release.RenderedRelease;
import io.arkeeper.cli.testing.Releases;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.Ports;
import io.arkeeper.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateHomeTest {

    private static final Path HOME = Path.of("/home/ann");

    private final FreePorts free = FreePorts.ofMember();
    private final Ports ports = new Ports(free.client(), free.quorum(), free.election(), free.http(), free.control());

    @TempDir
    private Path directory;

    private StateHome state() {
        return new StateHome(directory);
    }

    private RenderedRelease release(String name) {
        return Releases.of(name, 3, ports);
    }

    private void started(RenderedRelease release, Subnet subnet) throws IOException {
        InstanceDirectory where = state().of(release.name());
        Files.createDirectories(where.root());
        new Instance(
                        release.name(),
                        "default",
                        subnet,
                        Optional.empty(),
                        Instant.EPOCH,
                        3,
                        Map.of(),
                        Optional.empty(),
                        List.of())
                .write(where.instanceFile());
    }

    @Test
    void followsTheXdgRules() {
        assertThat(StateHome.of(Map.of(), HOME)).isEqualTo(new StateHome(Path.of("/home/ann/.local/state/arkeeper")));
        assertThat(StateHome.of(Map.of("XDG_STATE_HOME", "/var/state"), HOME))
                .isEqualTo(new StateHome(Path.of("/var/state/arkeeper")));
        assertThat(StateHome.of(Map.of("XDG_STATE_HOME", "relative"), HOME))
                .isEqualTo(new StateHome(Path.of("/home/ann/.local/state/arkeeper")));
    }

    @Test
    void knowsTheEnsemblesThatWereStarted() throws IOException {
        assertThat(state().names()).isEmpty();
        started(release("b"), new Subnet(2));
        started(release("a"), new Subnet(1));
        Files.createDirectory(directory.resolve("never-started"));

        assertThat(state().names()).containsExactly("a", "b");
    }

    @Test
    void anEnsembleKeepsItsSubnet() throws IOException {
        started(release("myzk"), new Subnet(77));

        assertThat(state().subnetFor(release("myzk"))).isEqualTo(new Subnet(77));
    }

    @Test
    void twoEnsemblesNeverShareOne() throws IOException {
        Subnet first = state().subnetFor(release("myzk"));
        started(release("another"), first);

        assertThat(state().subnetFor(release("myzk"))).isNotEqualTo(first);
    }

    @Test
    void namesThePortInUseItsHolderAndTheSettingThatChangesIt() throws IOException {
        started(release("myzk"), new Subnet(77));
        try (ServerSocket other = new ServerSocket(ports.client(), 1, InetAddress.ofLiteral("127.0.77.2"))) {
            assertThat(other.isBound()).isTrue();

            PortsInUse busy = catchThrowableOfType(PortsInUse.class, () -> state().subnetFor(release("myzk")));

            assertThat(busy.ports())
                    .extracting(BusyPort::sentence)
                    .containsExactly("port %d on 127.0.77.2, which myzk-zookeeper-1 needs, is in use by process %d"
                                    .formatted(
                                            ports.client(),
                                            ProcessHandle.current().pid())
                            + " (java); stop that, or choose another with --set clientPort=PORT");
        }
    }

    @Test
    void aNewEnsembleGoesWhereItsPortsAreFree() throws IOException {
        Subnet preferred = state().subnetFor(release("myzk"));
        try (ServerSocket other =
                new ServerSocket(ports.control(), 1, InetAddress.ofLiteral(preferred.address(new MemberId(1))))) {
            assertThat(other.isBound()).isTrue();

            assertThat(state().subnetFor(release("myzk"))).isNotEqualTo(preferred);
        }
    }
}
