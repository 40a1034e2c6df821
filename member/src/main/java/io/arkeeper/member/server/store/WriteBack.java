package io.arkeeper.member.server.store;

import io.arkeeper.member.common.Loop;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a growing file to the disk while another thread writes it. One {@code fsync} of a gigabyte at its end would delay that
 * thread, and each transaction log on the same disk, by seconds.
 *
 * <p>The writer must still sync the file. Linux reports a failed write to each descriptor that was open before the failure.
 */
final class WriteBack {

    private static final Logger LOG = LoggerFactory.getLogger(WriteBack.class);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private WriteBack() {}

    /** Runs until the result is closed. The file need not exist yet. */
    static Loop of(Path file) {
        Loop loop = new Loop("write-back", PAUSE, () -> {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                channel.force(false);
            } catch (IOException e) {
                LOG.debug("cannot sync {} now", file, e);
            }
        });
        loop.start();
        return loop;
    }
}
