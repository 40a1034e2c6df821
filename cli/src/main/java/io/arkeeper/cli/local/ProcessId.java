package io.arkeeper.cli.local;

import io.arkeeper.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A process that may have exited. Process ids are reused, so the start time is part of the identity.
 *
 * @param startedAt as the operating system reports it; some report none
 */
public record ProcessId(long pid, Optional<Instant> startedAt) implements JsonObject {

    public static ProcessId of(ProcessHandle process) {
        return new ProcessId(process.pid(), process.info().startInstant());
    }

    public boolean isAlive() {
        return handle().isPresent();
    }

    /** Sends SIGTERM; has no effect if the process has exited. */
    public void terminate() {
        handle().ifPresent(ProcessHandle::destroy);
    }

    public void kill() {
        handle().ifPresent(ProcessHandle::destroyForcibly);
    }

    private Optional<ProcessHandle> handle() {
        return ProcessHandle.of(pid)
                .filter(process -> process.info().startInstant().equals(startedAt))
                .filter(process -> !isZombie());
    }

    /** In many containers the first process does not reap exited processes, so they still look alive. */
    private boolean isZombie() {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return stat.startsWith("Z", stat.lastIndexOf(')') + 2);
        } catch (IOException e) {
            return true; // it has just exited
        }
    }
}
