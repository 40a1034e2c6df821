package io.arkeeper.systemtest.bench;

import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.TimelineFiles;
import io.arkeeper.member.backup.store.FolderStore;
import io.arkeeper.systemtest.harness.LocalShell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** The seconds from the acknowledgement of each write of one client until a file in the backup has it. */
final class ArchiveLag {
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(20);

    private final ZooKeeper client;
    private final TimelineFiles files;
    private final NavigableMap<Long, Long> acknowledgedAt = new ConcurrentSkipListMap<>();
    private final Semaphore underWay = new Semaphore(1);

    ArchiveLag(ZooKeeper client, Path target) throws IOException {
        Archive archive = new Archive(new FolderStore(target), new Keys(Optional.empty(), List.of()));
        this.client = client;
        this.files = archive.files(archive.newestTimeline().orElseThrow());
    }

    /** Of the writes that are archived within this time, also earlier ones. */
    List<Double> write(Duration time) throws IOException, InterruptedException {
        List<Double> seconds = new ArrayList<>();
        for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() < end; Thread.sleep(BETWEEN_WRITES)) {
            if (underWay.tryAcquire()) {
                client.setData("/", new byte[1024], -1, (_, _, _, stat) -> answered(Optional.ofNullable(stat)), null);
            }
            NavigableMap<Long, Long> archived =
                    acknowledgedAt.headMap(files.head().orElseThrow().zxid(), true);
            while (!archived.isEmpty()) {
                seconds.add((System.nanoTime() - archived.pollFirstEntry().getValue()) / 1e9);
            }
        }
        return seconds;
    }

    /** Writes until the backup has all that is acknowledged now. */
    List<Double> catchUp() throws IOException, InterruptedException {
        long now = System.nanoTime();
        List<Double> seconds = new ArrayList<>();
        while (acknowledgedAt.values().stream().anyMatch(at -> at < now)) {
            if (System.nanoTime() - now > LocalShell.TIMEOUT.toNanos()) {
                throw new IOException("the backup does not continue");
            }
            seconds.addAll(write(BETWEEN_WRITES));
        }
        return seconds;
    }

    private void answered(Optional<Stat> written) {
        written.ifPresent(stat -> acknowledgedAt.put(stat.getMzxid(), System.nanoTime()));
        underWay.release();
    }
}
