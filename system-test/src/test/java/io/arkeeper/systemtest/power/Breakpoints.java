package io.arkeeper.systemtest.power;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.arkeeper.core.io.Directories;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Freezes a member at a {@link Breakpoint}, by a library that it preloads. Polling would miss moments this short. */
public final class Breakpoints {

    private static final String SOURCE = """
            #define _GNU_SOURCE
            #include <dlfcn.h>
            #include <errno.h>
            #include <fnmatch.h>
            #include <signal.h>
            #include <stdio.h>
            #include <stdlib.h>
            #include <string.h>
            #include <unistd.h>

            #define REAL(function) ((typeof(&function)) dlsym(RTLD_NEXT, #function))

            static int passed;

            /* The file is named by its path, or else by its descriptor. */
            static void pass(const char *call, const char *path, int descriptor) {
                char set[4096], other[4200], target[4096] = "", wanted[32], name[256];
                int skipped, onlyThread, error = errno;
                snprintf(set, sizeof set, "%s/%s", FOLDER, getenv("ARKEEPER_POD_NAME"));
                FILE *breakpoint = fopen(set, "re");
                if (breakpoint) {
                    int fields = fscanf(breakpoint, "%31s %255s %d %d", wanted, name, &skipped, &onlyThread);
                    fclose(breakpoint);
                    snprintf(other, sizeof other, "/proc/self/fd/%d", descriptor);
                    if (!path) path = readlink(other, target, sizeof target - 1) > 0 ? target : "";
                    if (fields == 4 && !strcmp(call, wanted) && !fnmatch(name, basename(path), 0)
                            && __atomic_fetch_add(&passed, 1, __ATOMIC_SEQ_CST) == skipped) {
                        snprintf(other, sizeof other, "%s.reached", set);
                        REAL(rename)(set, other);
                        if (!onlyThread) raise(SIGSTOP);
                        while (onlyThread && !access(other, F_OK)) usleep(10000);
                    }
                }
                errno = error;
            }

            ssize_t read(int file, void *bytes, size_t count) {
                pass("BEFORE_READ", NULL, file);
                return REAL(read)(file, bytes, count);
            }

            ssize_t pread64(int file, void *bytes, size_t count, off64_t offset) {
                pass("BEFORE_READ", NULL, file);
                return REAL(pread64)(file, bytes, count, offset);
            }

            ssize_t write(int file, const void *bytes, size_t count) {
                pass("BEFORE_WRITE", NULL, file);
                return REAL(write)(file, bytes, count);
            }

            int rename(const char *from, const char *to) {
                pass("BEFORE_RENAME", to, -1);
                int result = REAL(rename)(from, to);
                if (!result) pass("AFTER_RENAME", to, -1);
                return result;
            }

            static int deleted(const char *path, int result) {
                if (!result) pass("AFTER_DELETE", path, -1);
                return result;
            }

            int unlink(const char *path) { return deleted(path, REAL(unlink)(path)); }
            int remove(const char *path) { return deleted(path, REAL(remove)(path)); }
            """;

    private final Path library;
    private final Path folder;

    private Breakpoints(Path library, Path folder) {
        this.library = library;
        this.folder = folder;
    }

    public static Breakpoints compiledIn(Path directory) throws IOException {
        Path folder = Files.createDirectories(directory.resolve("breakpoints"));
        Path library = directory.resolve("breakpoints.so");
        Tool.require("cc")
                .arguments("-shared", "-fPIC", "-DFOLDER=\"%s\"".formatted(folder))
                .arguments("-o", library.toString(), "-x", "c", "-")
                .input(SOURCE)
                .ok();
        return new Breakpoints(library, folder);
    }

    /** The chart's values with which members preload the library. A value that begins with / would lie in the pod's folder. */
    public String values() {
        return "extraEnv: [{name: LD_PRELOAD, value: ':%s'}]".formatted(library);
    }

    /** For {@code LD_PRELOAD}. A process that is no member needs a pod's name in {@code ARKEEPER_POD_NAME}. */
    public Path library() {
        return library;
    }

    /** A process takes only one breakpoint, before it starts or while it runs. */
    public void set(String pod, Breakpoint at) throws IOException {
        set(pod, at, false);
    }

    /** The same, but only the calling thread waits, until {@link #clear()}. */
    public void holdThread(String pod, Breakpoint at) throws IOException {
        set(pod, at, true);
    }

    private void set(String pod, Breakpoint at, boolean onlyThread) throws IOException {
        Path written = Files.writeString(
                folder.resolveSibling("next-breakpoint"),
                "%s %s %d %d".formatted(at.call(), at.name(), at.skipped(), onlyThread ? 1 : 0));
        Files.move(written, folder.resolve(pod), ATOMIC_MOVE);
    }

    /** Whether a member has reached its breakpoint since {@link #clear()}. */
    public boolean isReached() throws IOException {
        return Directories.list(folder).stream()
                .anyMatch(file -> file.toString().endsWith(".reached"));
    }

    public boolean isReachedBy(String pod) {
        return Files.exists(folder.resolve(pod + ".reached"));
    }

    /** Removes all breakpoints. A member that one has frozen stays frozen. */
    public void clear() throws IOException {
        for (Path file : Directories.list(folder)) {
            Files.delete(file);
        }
    }
}
