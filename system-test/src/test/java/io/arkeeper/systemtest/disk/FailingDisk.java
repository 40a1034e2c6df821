package io.arkeeper.systemtest.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Makes calls of the file system fail or hang, by a library that members or plain servers preload. Each fault applies to a
 * file, or to a folder with all below it, until {@link #restore()}. The test's own process is not affected.
 *
 * <p>Where a process preloads further libraries, this one must be the first.
 */
public final class FailingDisk {

    private final Path library;
    private final Path rules;

    private FailingDisk(Path library, Path rules) {
        this.library = library;
        this.rules = rules;
    }

    public static FailingDisk compiledIn(Path directory) throws IOException {
        Path library = Files.createDirectories(directory).resolve("failing-disk.so");
        Path rules = directory.resolve("failing-disk.rules");
        try (InputStream source = FailingDisk.class.getResourceAsStream("failing-disk.c")) {
            Tool.require("cc")
                    .arguments("-shared", "-fPIC", "-DRULES=\"%s\"".formatted(rules))
                    .arguments("-o", library.toString(), "-x", "c", "-")
                    .input(new String(source.readAllBytes(), UTF_8))
                    .ok();
        }
        return new FailingDisk(library, rules);
    }

    /** For {@code LD_PRELOAD}. */
    public Path library() {
        return library;
    }

    /** The chart's values with which members preload the library. A value that begins with / would lie in the pod's folder. */
    public String values() {
        return "extraEnv: [{name: LD_PRELOAD, value: ':%s'}]".formatted(library);
    }

    /** Each read of a file's bytes fails with {@code EIO}. Files can still be listed and opened. */
    public void failReads(Path path) throws IOException {
        failReads(path, 0, Long.MAX_VALUE);
    }

    /** The same for the bytes from {@code from} up to {@code to}, which is not included. The fault stays with the name. */
    public void failReads(Path file, long from, long to) throws IOException {
        add("READ", file, from, to);
    }

    /** Writing, syncing, creating, renaming and deleting fail with {@code EIO}. */
    public void failWrites(Path path) throws IOException {
        add("WRITE", path, 0, 0);
    }

    /** Each call fails with {@code EIO}, also {@code open}, {@code stat} and {@code statfs}. */
    public void failAll(Path path) throws IOException {
        add("ALL", path, 0, 0);
    }

    /** Writing fails with {@code ENOSPC} although {@code statfs} reports free space, as under a quota. */
    public void fill(Path path) throws IOException {
        add("FULL", path, 0, 0);
    }

    /** Each call waits, also {@code stat} and {@code statfs}, as while an NFS server restarts. */
    public void hang(Path path) throws IOException {
        add("HANG", path, 0, 0);
    }

    /** Ends all faults. */
    public synchronized void restore() throws IOException {
        Files.deleteIfExists(rules);
    }

    private synchronized void add(String fault, Path path, long from, long to) throws IOException {
        String all = (Files.exists(rules) ? Files.readString(rules) : "")
                + "%s %d %d %s\n".formatted(fault, from, to, path.toAbsolutePath());
        Files.move(Files.writeString(rules.resolveSibling("next-failing-disk.rules"), all), rules, ATOMIC_MOVE);
    }
}
