package io.arkeeper.systemtest.disk;

import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Small volumes in memory that can be filled quickly. Mounting them needs root. */
public final class SmallVolumes implements AutoCloseable {

    private static final String FILLER = "filler";
    private static final byte[] PAGE = new byte[1 << 12];

    private final String size;
    private final List<Path> mounted = new ArrayList<>();

    /** @param size of each, as tmpfs takes it: {@code 48m} */
    public SmallVolumes(String size) {
        this.size = size;
    }

    /**
     * Mounts one over an empty directory.
     *
     * @throws IOException with the message of mount if it fails
     */
    public void mount(Path directory) throws IOException {
        mount("-t", "tmpfs", "-o", "size=" + size, "tmpfs", directory.toString());
        mounted.add(directory);
    }

    /** Changes the size of a volume that is in use. */
    public static void resize(Path volume, String size) throws IOException {
        mount("-o", "remount,size=" + size, volume.toString());
    }

    private static void mount(String... arguments) throws IOException {
        Process mount = new ProcessBuilder(
                        Stream.concat(Stream.of("mount"), Stream.of(arguments)).toList())
                .redirectErrorStream(true)
                .start();
        String words = new String(mount.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (exitCode(mount) != 0) {
            throw new IOException("mount: " + words.strip());
        }
    }

    /** Fills a volume except for {@code leave} bytes; other processes may use some of the space first. */
    public static void fill(Path volume, long leave) {
        try (OutputStream out = Files.newOutputStream(volume.resolve(FILLER))) {
            while (Files.getFileStore(volume).getUsableSpace() > leave) {
                out.write(PAGE);
            }
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("No space left")) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Fills a volume of ext4 within milliseconds. Its {@code fallocate} keeps the blocks that it got before it fails. */
    public static void fillAtOnce(Path volume) throws IOException {
        long all = Files.getFileStore(volume).getTotalSpace();
        String said = Tool.require("fallocate")
                .arguments(
                        "--length", Long.toString(all), volume.resolve(FILLER).toString())
                .run()
                .output();
        if (Files.getFileStore(volume).getUsableSpace() > all / 100) {
            throw new IOException("fallocate has not filled %s: %s".formatted(volume, said));
        }
    }

    /** Frees the space again. */
    public static void free(Path volume) {
        try {
            Files.deleteIfExists(volume.resolve(FILLER));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        for (Path volume : mounted) {
            try {
                exitCode(new ProcessBuilder("umount", "-l", volume.toString()).start());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        mounted.clear();
    }

    private static int exitCode(Process process) {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
