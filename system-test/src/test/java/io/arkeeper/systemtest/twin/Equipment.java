package io.arkeeper.systemtest.twin;

import io.arkeeper.core.MemberId;
import io.arkeeper.systemtest.disk.FailingDisk;
import io.arkeeper.systemtest.disk.SlowFsync;
import io.arkeeper.systemtest.network.NamespaceNetwork;
import io.arkeeper.systemtest.power.Breakpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * What one side keeps from case to case: its places in the network, and the libraries that its servers preload.
 *
 * @param home the member's distribution, which also has the jars of plain ZooKeeper
 * @param chart of the same commit
 */
record Equipment(
        Kind kind,
        Path home,
        Path chart,
        NamespaceNetwork network,
        FailingDisk disk,
        Breakpoints breakpoints,
        SlowFsync fsync) {

    enum Kind {
        MEMBERS,
        PLAIN
    }

    static final int PLACES = 2 * Role.values().length;

    static Equipment of(Kind kind, Path home, Path chart, NamespaceNetwork network, Path work) throws IOException {
        Path own = Files.createDirectories(work.resolve(kind.name()));
        return new Equipment(
                kind,
                home,
                chart,
                network,
                FailingDisk.compiledIn(own),
                Breakpoints.compiledIn(own),
                SlowFsync.compiledIn(own));
    }

    /** The ordinal that a server has in the network. */
    int place(int ordinal) {
        return kind == Kind.MEMBERS ? ordinal : PLACES / 2 + ordinal;
    }

    String address(int ordinal) {
        return network.address(MemberId.ofOrdinal(place(ordinal)));
    }

    /** Puts a plain server into its network namespace. */
    ProcessBuilder enter(ProcessBuilder command, int ordinal) {
        command.command().addAll(0, network.enter(MemberId.ofOrdinal(place(ordinal))));
        return command;
    }

    /** Lets a server preload the libraries. */
    ProcessBuilder equip(ProcessBuilder command, String pod) {
        command.environment()
                .putAll(Map.of(
                        "LD_PRELOAD",
                        "%s:%s:%s".formatted(disk.library(), breakpoints.library(), fsync.library()),
                        "ARKEEPER_POD_NAME",
                        pod,
                        "JDK_JAVA_OPTIONS",
                        "-XX:TieredStopAtLevel=1"));
        return command;
    }

    /** Ends what a case that broke off has left. */
    void reset() throws IOException {
        disk.restore();
        breakpoints.clear();
        fsync.restore();
    }
}
