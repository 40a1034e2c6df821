package io.arkeeper.systemtest.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Delays each {@code fsync} of chosen members while they run, by a library that they preload. */
public final class SlowFsync {

    private static final String SOURCE = """
            #include <stdio.h>
            #include <stdlib.h>
            #include <sys/syscall.h>
            #include <unistd.h>

            static int delayed(long call, int file) {
                char path[4096];
                unsigned millis;
                snprintf(path, sizeof path, "%s/%s", DELAYS, getenv("ARKEEPER_POD_NAME"));
                FILE *delay = fopen(path, "r");
                if (delay) {
                    if (fscanf(delay, "%u", &millis) == 1) usleep(millis * 1000);
                    fclose(delay);
                } else if (USUAL_MILLIS) {
                    usleep(USUAL_MILLIS * 1000);
                }
                snprintf(path, sizeof path, "%s/%s.hangs", DELAYS, getenv("ARKEEPER_POD_NAME"));
                while (access(path, F_OK) == 0) usleep(10000);
                return syscall(call, file);
            }

            int fsync(int file) { return delayed(SYS_fsync, file); }
            int fdatasync(int file) { return delayed(SYS_fdatasync, file); }
            """;

    private final Path library;
    private final Path delays;

    private SlowFsync(Path library, Path delays) {
        this.library = library;
        this.delays = delays;
    }

    /** @throws IOException also if this machine has no C compiler */
    public static SlowFsync compiledIn(Path directory) throws IOException {
        return compiledIn(directory, Duration.ZERO);
    }

    /** @param usual the delay of a member that has been given no other */
    public static SlowFsync compiledIn(Path directory, Duration usual) throws IOException {
        Path delays = Files.createDirectories(directory.resolve("fsync-delays"));
        Path library = directory.resolve("slow-fsync.so");
        Process compiler = new ProcessBuilder(
                        "cc",
                        "-shared",
                        "-fPIC",
                        "-DDELAYS=\"%s\"".formatted(delays),
                        "-DUSUAL_MILLIS=" + usual.toMillis(),
                        "-o",
                        library.toString(),
                        "-x",
                        "c",
                        "-")
                .redirectErrorStream(true)
                .start();
        try (OutputStream source = compiler.getOutputStream()) {
            source.write(SOURCE.getBytes(UTF_8));
        }
        String output = new String(compiler.getInputStream().readAllBytes(), UTF_8);
        if (compiler.onExit().join().exitValue() != 0) {
            throw new IOException("cc cannot compile the library that delays fsync: " + output);
        }
        return new SlowFsync(library, delays);
    }

    /** The chart's values with which members preload the library. A value that begins with / would lie in the pod's folder. */
    public String values() {
        return "extraEnv: [{name: LD_PRELOAD, value: ':%s'}]".formatted(library);
    }

    /** The same for a process that is no member, and takes the name of a pod. */
    public Map<String, String> environment(String pod) {
        return Map.of("LD_PRELOAD", library.toString(), "ARKEEPER_POD_NAME", pod);
    }

    /** For {@code LD_PRELOAD}, as the last of several libraries. */
    public Path library() {
        return library;
    }

    public void delay(String pod, Duration delay) throws IOException {
        Path written = Files.writeString(delays.resolveSibling("next-fsync-delay"), Long.toString(delay.toMillis()));
        Files.move(written, delays.resolve(pod), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Each {@code fsync} of the pod waits for {@link #restore}. */
    public void hang(String pod) throws IOException {
        Files.writeString(delays.resolve(pod + ".hangs"), "");
    }

    public boolean hangs(String pod) {
        return Files.exists(delays.resolve(pod + ".hangs"));
    }

    /** An {@code fsync} that has begun still takes its whole delay. */
    public void restore() throws IOException {
        try (Stream<Path> files = Files.list(delays)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
    }
}
