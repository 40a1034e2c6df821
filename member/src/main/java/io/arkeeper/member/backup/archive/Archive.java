package io.arkeeper.member.backup.archive;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.ArchivedSnapshot;
import io.arkeeper.core.backup.BackupTarget;
import io.arkeeper.core.backup.Catalog;
import io.arkeeper.core.backup.Retention;
import io.arkeeper.core.backup.Timeline;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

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
    private final Envelope envelope;

    public Archive(ObjectStore store, Keys keys) {
        this.store = store;
        this.envelope = new Envelope(keys);
    }

    /** Makes no request yet. */
    public static Archive at(BackupTarget target, Optional<S3Settings> s3, Keys keys) {
        ObjectStore store =
                switch (target) {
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

    /**
     * Lists every file.
     *
     * @throws InvalidSetting where there is no backup that this version reads
     */
    public Catalog catalog() throws IOException {
        if (store.list("").contains("v2")) {
            throw new InvalidSetting(
                    "%s holds a backup of format 2, expected 1; use the version of Arkeeper that wrote it"
                            .formatted(store));
        }
        List<Timeline> timelines = new ArrayList<>();
        for (TimelineId id : timelines()) {
            timelines.add(files(id).list(0));
        }
        if (timelines.isEmpty()) {
            throw new InvalidSetting(
                    "%s holds no backup, expected a folder v1 with timelines in it; check the name, and 'arkeeper status'"
                            .formatted(store));
        }
        return new Catalog(timelines);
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

    /** Deletes what no moment from this time on needs, see {@link Retention}. A damaged snapshot replaces no older one. */
    public void keepFrom(Instant time) throws IOException {
        SequencedMap<TimelineId, List<ArchivedSnapshot>> snapshots = new LinkedHashMap<>();
        for (TimelineId id : timelines()) {
            snapshots.put(id, files(id).snapshots());
        }
        Optional<Retention.Oldest> oldest = Retention.oldest(snapshots, time);
        if (oldest.isEmpty()) {
            return;
        }
        ArchivedSnapshot kept = oldest.get().snapshot();
        boolean replacesOthers = !snapshots.values().stream()
                .flatMap(List::stream)
                .findFirst()
                .orElseThrow()
                .equals(kept);
        if (replacesOthers && !files(oldest.get().timeline()).isIntact(kept)) {
            return;
        }
        for (TimelineId id : snapshots.keySet()) {
            if (id.number() < oldest.get().timeline().number()) {
                files(id).deleteBefore(Long.MAX_VALUE);
            }
        }
        files(oldest.get().timeline()).deleteBefore(kept.start());
        for (Verification old : verifications().reversed().stream()
                .skip(1)
                .filter(each -> each.at().isBefore(time))
                .toList()) {
            store.delete(VERIFIED + old.name());
        }
    }

    @Override
    public String toString() {
        return store.toString();
    }
}
