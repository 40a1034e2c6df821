package io.arkeeper.member.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.backup.BackupList;
import io.arkeeper.core.backup.Mark;
import io.arkeeper.core.backup.Moment;
import io.arkeeper.core.backup.Verification;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.PresentData;
import io.arkeeper.member.backup.archive.Archive;
import io.arkeeper.member.backup.archive.Catalog;
import io.arkeeper.member.backup.archive.Inventory;
import io.arkeeper.member.backup.archive.Keys;
import io.arkeeper.member.backup.archive.Replay;
import io.arkeeper.member.config.BackupSettings;
import io.arkeeper.testing.MountedSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup that stalls, clocks that jump, a key that changes, and a target that keeps or loses its files. */
final class HardTimesIT {
    private static final EnsembleId OWN = new EnsembleId("a".repeat(16));
    private static final EnsembleId OTHER = new EnsembleId("b".repeat(16));
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path root;

    @AutoClose
    private TestLeader leader;

    private final FaultyStore store = new FaultyStore();
    private MountedSecret secret;
    private Archive archive;
    private TestBackup backup;

    private record Written(long zxid, Instant stillNewestAt) {}

    @BeforeEach
    void begin() throws Exception {
        leader = new TestLeader(root);
        secret = new MountedSecret(root.resolve("secret")).put(Map.of("key", "a".repeat(32)));
        archive = new Archive(store, new Keys(Optional.of(secret.directory()), List.of()));
        restart(OWN);
        backup.work();
    }

    private void restart(EnsembleId ensemble) {
        backup = new TestBackup(leader, archive, WEEK).lead(ensemble);
    }

    private Written write() throws IOException {
        long zxid = leader.write();
        leader.pass(MINUTE);
        return new Written(zxid, leader.realTime().minusSeconds(30));
    }

    private Written writeAndWork() throws Exception {
        Written written = write();
        backup.work();
        return written;
    }

    private void passDays(int days) throws Exception {
        for (int day = 0; day < days; day++) {
            leader.pass(Duration.ofDays(1));
            writeAndWork();
        }
    }

    /** As a command sees it while the ensemble serves. */
    private Catalog catalog() throws IOException {
        return copy().knowing(new PresentData(
                OWN.value(),
                leader.committed(),
                Optional.empty(),
                -1,
                Optional.of(leader.instant()),
                Duration.between(leader.realTime(), leader.instant())));
    }

    private Catalog copy() throws IOException {
        return archive.catalog(leader.realTime());
    }

    private long restored(Catalog catalog, Moment moment) throws IOException {
        return Replay.to(moment, archive, catalog, _ -> {}).reached().zxid();
    }

    private void assertRestored(Written written) throws IOException {
        assertThat(restored(catalog(), new Moment.AtTime(written.stillNewestAt())))
                .isEqualTo(written.zxid());
    }

    private void assertRefused(Catalog catalog, Written written, String... why) {
        assertThatThrownBy(() -> restored(catalog, new Moment.AtTime(written.stillNewestAt())))
                .isInstanceOf(InvalidSetting.class)
                .hasMessageContainingAll(why);
    }

    @Test
    void aTimeAfterTheEndOfAStalledBackupIsRefused_alsoAfterARestore_whichRecordsTheGap() throws Exception {
        long last = writeAndWork().zxid();
        store.refusesWrites = true;
        Written unsaved = write();
        assertThatThrownBy(backup::work).hasMessage("writes are denied");

        assertRefused(catalog(), unsaved, "does not have the moment", "the last that it has is", Zxid.text(last));

        leader.nextEpoch();
        leader.follow(List.of(OWN.value(), new Mark.Lost(unsaved.zxid()).name()));
        store.refusesWrites = false;
        restart(OTHER);
        backup.work();
        assertRefused(copy(), unsaved, "does not have the moment", Zxid.text(last));
        assertThat(new Inventory(copy(), Long.MAX_VALUE).periods())
                .extracting(Inventory.Period::followedBy)
                .containsExactly(BackupList.After.GAP, BackupList.After.NOTHING);
    }

    @Test
    void theTimeAfterTheLastTransactionNeedsTheLeadersWord_orItsMark() throws Exception {
        Written last = writeAndWork();
        assertRestored(last);
        assertRefused(copy(), last, "the last that it has is", Zxid.text(last.zxid()));

        backup.duty.shipToTheEnd();
        assertRefused(copy(), last, "does not have the moment"); // after a long pause, another member may lead

        backup.watchTheClock();
        backup.duty.shipToTheEnd();
        assertThat(restored(copy(), new Moment.AtTime(last.stillNewestAt()))).isEqualTo(last.zxid());
    }

    @ParameterizedTest
    @ValueSource(strings = {"P400D", "PT1H", "PT20S", "-PT20S", "-PT1H", "-P400D"})
    void aClockThatJumpsAndReturns_costsOnlyTheTimesInBetween(Duration jump) throws Exception {
        passDays(3);
        Written before = writeAndWork();
        List<String> files = store.names("");
        leader.jump(jump);
        backup.work();
        Written during = writeAndWork();
        leader.jump(jump.negated());
        backup.work();
        Written after = writeAndWork();

        assertThat(store.names("")).containsAll(files);
        assertRestored(before);
        assertRestored(after);
        assertRefused(catalog(), during, "does not determine a transaction", "choose a zxid");
        assertThat(restored(catalog(), new Moment.AtZxid(during.zxid()))).isEqualTo(during.zxid());

        passDays(1);
        assertThat(backup.duty.snapshots().snapshotAt().orElseThrow())
                .isBetween(leader.instant().minus(MINUTE), leader.instant());
    }

    @Test
    void aWrongClockIsStillKnownAsWrong_afterRetentionHasDeletedTheTimeBefore() throws Exception {
        passDays(1);
        Written deleted = writeAndWork();
        leader.jump(Duration.ofHours(-3));
        backup.work();
        leader.pass(Duration.ofHours(5));
        writeAndWork();
        leader.jump(Duration.ofHours(3));
        backup.work();
        while (store.names("/snapshots/").stream().anyMatch(name -> name.compareTo(firstAfter(deleted)) < 0)) {
            leader.pass(Duration.ofHours(1));
            backup.work();
        }

        assertRefused(catalog(), deleted, "does not determine a transaction");
    }

    private String firstAfter(Written written) {
        return store.names("/snapshots/").getFirst().replaceFirst("[^/]*$", "%016x".formatted(written.zxid()));
    }

    @Test
    void membersThatStartInTheFutureDeleteNothing_andTheirTimesAreReported() throws Exception {
        passDays(3);
        Written before = writeAndWork();
        writeAndWork();
        List<String> files = store.names("");
        leader.jump(Duration.ofDays(400));
        restart(OWN);
        backup.work();
        archive.add(new Verification(leader.instant(), true));
        Written during = writeAndWork();
        assertRefused(catalog(), during, "the leader's clock is 400 days ahead of this machine's");
        leader.jump(Duration.ofDays(-400));
        restart(OWN);
        backup.work();
        Written after = writeAndWork();

        assertThat(store.names("")).containsAll(files);
        assertRestored(before);
        assertRestored(after);
        assertRefused(catalog(), during, "does not determine a transaction", Zxid.text(during.zxid()));
        assertThat(backup.duty.snapshots().snapshotAt().orElseThrow()).isBefore(leader.instant());
        assertThat(backup.duty.snapshots().verifiedAt()).isEmpty();
        assertThat(backup.observations.incidents()).singleElement().asString().contains("from the future");
    }

    @Test
    void aLeaderWithAnotherClockIsNotMistakenForAPause() throws Exception {
        writeAndWork();
        Written skipped = writeAndWork();
        TestBackup follower = new TestBackup(leader, archive, WEEK);
        follower.watch.follow(() -> Optional.of(leader.instant()));
        Instant neverShown = leader.instant().plus(Duration.ofMinutes(30));
        leader.nextEpoch();
        leader.jump(Duration.ofHours(1));
        leader.write();
        backup = follower.lead(OWN);
        backup.work();
        leader.pass(Duration.ofHours(2));
        writeAndWork();

        assertRefused(copy(), new Written(0, neverShown), "leaders had different clocks");
        assertThat(restored(copy(), new Moment.AtTime(skipped.stillNewestAt()))).isEqualTo(skipped.zxid());
    }

    @Test
    void aZxidThatTwoTimelinesHaveIsRefused() throws Exception {
        writeAndWork();
        long twice = writeAndWork().zxid();
        leader.close();
        leader = new TestLeader(root.resolve("recovered"));
        leader.pass(Duration.ofHours(1));
        restart(OWN);
        backup.work();
        writeAndWork();
        writeAndWork();

        assertThatThrownBy(() -> restored(copy(), new Moment.AtZxid(twice))).hasMessageContaining("--timeline");
        assertThat(Replay.to(new Moment.AtZxid(twice), archive, copy().only(1), _ -> {})
                        .timeline()
                        .number())
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewKeyAloneRestoresAtOnce(boolean afterARestart) throws Exception {
        writeAndWork();
        secret.put(Map.of("key", "b".repeat(32)));
        if (afterARestart) {
            restart(OWN);
        }
        backup.work();
        Written after = writeAndWork();

        assertRestored(after);
        assertThat(store.names("/snapshots/")).hasSize(2);
    }

    @Test
    void aRunningLeaderNoticesANewKey_withoutWaitingForTheSnapshotScheduler() throws Exception {
        leader.jump(Duration.between(leader.instant(), Instant.now()));
        BackupSettings settings = BackupSettings.read(Map.of(
                "ARKEEPER_BACKUP_TARGET",
                "file://" + root.resolve("target"),
                "ARKEEPER_BACKUP_KEYS",
                secret.directory().toString()));
        try (Archiver archiver = new Archiver(settings, () -> Optional.of(leader), () -> OWN, leader.log())) {
            archiver.start();
            Callable<Optional<Instant>> snapshotAt = () -> archiver.state().flatMap(BackupReport::snapshotAt);
            Optional<Instant> first = await().atMost(MINUTE).until(snapshotAt, Optional::isPresent);

            secret.put(Map.of("key", "b".repeat(32)));

            await().atMost(MINUTE.minusSeconds(15)).until(snapshotAt, newest -> !newest.equals(first));
        }
    }

    @Test
    void whereDeletionsAreDenied_snapshotsGoOn_andNoneIsReadAgainAndAgain() throws Exception {
        passDays(7);
        store.refusesDeletions = true;
        for (int turn = 0; turn < 5; turn++) {
            leader.pass(Duration.ofDays(turn == 0 ? 2 : 0));
            backup.duty.snapshots().run();
            assertThatThrownBy(backup.duty.pruning()::run).hasMessage("deletions are denied");
        }
        assertThat(store.znodesRead).hasValue(1);
        assertThat(store.names("/snapshots/")).hasSize(9);
    }

    @Test
    void olderSnapshotsStay_whileTheOneThatReplacesThemLacksItsLog_orAVerificationFails() throws Exception {
        passDays(1);
        String needed = store.names("/log/").getLast();
        passDays(6);
        byte[] content = store.files.remove(needed);
        leader.pass(Duration.ofDays(1));
        assertThatThrownBy(backup::work).hasMessageContaining("is damaged, so they stay");

        store.files.put(needed, content);
        archive.add(new Verification(leader.instant(), false));
        restart(OWN);
        assertThatThrownBy(backup::work).hasMessageContaining("the last verification failed");
        assertThat(store.names("/snapshots/")).hasSize(9);

        archive.add(new Verification(leader.instant().plusMillis(1), true));
        backup.work();
        assertThat(store.names("/snapshots/")).hasSize(8);
    }

    @Test
    void anEnsembleWhoseTargetWasTakenOver_isNotToldToRestore_andDeletesNothing() throws Exception {
        passDays(2);
        restart(OWN);
        backup.work();
        leader.follow(List.of(OWN.value()));
        new TestBackup(leader, archive, WEEK).lead(OTHER).work();
        leader.follow(List.of());
        List<String> files = store.names("");

        leader.pass(Duration.ofDays(30));
        backup.duty.pruning().run();
        backup.duty.snapshots().run();

        assertThatThrownBy(backup::work)
                .hasMessageContaining("has taken the target over")
                .hasMessageEndingWith("set another backup.target")
                .hasMessageNotContaining("arkeeper restore");
        assertThat(store.names("")).isEqualTo(files);
    }

    @Test
    void anEmptiedTargetIsReportedForADay() throws Exception {
        store.files.clear();
        writeAndWork();
        assertThat(backup.observations.incidents()).singleElement().asString().contains("was emptied");
        passDays(1);
        assertThat(backup.observations.incidents()).isEmpty();
    }

    @Test
    void theListNamesMissingFiles() throws Exception {
        long before = writeAndWork().zxid();
        writeAndWork();
        String piece = store.names("/log/").getLast();
        passDays(2);
        assertThat(new Inventory(copy(), Long.MAX_VALUE).missing()).isEmpty();

        store.files.remove(piece);
        store.files.remove(store.names("/znodes/").getLast());

        Inventory all = new Inventory(copy(), Long.MAX_VALUE);
        assertThat(all.missing())
                .satisfiesExactly(
                        log -> assertThat(log).isEqualTo("transactions after %s in timeline 1", Zxid.text(before)),
                        znodes -> assertThat(znodes).startsWith("znodes of the snapshot"));
        assertThat(all.periods())
                .extracting(Inventory.Period::followedBy)
                .containsExactly(BackupList.After.GAP, BackupList.After.NOTHING);
        assertThat(List.of(all.checkedAll(), new Inventory(copy(), 1).checkedAll()))
                .containsExactly(true, false);
    }
}
