package io.arkeeper.member.disk;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.member.common.MemberFailure;
import io.arkeeper.member.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The {@link MemberNote} on each volume, and ZooKeeper's {@code myid}: together they name the volume's owner. */
final class MemberNotes {

    private final DiskPaths paths;
    private final AtomicReference<Optional<MemberNote>> known = new AtomicReference<>(Optional.empty());

    MemberNotes(DiskPaths paths) {
        this.paths = paths;
    }

    Optional<MemberNote> besideData() {
        Optional<MemberNote> note = read(paths.note());
        known.updateAndGet(last -> last.or(() -> note));
        return note;
    }

    /** The one on the transaction log's own volume. */
    Optional<MemberNote> besideLog() {
        return paths.noteBesideLog().flatMap(MemberNotes::read);
    }

    Optional<String> myid() {
        return VolumeFiles.read(paths.myid()).map(String::strip);
    }

    private static Optional<MemberNote> read(Path file) {
        Optional<String> text = VolumeFiles.read(file);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(MemberNote.parse(text.get()));
        } catch (IOException e) {
            throw new MemberFailure(
                    MemberExit.FOREIGN_DISK,
                    "%s cannot be read (%s), so the owner of this volume is unknown; restore the file, or, while the other members serve, give this one a new volume"
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    Optional<EnsembleId> ensemble() {
        return besideData().flatMap(MemberNote::ensemble);
    }

    /** Writes to every volume that it belongs to {@code self}, with its phase and its ensemble. */
    synchronized void write(MemberIdentity self, Phase phase, Optional<EnsembleId> ensemble) throws IOException {
        MemberNote note = new MemberNote(self, phase, paths.txnLog().isPresent(), ensemble);
        String text = note.text();
        Optional<Path> besideLog = paths.noteBesideLog();
        if (besideLog.isPresent()) {
            DurableFile.replace(besideLog.get(), text); // first, so that data are never without the log they need
        }
        DurableFile.replace(paths.note(), text);
        known.set(Optional.of(note));
        restoreMyid(self);
    }

    void restoreMyid(MemberIdentity self) throws IOException {
        if (myid().isEmpty()) {
            DurableFile.replace(paths.myid(), self.id() + "\n");
        }
    }

    /** Writes the note beside the data and {@code myid} again, if they were deleted while this process ran. */
    synchronized void restore() throws IOException {
        Optional<MemberNote> note = known.get();
        if (note.isPresent() && Files.isDirectory(paths.dataDir())) {
            if (Files.notExists(paths.note())) {
                DurableFile.createFolders(paths.root());
                DurableFile.replace(paths.note(), note.get().text());
            }
            restoreMyid(note.get().owner());
        }
    }
}
