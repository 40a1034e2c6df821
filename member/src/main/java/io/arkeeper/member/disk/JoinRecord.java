package io.arkeeper.member.disk;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberIdentity;
import io.arkeeper.core.forming.NewEnsemble;
import io.arkeeper.core.io.Directories;
import io.arkeeper.member.common.DiskFailures;
import io.arkeeper.member.storage.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Records how the member joins its ensemble before its server starts, so that the next start knows it after an
 * interruption.
 *
 * <p>Nothing is ever deleted to get past an error. The {@code initialize} marker is removed when this member turns from
 * forming to joining: otherwise it would give an empty volume a vote.
 */
public final class JoinRecord {

    private final DiskPaths paths;
    private final MemberNotes notes;
    private final ConfigFiles configs;

    JoinRecord(DiskPaths paths, MemberNotes notes, ConfigFiles configs) {
        this.paths = paths;
        this.notes = notes;
        this.configs = configs;
    }

    /** Writes the id that an empty volume proposes for a new ensemble. Call it before any other member is told. */
    public void propose(MemberIdentity self, EnsembleId ensemble) {
        writing(() -> notes.write(self, Phase.NEW, Optional.of(ensemble)));
    }

    /** Writes the owner and the configuration to form with, then the marker that lets the empty database vote. */
    public void beginForming(MemberIdentity self, NewEnsemble newEnsemble) {
        writing(() -> {
            notes.write(self, Phase.FORMING, newEnsemble.ensemble());
            configs.write(newEnsemble.config());
            DurableFile.replace(paths.initializeMarker(), "");
        });
    }

    /**
     * Writes the owner and the configuration to join with. A member with an empty volume gets no vote before it is
     * synced.
     *
     * @param ensemble the one that is joined, where that is known
     */
    public void beginJoining(MemberIdentity self, EnsembleConfig config, Optional<EnsembleId> ensemble) {
        writing(() -> {
            notes.write(self, Phase.JOINING, ensemble);
            takeVote();
            configs.write(config);
        });
    }

    /** For a volume without a database: its later configurations came from members of another history. */
    public void forgetConfigsAfter(EnsembleConfig joined) {
        writing(() -> configs.dropAfter(joined));
    }

    /** Makes the next start wait for the others' answers, because the short round of this one has missed them. */
    public void markToAskAgain() {
        writing(() -> DurableFile.replace(paths.askAgainMarker(), ""));
    }

    /** Whether the last process has called {@link #markToAskAgain}; true only once. */
    public boolean takeMarkToAskAgain() {
        boolean isMarked = VolumeFiles.exists(paths.askAgainMarker());
        if (isMarked) {
            writing(() -> Files.deleteIfExists(paths.askAgainMarker()));
        }
        return isMarked;
    }

    /** Deletes the marker, and with it the vote of the empty database. */
    void takeVote() throws IOException {
        if (Files.deleteIfExists(paths.initializeMarker())) {
            Directories.force(paths.logDir());
        }
    }

    /** Records that the member restarts with its data; takes over a volume of plain ZooKeeper. */
    public void beginRestart(MemberIdentity self, EnsembleConfig config) {
        writing(() -> {
            Optional<MemberNote> note = notes.besideData();
            if (note.isEmpty() || note.get().separateLog() != paths.txnLog().isPresent()) {
                notes.write(self, Phase.MEMBER, notes.ensemble());
            }
            if (configs.newest().isEmpty()) {
                configs.write(config);
            }
        });
    }

    /** Records that this member serves as part of a quorum: from now on an empty volume means lost data. */
    public void noteMembership(MemberIdentity self) {
        if (notes.besideData().map(MemberNote::phase).orElse(Phase.FORMING) != Phase.MEMBER) {
            writing(() -> notes.write(self, Phase.MEMBER, notes.ensemble()));
        }
    }

    /** Records that the data belong to this ensemble: its leader has sent them, or continues with them. */
    public void adopt(MemberIdentity self, EnsembleId ensemble) {
        if (!notes.ensemble().equals(Optional.of(ensemble))) {
            writing(() -> notes.write(self, Phase.MEMBER, Optional.of(ensemble)));
        }
    }

    /** Whether the log's own volume is there, and looks like one that has replaced it. */
    public boolean lacksNoteBesideLog() {
        return paths.noteBesideLog().filter(Files::notExists).isPresent() && Files.isDirectory(paths.logDir());
    }

    /** Call it only while no file of the next start is missing, because the lack of the note proves that logs are lost. */
    public void restoreNoteBesideLog() {
        writing(() -> {
            Optional<MemberNote> note = notes.besideData();
            if (note.isPresent()) {
                DurableFile.replace(
                        paths.noteBesideLog().orElseThrow(), note.get().text());
            }
        });
    }

    private synchronized void writing(DiskFailures.Writing action) {
        DiskFailures.writing(paths.root(), action);
    }
}
