package io.arkeeper.core.database;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The one verdict on a database. The start and every tool obey it.
 *
 * <p>A database is the newest sound snapshot and each later transaction. It is refused only where its files prove that
 * something of that is damaged or missing; what a crash could have left is no reason.
 *
 * @param snapshot from which the history begins; empty if it begins with the empty tree, or nothing can be read
 * @param obstacle why no member starts with it
 * @param findings all, also in files that a start does not need
 */
public record DatabaseState(
        DatabaseContent content,
        Completeness completeness,
        Optional<SnapshotContent> snapshot,
        LogHistory history,
        Optional<Finding> obstacle,
        List<Finding> findings) {

    public enum Completeness {
        /** There is no database yet. */
        EMPTY,
        /** A start loads all that the files ever held, as far as they can show it. */
        COMPLETE,
        /** It is good up to {@link #restorable}, and has an obstacle. */
        INCOMPLETE,
        /** No state of it can be read. */
        UNREADABLE
    }

    public static DatabaseState of(DatabaseContent content) {
        return new Judgement(content).state();
    }

    public List<SnapshotContent> snapshots() {
        return content.snapshots();
    }

    public List<LogContent> logs() {
        return content.logs();
    }

    public Epochs epochs() {
        return content.epochs();
    }

    public boolean isEmpty() {
        return completeness == Completeness.EMPTY;
    }

    public boolean starts() {
        return obstacle.isEmpty();
    }

    /** Whether a user may give up what follows {@link #restorable}, and no remedy is known that loses less. */
    public boolean isRecoverable() {
        return completeness == Completeness.INCOMPLETE && obstacle.orElseThrow().kind() != Finding.Kind.STRAY_FILE;
    }

    /** The last good zxid: everything up to it can be read; -1 if nothing can. */
    public long restorable() {
        return history.reach();
    }

    /** The highest zxid that the files hold or prove; -1 if there is none. */
    public long seen() {
        return history.seen();
    }

    /** When the last restorable transaction was made, where a log still has it. */
    public Optional<Instant> lastAt() {
        return history.lastAt()
                .or(() -> runs().stream()
                        .filter(run -> run.last() == restorable())
                        .findFirst()
                        .map(ZxidRun::lastAt));
    }

    /** The highest zxid in the logs that were read; 0 for none. */
    public long lastLogged() {
        return runs().stream().mapToLong(ZxidRun::last).max().orElse(0);
    }

    /** Whether the logs that were read end before the snapshot. A zxid that only begins an epoch is no transaction. */
    public boolean endsInSnapshot() {
        return Zxid.counter(restorable()) > 0 && lastLogged() < restorable();
    }

    /** Whether a log was read, or the index says that there is none. Otherwise the log may be in another folder. */
    public boolean knowsItsLog() {
        return !logs().isEmpty() || content.index().isPresent();
    }

    /** How many sound transactions are behind the restorable part. */
    public long lost() {
        long lost = 0;
        long counted = restorable(); // logs can overlap
        for (ZxidRun run :
                runs().stream().sorted(Comparator.comparingLong(ZxidRun::first)).toList()) {
            lost += Math.clamp(run.last() - counted, 0, run.count());
            counted = Math.max(counted, run.last());
        }
        return lost;
    }

    private List<ZxidRun> runs() {
        return logs().stream().flatMap(log -> log.runs().stream()).toList();
    }

    /**
     * What a running member must repair so that its next start has everything, and needs no fallback.
     *
     * @param flushed the last transaction that the member had synced before the files were read
     */
    public List<Finding> damageUpTo(long flushed) {
        List<Finding> damage = new ArrayList<>(obstacle.stream().toList());
        snapshots().stream()
                .filter(SnapshotContent::isDamaged)
                .forEach(each -> damage.add(each.finding().orElseThrow()));
        if (starts() && Math.max(0, restorable()) < flushed) {
            String newest = logs().isEmpty()
                    ? FileKind.LOG.fileName(flushed)
                    : logs().getLast().file();
            damage.add(Finding.damage(
                    newest,
                    0,
                    "the logs end with %s, although later transactions were synced"
                            .formatted(Zxid.text(restorable()))));
        }
        return damage;
    }

    /** Whether no file is damaged, not even one that a start does not need. */
    public boolean isSound() {
        return firstDamage().isEmpty();
    }

    /** The places that the volume has not returned. The verdict takes them for damage, although they may be readable later. */
    public List<Finding> readErrors() {
        return findings.stream()
                .filter(finding -> finding.kind() == Finding.Kind.READ_ERROR)
                .toList();
    }

    /** The obstacle, or else damage in another file. */
    public Optional<Finding> firstDamage() {
        return obstacle.or(() -> findings.stream().filter(Finding::isDamage).findFirst());
    }

    /** Whether the snapshot holds parts of transactions after this one. */
    public boolean hasPartsAfter(long zxid) {
        return snapshot.filter(used -> used.coveredTo().orElse(0) > zxid).isPresent();
    }

    /**
     * This state from an older snapshot, if the newest holds parts of transactions behind the good ones, and the older one
     * leads to the same transaction.
     */
    public DatabaseState withoutLaterParts() {
        if (!hasPartsAfter(restorable())) {
            return this;
        }
        DatabaseState older = of(content.withSnapshots(snapshots().stream()
                .filter(other -> !other.equals(snapshot.get()))
                .toList()));
        return older.restorable() == restorable() ? older.withoutLaterParts() : this;
    }
}
