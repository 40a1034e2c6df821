package io.arkeeper.systemtest.network;

import io.arkeeper.cli.local.InstanceDirectory;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A name server that does not respond: the members' hosts file is a named pipe without a writer, so each lookup waits.
 * When this is closed, the waiting lookups end without an address.
 */
final class SilentNames implements AutoCloseable {

    private final Path pipe;

    private SilentNames(Path pipe) {
        this.pipe = pipe;
    }

    /** No name resolves until this is closed and names are restored. */
    static SilentNames of(Path root) throws IOException, InterruptedException {
        Path hosts = new InstanceDirectory(root).hosts();
        Path pipe = hosts.resolveSibling("hosts.pipe");
        Path link = hosts.resolveSibling("hosts.link");
        Tool.of("mkfifo", pipe.toString()).ok();
        Files.createLink(link, pipe);
        Files.move(link, hosts, StandardCopyOption.ATOMIC_MOVE);
        return new SilentNames(pipe);
    }

    @Override
    public void close() throws IOException {
        Files.delete(pipe.resolveSibling("hosts")); // no further lookup starts to wait
        new RandomAccessFile(pipe.toFile(), "rw").close(); // opening a pipe for writing unblocks its readers
        Files.delete(pipe);
    }
}
