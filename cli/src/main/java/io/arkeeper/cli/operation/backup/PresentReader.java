package io.arkeeper.cli.operation.backup;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.operation.Stopwatch;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.history.Position;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.DatabaseFacts;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.PresentData;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/** Asks the members what they hold, and gives the leader time to archive it. */
record PresentReader(BackupMembers members) {
    private static final Duration TO_ARCHIVE = Duration.ofSeconds(20);
    private static final Duration TO_TRY_AGAIN = Duration.ofSeconds(2); // a reported failure may be over
    private static final Duration TO_READ_A_VOLUME = Duration.ofMinutes(30);
    private static final String WITHOUT_IDENTITY = "0".repeat(16); // on volumes of plain ZooKeeper

    PresentData read() throws InterruptedException {
        return read("");
    }

    /** The leader also records that nothing has followed, so that the time before a restore can be restored. */
    PresentData readAndMarkEnd() throws InterruptedException {
        return read("end");
    }

    private PresentData read(String order) throws InterruptedException {
        Optional<String> pod = members.leader().map(MemberReport::name);
        Instant asked = Instant.now();
        Optional<MemberReport> answer = pod.flatMap(members::report).filter(MemberReport::participates);
        Instant answered = Instant.now();
        if (answer.isEmpty()) {
            return withoutLeader();
        }
        MemberReport leader = answer.get();
        long zxid = leader.zxid().map(Long::decode).orElse(-1L);
        Instant time = leader.time().orElse(answered);
        Instant nearest = time.isBefore(asked) ? asked : time.isAfter(answered) ? answered : time;
        return new PresentData(
                leader.ensemble().orElse(WITHOUT_IDENTITY),
                zxid,
                leader.znodes(),
                leader.backup().isPresent() ? awaitArchived(leader, zxid, order) : -1,
                Optional.of(time),
                Duration.between(nearest, time));
    }

    /** Returns the newest archived transaction, or -1. */
    private long awaitArchived(MemberReport leader, long zxid, String order) throws InterruptedException {
        members.post(leader, "/backup", order);
        Stopwatch waiting = Stopwatch.sinceNow();
        BackupMembers.await(
                TO_ARCHIVE,
                () -> backup(leader)
                        .map(backup -> archived(backup) >= zxid
                                || (backup.problem().isPresent()
                                        && waiting.elapsed().compareTo(TO_TRY_AGAIN) > 0))
                        .orElse(true));
        return backup(leader).map(PresentReader::archived).orElse(-1L);
    }

    private Optional<BackupReport> backup(MemberReport leader) {
        return members.report(leader.name()).flatMap(MemberReport::backup);
    }

    /** Transactions restore nothing without a snapshot. */
    private static long archived(BackupReport backup) {
        return backup.snapshotAt()
                .flatMap(_ -> backup.archived())
                .map(Position::zxid)
                .orElse(-1L);
    }

    private PresentData withoutLeader() {
        return members.reports().stream()
                .filter(member -> member.disk().holdsData())
                .map(member -> {
                    Optional<Long> loaded = member.zxid().map(Long::decode).filter(zxid -> zxid > 0);
                    return ofMember(
                            member.ensemble(),
                            loaded.orElseGet(() -> onVolume(member)),
                            loaded.flatMap(_ -> member.znodes()));
                })
                .max(Comparator.comparingLong(PresentData::zxid))
                .orElse(ofMember(Optional.empty(), -1, Optional.empty()));
    }

    private static PresentData ofMember(Optional<String> ensemble, long zxid, Optional<Long> znodes) {
        return new PresentData(ensemble.orElse(WITHOUT_IDENTITY), zxid, znodes, -1, Optional.empty(), Duration.ZERO);
    }

    /** The highest zxid in the files of a member that has not loaded them; -1 where they cannot be read. */
    private long onVolume(MemberReport member) {
        HttpGet.Answer answer = members.client()
                .getControl(member.name(), Ensemble.controlPort(member), DatabaseFacts.PATH, TO_READ_A_VOLUME);
        try {
            return answer.isSuccess() ? DatabaseFacts.seenIn(Tree.of("the volume", JsonText.parse(answer.body()))) : -1;
        } catch (IOException e) {
            return -1;
        }
    }
}
