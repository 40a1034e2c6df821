package io.arkeeper.systemtest.power;

import static io.arkeeper.systemtest.power.Breakpoint.Call.AFTER_DELETE;
import static io.arkeeper.systemtest.power.Breakpoint.Call.AFTER_RENAME;
import static io.arkeeper.systemtest.power.Breakpoint.Call.BEFORE_RENAME;
import static io.arkeeper.systemtest.power.Breakpoint.Call.BEFORE_WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arkeeper.core.io.Directories;
import io.arkeeper.systemtest.bench.Znodes;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.LogSentence;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.harness.ZnodeDump;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * All members lose their power together. They return without a person, and with each acknowledged write.
 *
 * <p>The tests for every commit take a part of the moments and file systems, and the long tests add the rest.
 *
 * <p>To reproduce the bug in plain ZooKeeper 3.10.0, start one new server on ext4, create a znode, and cut the power within seconds.
 * It should return with the znode. But its only snapshot is empty, so it does not start.
 */
final class PowerCutST {

    private static final String FREQUENT_SNAPSHOTS = "extraConfig: {snapCount: 100}";
    private static final String LOG_VOLUME = "txnLog: {storage: 1Gi}";

    /** The leader sends a learner its last 500 transactions or a full copy, and never its log. */
    private static final String NO_SYNC_FROM_LOG = "extraConfig: {snapshotSizeFactor: -1}";

    private static final String FULL_SYNC = LogSentence.FULL_COPY.text();

    /** A snapshot has another name until it is complete. */
    private static final String ANY_SNAPSHOT = "*snapshot*";

    private static final Breakpoint HALF_A_SNAPSHOT = new Breakpoint(BEFORE_WRITE, ANY_SNAPSHOT, 1);

    /** In the order in which a new member passes them. */
    enum Forming {
        FIRST_NOTE,
        EMPTY_FIRST_SNAPSHOT,
        FIRST_EPOCH_FILE,
        FIRST_ELECTION
    }

    /** In the order in which a learner passes them. */
    enum FullSync {
        COPY_RECEIVED,
        COPY_HALF_WRITTEN,
        BEFORE_CURRENT_EPOCH,
        AFTER_CURRENT_EPOCH
    }

    /** What a learner has before the full sync. */
    enum Volume {
        OLD_DATA,
        EMPTY
    }

    @TempDir
    private Path root;

    private Breakpoints breakpoints;
    private TestEnsemble ensemble;
    private PowerSupply power;
    private CheckedWrites writes;

    @BeforeEach
    void compileBreakpoints() throws IOException {
        assumeTrue(PowerSupply.isAvailable(), "SKIPPED: a power cut needs root and loop devices");
        breakpoints = Breakpoints.compiledIn(root);
    }

    @AfterEach
    void stop() throws Exception {
        try (PowerSupply _ = power;
                TestEnsemble _ = ensemble;
                CheckedWrites _ = writes) {
            // closes those that exist, the volumes last
        }
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"EXT4, EMPTY_FIRST_SNAPSHOT", "XFS, FIRST_ELECTION"})
    void duringTheForming(FileSystem type, Forming moment) throws Exception {
        install(type, 3);
        for (String pod : ensemble.names()) {
            breakpoints.set(pod, breakpoint(moment));
        }
        ensemble.pods().start();

        cutAtBreakpoint();

        start(ensemble.names());
        writes = CheckedWrites.to(ensemble);
        checkWrites();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "EXT4, FIRST_NOTE",
        "XFS, FIRST_NOTE",
        "XFS, EMPTY_FIRST_SNAPSHOT",
        "EXT4, FIRST_EPOCH_FILE",
        "XFS, FIRST_EPOCH_FILE",
        "EXT4, FIRST_ELECTION"
    })
    void atOtherMomentsOfTheForming(FileSystem type, Forming moment) throws Exception {
        duringTheForming(type, moment);
    }

    /** The kernel writes a file that is not synced only after 30 s, so the first snapshot depends on the member. */
    @ParameterizedTest
    @EnumSource
    void duringTheFirstWrites(FileSystem type) throws Exception {
        install(type, 3);
        start(ensemble.names());
        writes = CheckedWrites.to(ensemble);
        writes.awaitMore(100);

        power.cut(Journal.UNCOMMITTED);

        startAndCheck();
    }

    /** The last writes may be lost then, as in plain ZooKeeper. The member syncs each new log, so it must sync the one before. */
    @ParameterizedTest
    @Tag("long")
    @CsvSource({"snapCount: 100", "txnLogSizeLimitInKb: 16"})
    void soonAfterANewLog_withoutForceSync(String newLogs) throws Exception {
        startWithWrites(FileSystem.EXT4, 1, "extraConfig: {forceSync: 'no', preAllocSize: 8, %s}".formatted(newLogs));
        eventually("new logs", () -> ensemble.files(ensemble.pod(0)).listLogs().size() > 3);
        breakpoints.set(ensemble.pod(0), new Breakpoint(AFTER_RENAME, "logIndex"));

        cutAtBreakpoint();

        assertThat(ensemble.check(ensemble.pod(0)).firstDamage()).isEmpty();
        start(ensemble.names());
    }

    /** A sync of the log then commits nothing of the snapshots' volume. */
    @ParameterizedTest
    @Tag("long")
    @CsvSource("XFS")
    void afterSnapshotsAndAPurge_withTheLogOnItsOwnVolume(FileSystem type) throws Exception {
        startWithWrites(type, 1, FREQUENT_SNAPSHOTS, LOG_VOLUME);
        restartAfterFiveSnapshots();
        awaitPurge();
        writes.awaitMore(100);

        power.cut(Journal.UNCOMMITTED);

        startAndCheck();
    }

    @Test
    @Tag("long")
    void afterSnapshotsAndAPurgeOnExt4_withTheLogOnItsOwnVolume() throws Exception {
        afterSnapshotsAndAPurge_withTheLogOnItsOwnVolume(FileSystem.EXT4);
    }

    @ParameterizedTest
    @CsvSource("EXT4")
    void whileASnapshotIsWritten(FileSystem type) throws Exception {
        startWithWrites(type, 3, FREQUENT_SNAPSHOTS);
        writes.awaitMore(300);
        breakpoints.set(ensemble.leader(), HALF_A_SNAPSHOT);

        cutAtBreakpoint();

        startAndCheck();
    }

    @Test
    @Tag("long")
    void whileASnapshotIsWrittenOnXfs() throws Exception {
        whileASnapshotIsWritten(FileSystem.XFS);
    }

    /** A single member, because no other one can hide its loss. */
    @ParameterizedTest
    @EnumSource
    void afterAPurgeBehindNewSnapshots(FileSystem type) throws Exception {
        startWithWrites(type, 1, FREQUENT_SNAPSHOTS);
        restartAfterFiveSnapshots();
        awaitPurge();

        power.cut(Journal.COMMITTED);

        startAndCheck();
    }

    @ParameterizedTest
    @Tag("long")
    @EnumSource
    void duringAPurge(FileSystem type) throws Exception {
        startWithWrites(type, 1, FREQUENT_SNAPSHOTS);
        breakpoints.set(ensemble.pod(0), new Breakpoint(AFTER_DELETE, "log.*"));
        restartAfterFiveSnapshots();

        cutAtBreakpoint();

        startAndCheck();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "EXT4, OLD_DATA, COPY_HALF_WRITTEN",
        "XFS, OLD_DATA, AFTER_CURRENT_EPOCH",
        "XFS, EMPTY, COPY_HALF_WRITTEN",
        "EXT4, EMPTY, BEFORE_CURRENT_EPOCH"
    })
    void duringAFullSync(FileSystem type, Volume volume, FullSync moment) throws Exception {
        String learner = leaveBehind(type, volume, "{}");
        breakpoints.set(learner, breakpoint(moment, volume));
        ensemble.pods().start(learner);

        cutAtBreakpoint();

        assertThat(ensemble.log(learner)).contains(FULL_SYNC);
        startAndCheck();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "EXT4, OLD_DATA, COPY_RECEIVED",
        "XFS, OLD_DATA, COPY_RECEIVED",
        "XFS, OLD_DATA, COPY_HALF_WRITTEN",
        "EXT4, OLD_DATA, BEFORE_CURRENT_EPOCH",
        "XFS, OLD_DATA, BEFORE_CURRENT_EPOCH",
        "EXT4, OLD_DATA, AFTER_CURRENT_EPOCH",
        "EXT4, EMPTY, COPY_RECEIVED",
        "XFS, EMPTY, COPY_RECEIVED",
        "EXT4, EMPTY, COPY_HALF_WRITTEN",
        "XFS, EMPTY, BEFORE_CURRENT_EPOCH",
        "EXT4, EMPTY, AFTER_CURRENT_EPOCH",
        "XFS, EMPTY, AFTER_CURRENT_EPOCH"
    })
    void atOtherMomentsOfAFullSync(FileSystem type, Volume volume, FullSync moment) throws Exception {
        duringAFullSync(type, volume, moment);
    }

    /** The leader returns last, so the last writes can only come from the learner's volumes. */
    @ParameterizedTest
    @CsvSource({"EXT4, EMPTY"})
    void afterAFullSync_withTheLogOnItsOwnVolume(FileSystem type, Volume volume) throws Exception {
        String learner = leaveBehind(type, volume, LOG_VOLUME);
        start(List.of(learner));
        assertThat(ensemble.log(learner)).contains(FULL_SYNC);
        String leader = ensemble.leader();
        List<String> others =
                ensemble.names().stream().filter(pod -> !pod.equals(leader)).toList();
        others.stream().filter(pod -> !pod.equals(learner)).forEach(ensemble::stop);
        writes.awaitMore(100);

        power.cut(Journal.UNCOMMITTED);

        start(others);
        start(List.of(leader));
        checkWrites();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"EXT4, OLD_DATA", "XFS, OLD_DATA", "XFS, EMPTY"})
    void afterOtherFullSyncs_withTheLogOnItsOwnVolume(FileSystem type, Volume volume) throws Exception {
        afterAFullSync_withTheLogOnItsOwnVolume(type, volume);
    }

    /** ZooKeeper writes both epoch files with 0 when it starts on an empty volume. */
    private static Breakpoint breakpoint(Forming moment) {
        return switch (moment) {
            case FIRST_NOTE -> new Breakpoint(AFTER_RENAME, "member.json");
            case EMPTY_FIRST_SNAPSHOT -> new Breakpoint(BEFORE_WRITE, ANY_SNAPSHOT);
            case FIRST_EPOCH_FILE -> new Breakpoint(AFTER_RENAME, "currentEpoch");
            case FIRST_ELECTION -> new Breakpoint(AFTER_RENAME, "acceptedEpoch", 1);
        };
    }

    private static Breakpoint breakpoint(FullSync moment, Volume volume) {
        int epochsAtStart = volume == Volume.EMPTY ? 1 : 0;
        return switch (moment) {
            case COPY_RECEIVED -> new Breakpoint(BEFORE_WRITE, ANY_SNAPSHOT);
            case COPY_HALF_WRITTEN -> HALF_A_SNAPSHOT;
            case BEFORE_CURRENT_EPOCH -> new Breakpoint(BEFORE_RENAME, "currentEpoch", epochsAtStart);
            case AFTER_CURRENT_EPOCH -> new Breakpoint(AFTER_RENAME, "currentEpoch", epochsAtStart);
        };
    }

    private void install(FileSystem type, int servers, String... values) throws IOException {
        TestRelease release = TestRelease.of(servers).with(breakpoints.values());
        for (String more : values) {
            release = release.with(more);
        }
        ensemble = TestEnsemble.of(root, release);
        power = PowerSupply.of(ensemble.pods(), type);
    }

    /** The files of the forming are durable, so that only later ones can fail the test. */
    private void startWithWrites(FileSystem type, int servers, String... values) throws IOException {
        install(type, servers, values);
        start(ensemble.names());
        power.flush();
        writes = CheckedWrites.to(ensemble);
    }

    /** Returns a stopped member that needs a full copy. The others have begun a new epoch without it. */
    private String leaveBehind(FileSystem type, Volume volume, String values) throws Exception {
        startWithWrites(type, 3, NO_SYNC_FROM_LOG, values);
        String learner = ensemble.leader();
        ensemble.stop(learner);
        if (volume == Volume.EMPTY) {
            power.replaceVolumes(learner);
        }
        try (ZooKeeper client = TestEnsemble.connect(ensemble.clientsOf(ensemble.leaderOtherThan(learner)))) {
            Znodes.create(client, 200, 4096);
        }
        return learner;
    }

    /** A member purges when it starts. */
    private void restartAfterFiveSnapshots() {
        eventually("five new snapshots", () -> snapshots().size() > 5);
        ensemble.stopAll();
        ensemble.pods().start();
    }

    private void awaitPurge() {
        eventually("the purge", () -> !snapshots().contains("snapshot.0"));
        ensemble.awaitStart(ensemble.names());
    }

    private List<String> snapshots() throws IOException {
        return Directories.list(ensemble.pods().data(ensemble.pod(0)).resolve("data/version-2")).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches("snapshot[.][0-9a-f]+"))
                .toList();
    }

    /** Without the commit, the volumes would only show an earlier moment. */
    private void cutAtBreakpoint() throws IOException {
        eventually("a member reaches its breakpoint", breakpoints::isReached);
        power.cut(Journal.COMMITTED);
        breakpoints.clear();
    }

    private static void eventually(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(TestEnsemble.DEADLINE)
                .pollInterval(Duration.ofMillis(10))
                .until(condition);
    }

    private void start(List<String> some) {
        some.forEach(ensemble.pods()::start);
        ensemble.awaitStart(some);
    }

    private void startAndCheck() throws Exception {
        start(ensemble.names());
        checkWrites();
    }

    private void checkWrites() throws Exception {
        writes.awaitMore(20);
        writes.stopAndCheck(ensemble);
        List<ZnodeDump> dumps = ensemble.names().parallelStream()
                .map(pod -> ZnodeDump.of(ensemble.clientsOf(pod)))
                .toList();
        assertThat(dumps)
                .allSatisfy(dump ->
                        assertThat(dump.differencesFrom(dumps.getFirst())).isEmpty());
        assertThat(ensemble.names()).noneMatch(ensemble::hasHadDifferingData);
    }
}
