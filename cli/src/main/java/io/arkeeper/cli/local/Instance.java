package io.arkeeper.cli.local;

import io.arkeeper.cli.ensemble.health.WantedMembers;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.io.AtomicFile;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An ensemble on this machine as its supervisor describes it to the other commands, in {@code instance.json}.
 *
 * @param name the release
 * @param supervisor the process that runs the members; not alive if it was killed, empty after a normal stop
 * @param startedAt when it was started last
 * @param servers how many members the chart wants
 * @param ports numbers by port name
 * @param minAvailable of the PodDisruptionBudget
 * @param pods the members, in the order of their ordinals
 */
public record Instance(
        String name,
        String namespace,
        @Json(flat = true) Subnet subnet,
        @Json(ifHas = "supervisor") Optional<ProcessId> supervisor,
        Instant startedAt,
        int servers,
        Map<String, Integer> ports,
        Optional<Integer> minAvailable,
        List<PodStatus> pods)
        implements JsonObject {

    public static final String CLIENT = "client";
    public static final String HTTP = "http";
    static final String SECURE_CLIENT = "secure-client";

    public boolean isSupervised() {
        return supervisor.filter(ProcessId::isAlive).isPresent();
    }

    /** The wanted numbers of members: every pod is one. */
    public WantedMembers wanted() {
        return new WantedMembers(servers, Math.max(0, pods.size() - servers));
    }

    /** Whether the supervisor or a member runs. */
    public boolean runs() {
        return isSupervised() || !alive().isEmpty();
    }

    /** Members that run, supervised or not. */
    public List<PodStatus> alive() {
        return pods.stream()
                .filter(pod -> pod.process().filter(ProcessId::isAlive).isPresent())
                .toList();
    }

    public int port(String portName) {
        return Optional.ofNullable(ports.get(portName))
                .orElseThrow(() -> new IllegalStateException("the chart declares no port called " + portName));
    }

    public String connectString() {
        return connectString(port(CLIENT));
    }

    /** Where clients connect with TLS; empty if there is no TLS. */
    public Optional<String> secureConnectString() {
        return Optional.ofNullable(ports.get(SECURE_CLIENT)).map(this::connectString);
    }

    private String connectString(int port) {
        return pods.stream().map(pod -> pod.address() + ":" + port).collect(Collectors.joining(","));
    }

    public Instance withPods(List<PodStatus> others) {
        return new Instance(name, namespace, subnet, supervisor, startedAt, servers, ports, minAvailable, others);
    }

    public Instance withSupervisor(Optional<ProcessId> other) {
        return new Instance(name, namespace, subnet, other, startedAt, servers, ports, minAvailable, pods);
    }

    public void write(Path file) throws IOException {
        AtomicFile.writePrivate(file, JsonText.indented(toMap()) + System.lineSeparator());
    }

    /** Empty if nothing was ever started there. */
    public static Optional<Instance> read(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(from(Tree.of(file.toString(), JsonText.parse(Files.readString(file)))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Instance from(Tree fields) {
        return fields.as(
                Instance.class,
                Map.of("servers", fields.number("servers", fields.items("pods").size())));
    }
}
