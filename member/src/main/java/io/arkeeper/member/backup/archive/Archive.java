package io.arkeeper.member.backup.archive;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.BackupTarget;
import io.arkeeper.core.backup.Outline;
import io.arkeeper.core.backup.TimelineId;
import io.arkeeper.core.backup.Verification;
import io.arkeeper.member.backup.store.FolderStore;
import io.arkeeper.member.backup.store.ObjectStore;
import io.arkeeper.member.backup.store.S3Store;
import io.arkeeper.member.config.S3Settings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A backup in a store. The names say everything that is needed to plan a restore, so there is no index to rewrite.
 *
 * <pre>
 *   v1/TIMELINE/                    see {@link TimelineFiles}
 *   v1/verified/TIME-passed|failed
 * </pre>
 */
public final class Archive {

    private static final String ROOT = "v1/";
    private static final String VERIFIED = ROOT + "verified/";
    private static final Duration S3_TIMEOUT = Duration.ofSeconds(60); // a file of 4 MiB at 70 kB/s

    private final ObjectStore store;
    private final Keys keys;
    private final Envelope envelope;

    public Archive(ObjectStore store, Keys keys) {
        this.store = store;
        this.keys = keys;
        this.envelope = new Envelope(keys);
    }

    /** Makes no request yet. */
    public static Archive at(BackupTarget target, Optional<S3Settings> s3, Keys keys) {
        ObjectStore store = switch (target) {
            case BackupTarget.Folder(String path) -> new FolderStore(Path.of(path));
            case BackupTarget.Bucket bucket ->
                new S3Store(
                        bucket,
                        s3.orElseThrow(() -> new InvalidSetting(
                                "%s needs a server; set backup.s3.endpoint and backup.s3.existingSecret"
                                        .formatted(bucket))),
                        S3_TIMEOUT);
        };
        return new Archive(store, keys);
    }

    /** See {@link ObjectStore#withRepeatedReads}. */
    public Archive withRepeatedReads(Consumer<String> say) {
        return new Archive(store.withRepeatedReads(say), keys);
    }

    /** Identifies the key that encrypts new files. */
    public long keyId() throws IOException {
        return keys.currentId();
    }

    /** The oldest first. */
    public List<TimelineId> timelines() throws IOException {
        return store.list(ROOT).stream()
                .flatMap(name -> TimelineId.parse(name).stream())
                .toList();
    }

    public Optional<TimelineId> newestTimeline() throws IOException {
        return timelines().reversed().stream().findFirst();
    }

    public TimelineFiles files(TimelineId timeline) {
        return new TimelineFiles(store, envelope, timeline, ROOT + timeline.name() + "/");
    }

    /** In any timeline. */
    public Optional<ArchivedSnapshot> newestSnapshot() throws IOException {
        for (TimelineId id : timelines().reversed()) {
            List<ArchivedSnapshot> snapshots = files(id).snapshots();
            if (!snapshots.isEmpty()) {
                return Optional.of(snapshots.getLast());
            }
        }
        return Optional.empty();
    }

    /** The oldest first. */
    public List<Outline> outlines() throws IOException {
        List<Outline> outlines = new ArrayList<>();
        for (TimelineId id : timelines()) {
            outlines.add(new Outline(id, files(id).snapshots(), files(id).marks()));
        }
        return outlines;
    }

    /** By this machine's clock. */
    public Catalog catalog() throws IOException {
        return catalog(Instant.now());
    }

    /** @throws InvalidSetting where there is no backup that this version reads */
    public Catalog catalog(Instant now) throws IOException {
        if (store.list("").contains("v2")) {
            throw new InvalidSetting(
                    "%s holds a backup of format 2, expected 1; use the version of Arkeeper that wrote it"
                            .formatted(store));
        }
        List<Outline> timelines = outlines();
        if (timelines.isEmpty()) {
            throw new InvalidSetting(
                    "%s holds no backup, expected a folder v1 with timelines in it; check the name, and 'arkeeper status'"
                            .formatted(store));
        }
        return new Catalog(this, timelines, now, Optional.empty());
    }

    /** The oldest first. */
    public List<Verification> verifications() throws IOException {
        return store.list(VERIFIED).stream()
                .flatMap(name -> Verification.parse(name).stream())
                .toList();
    }

    public void add(Verification verification) throws IOException {
        store.create(VERIFIED + verification.name(), ByteBuffer.allocate(0));
    }

    public void delete(Verification verification) throws IOException {
        store.delete(VERIFIED + verification.name());
    }

    @Override
    public String toString() {
        return store.toString();
    }
}
