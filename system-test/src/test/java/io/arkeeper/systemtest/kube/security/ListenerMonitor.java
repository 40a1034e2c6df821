package io.arkeeper.systemtest.kube.security;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Samples the TCP sockets on which a process of this machine listens, until the process ends. */
final class ListenerMonitor {

    private static final Duration INTERVAL = Duration.ofMillis(25); // shorter than a request through a tunnel

    private final CompletableFuture<Set<InetSocketAddress>> seen;

    ListenerMonitor(ProcessHandle process) {
        seen = CompletableFuture.supplyAsync(
                () -> sampleWhileAlive(process), Thread.ofPlatform().daemon()::start);
    }

    /** Waits for the end of the process. */
    Set<InetSocketAddress> seen() {
        return seen.join();
    }

    private static Set<InetSocketAddress> sampleWhileAlive(ProcessHandle process) {
        Set<InetSocketAddress> all = new HashSet<>();
        while (process.isAlive()) {
            try {
                all.addAll(sample(Path.of("/proc", Long.toString(process.pid()))));
            } catch (IOException | DirectoryIteratorException e) {
                // The process is ending.
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
        return all;
    }

    private static Set<InetSocketAddress> sample(Path process) throws IOException {
        Set<String> files = new HashSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    files.add(Files.readSymbolicLink(descriptor).toString());
                } catch (IOException e) {
                    // The process has closed this file.
                }
            }
        }
        Path ipv6 = process.resolve("net/tcp6");
        return Listening.among(
                files,
                Files.readString(process.resolve("net/tcp")) + (Files.exists(ipv6) ? Files.readString(ipv6) : ""));
    }
}
