package io.arkeeper.systemtest.harness;

import static org.awaitility.Awaitility.await;

import io.arkeeper.core.io.Directories;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Processes of a test and their descendants, which get SIGSTOP at the same moment, and SIGKILL when this is closed. */
public final class FrozenProcesses implements AutoCloseable {

    private final List<ProcessHandle> processes;

    private FrozenProcesses(List<ProcessHandle> processes) {
        this.processes = processes;
    }

    /** Waits for each thread, because one that is in {@code fsync} ends that call first. */
    public static FrozenProcesses of(List<ProcessHandle> parents) {
        List<ProcessHandle> all = parents.stream()
                .flatMap(parent -> Stream.concat(Stream.of(parent), parent.descendants()))
                .toList();
        Tool.of("kill", "-STOP")
                .arguments(all.stream().map(each -> Long.toString(each.pid())).toArray(String[]::new))
                .run(); // fails for a process that has just ended
        await("%s are frozen".formatted(all))
                .atMost(TestEnsemble.DEADLINE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptionsInstanceOf(IOException.class) // a thread has ended
                .until(() -> areFrozen(all));
        return new FrozenProcesses(all);
    }

    private static boolean areFrozen(List<ProcessHandle> all) throws IOException {
        for (ProcessHandle process : all.stream().filter(ProcessHandle::isAlive).toList()) {
            for (Path thread : Directories.list(Path.of("/proc/%d/task".formatted(process.pid())))) {
                if (Files.readAllLines(thread.resolve("status")).stream()
                        .noneMatch(line -> line.matches("State:\\s+[TZ].*"))) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public void close() {
        processes.forEach(ProcessHandle::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
