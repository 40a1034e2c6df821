package io.arkeeper.member.disk;

import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.database.Epochs;
import io.arkeeper.core.database.FileKind;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseLocator;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.storage.VolumeLimit;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The files on the member's volumes.
 *
 * <pre>
 *   data/myid, data/version-2/snapshot.*, acceptedEpoch, currentEpoch     ZooKeeper's
 *   log/version-2/log.*                                                   ZooKeeper's
 *   conf/zoo.cfg, conf/zoo.cfg.dynamic.VERSION                            written here, rewritten by ZooKeeper
 *   member.json, member.lock                                              the volume's owner, and that it is in use
 *   recovery.json                                                         what to do at the next start
 *   repairs.json                                                          what it has repaired by itself
 *   adoption.json                                                         how far it has taken over an old ensemble
 *   next-ensemble                                                         its identity, while a copy gets another domain
 *   replaced-pods                                                         addresses that it refuses
 *   taken-over/                                                           what an earlier server needs to return
 * </pre>
 *
 * @param root of the volume
 * @param txnLog the volume of the transaction log, where it has one of its own: {@code version-2/log.*} is there then,
 *     with a {@code member.json}
 * @param inPlace whether {@code root} is a folder in ZooKeeper's {@code dataDir}, which then stands for {@code data} and {@code log}
 */
public record DiskPaths(Path root, Optional<Path> txnLog, boolean inPlace, VolumeLimit limit) {

    static final String DYNAMIC = "zoo.cfg.dynamic.";

    public DiskPaths(Path root, Optional<Path> txnLog) {
        this(root, txnLog, false, VolumeLimit.NONE);
    }

    public Path dataDir() {
        return inPlace ? root.getParent() : Layout.MEMBER.below(root).data();
    }

    public Path logDir() {
        return txnLog.orElse(besideData());
    }

    Path logVolume() {
        return txnLog.orElse(root);
    }

    Path takenOver() {
        return root.resolve("taken-over");
    }

    private Path besideData() {
        return inPlace ? dataDir() : Layout.MEMBER.below(root).logs();
    }

    public DatabaseFiles database() {
        return DatabaseFiles.in(dataDir(), logDir());
    }

    public Path snapshots() {
        return dataDir().resolve(FileKind.FOLDER);
    }

    public Path logs() {
        return logDir().resolve(FileKind.FOLDER);
    }

    /** Where the transaction log is as long as it has no volume of its own. */
    Path logsBesideData() {
        return besideData().resolve(FileKind.FOLDER);
    }

    public Path zooCfg() {
        return conf().resolve("zoo.cfg");
    }

    public Path dynamicConfig(EnsembleConfig config) {
        return conf().resolve(DYNAMIC + config.versionText());
    }

    /** A configuration that was proposed and not agreed to yet. */
    Path proposedConfig() {
        return conf().resolve(DYNAMIC + "next");
    }

    Path conf() {
        return root.resolve("conf");
    }

    Path myid() {
        return dataDir().resolve("myid");
    }

    Path currentEpoch() {
        return snapshots().resolve(Epochs.CURRENT_FILE);
    }

    Path acceptedEpoch() {
        return snapshots().resolve(Epochs.ACCEPTED_FILE);
    }

    /** Lets an empty database vote; ZooKeeper looks for it beside the transaction logs. */
    Path initializeMarker() {
        return logDir().resolve("initialize");
    }

    Path note() {
        return noteOn(root);
    }

    Optional<Path> noteBesideLog() {
        return txnLog.map(DiskPaths::noteOn);
    }

    private static Path noteOn(Path volume) {
        return volume.resolve(DatabaseLocator.MEMBER_NOTE);
    }

    Path order() {
        return root.resolve("recovery.json");
    }

    Path repairs() {
        return root.resolve("repairs.json");
    }

    Path adoption() {
        return root.resolve("adoption.json");
    }

    Path askAgainMarker() {
        return root.resolve("ask-again");
    }

    Path nextEnsemble() {
        return root.resolve("next-ensemble");
    }

    Path fence() {
        return root.resolve("replaced-pods");
    }

    Path lock() {
        return root.resolve("member.lock");
    }
}
