package io.arkeeper.systemtest.bench;

import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.differential.Servers;
import io.arkeeper.testing.ClientFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/** Plain ZooKeeper from the jars of the member's distribution, without Arkeeper's own. */
public final class PlainServers implements Servers, AutoCloseable {

    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /**
     * @param addresses of the servers, by their ordinals
     * @param keys of the servers, if they use TLS
     * @param zooCfg further lines of {@code zoo.cfg}
     */
    public record Setup(
            Path home,
            Path work,
            IntFunction<String> addresses,
            Optional<ClientFiles> keys,
            String zooCfg,
            String javaOptions) {}

    private final Setup setup;
    private final ObjIntConsumer<ProcessBuilder> adapt;
    private final Commands commands;
    private final List<Server> servers = new ArrayList<>();

    /** Starts the processes, and does not wait for them. */
    public PlainServers(Setup setup) throws IOException {
        this(setup, (_, _) -> {});
    }

    /** @param adapt changes the command of the server with an ordinal before it starts */
    public PlainServers(Setup setup, ObjIntConsumer<ProcessBuilder> adapt) throws IOException {
        this.setup = setup;
        this.adapt = adapt;
        this.commands = new Commands(setup.home(), setup.work(), COUNT, "128m");
        for (int ordinal = 0; ordinal < COUNT; ordinal++) {
            servers.add(start(ordinal));
        }
    }

    private Server start(int ordinal) throws IOException {
        ProcessBuilder command = commands.plain(setup.addresses(), ordinal, setup.keys(), setup.zooCfg());
        command.environment().put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 " + setup.javaOptions());
        adapt.accept(command, ordinal);
        return Server.start(
                command, setup.addresses().apply(ordinal), setup.work().resolve(ordinal + ".log"));
    }

    public void awaitServing() throws IOException {
        for (Server server : servers) {
            server.millisUntilServing(DEADLINE);
        }
    }

    @Override
    public InetSocketAddress clientAddress(int ordinal) {
        int port = setup.keys().isPresent() ? Members.SECURE_CLIENTS : Members.CLIENTS;
        return new InetSocketAddress(setup.addresses().apply(ordinal), port);
    }

    @Override
    public void killLeader() throws IOException, InterruptedException {
        restart(List.of(awaitLeader()));
    }

    /** Kills these servers, starts them again, and waits until all serve. */
    public void restart(List<Integer> ordinals) throws IOException, InterruptedException {
        for (int ordinal : ordinals) {
            servers.get(ordinal).process().destroyForcibly().waitFor();
        }
        for (int ordinal : ordinals) {
            servers.set(ordinal, start(ordinal));
        }
        awaitServing();
    }

    @Override
    public void freezeLeader() throws IOException, InterruptedException {
        int leader = awaitLeader();
        Server frozen = servers.get(leader);
        frozen.freeze();
        awaitLeaderOtherThan(leader);
        frozen.resume();
        await("the former leader follows")
                .atMost(DEADLINE)
                .until(() -> frozen.srvr().contains("Mode: follower"));
        awaitServing();
    }

    /** Returns the leader's ordinal. */
    public int awaitLeader() {
        return awaitLeaderOtherThan(-1);
    }

    private int awaitLeaderOtherThan(int former) {
        return await("a plain server leads")
                .atMost(DEADLINE)
                .until(
                        () -> IntStream.range(0, COUNT)
                                .filter(ordinal -> ordinal != former
                                        && servers.get(ordinal).srvr().contains("Mode: leader"))
                                .findFirst()
                                .orElse(-1),
                        leader -> leader >= 0);
    }

    @Override
    public void close() {
        servers.forEach(server -> server.process().destroyForcibly().onExit().join());
    }
}
