package io.arkeeper.cli.ensemble.doctor;

import io.arkeeper.core.Cause;
import io.arkeeper.core.MemberExit;
import java.util.Optional;

/**
 * What to do about a member, by what it says of itself.
 *
 * @param log the command or the file that shows its log
 * @param othersServe whether the other members are a quorum; otherwise its data may exist nowhere else
 */
public record MemberAdvice(String release, String pod, String log, boolean othersServe) {
    static final String LARGER_VOLUME =
            "make the volume larger with `upgrade --set storage=SIZE` if the storage class allows it";

    /** For a volume of which it is not known what fills it. */
    static final String MORE_SPACE =
            LARGER_VOLUME + "; on a disk that is shared, as with local-path or NFS, free space on that disk instead";

    /** @param cause why it does not serve; empty if a member of another version reports only a sentence */
    public String about(Optional<Cause> cause) {
        return cause.map(this::about)
                .orElse(
                        "do what its message says, and fix the members that do not answer; `arkeeper recover %s` shows what each volume holds, and asks before it changes anything"
                                .formatted(release));
    }

    private String about(Cause cause) {
        return switch (cause) {
            case STARTING -> "wait: it continues by itself; a large database takes minutes to load";
            case STOPPING -> "wait: the StatefulSet replaces it with a new pod";
            case DISK_FULL ->
                "free space on the disk behind its volume, or make the volume larger unless that disk is shared: the member"
                        + " continues by itself as soon as there is room";
            case DISK_STALLED ->
                "check the storage behind its volume: the member continues by itself when the write ends, and clients"
                        + " use the other members meanwhile";
            case NAME_UNRESOLVED ->
                "if its message names values, set them with `upgrade`; otherwise wait a few seconds, and then check the"
                        + " cluster's DNS and the headless Service";
            case FORMING ->
                "a new ensemble needs an answer from each of its members: fix those that do not answer, then it"
                        + " continues by itself; if they run, check clusterDomain, networkPolicy and the names and CA"
                        + " in tls.existingSecret, which `upgrade` corrects";
            case EARLIER_DATA ->
                "to keep the data in the PVCs that it names, follow docs/migrate.md#members-wait-beside-old-pvcs; to start"
                        + " without them, set startEmpty to true";
            case ADOPTING -> "run the same `arkeeper adopt` command again to continue, or add --abort to undo it";
            case EMPTY_VOLUME ->
                "its volume is empty, so it has no vote until it is synced from a leader: bring back the members or"
                        + " volumes it waits for";
            case OTHER_ENSEMBLE ->
                ("its volume holds the data of another ensemble, which is not mixed with this one's: if its data are"
                                + " the wrong ones, `arkeeper member resync %s %s` moves them aside, once the right"
                                + " ensemble has a quorum; if they are the right ones, bring back the other volumes of its"
                                + " ensemble, and resync the members of the wrong one")
                        .formatted(pod, release);
            case RESTORING -> "start the members that are down; they finish the restore without the command";
            case MIXED_ENSEMBLES ->
                "decide which ensemble is the right one, and bring back its members; `arkeeper recover %s` shows what each volume holds, and asks before it changes anything"
                        .formatted(release);
            case ELECTING -> "wait a few seconds; if it stays like this, read its log: " + log;
            case VOTERS_DOWN ->
                "it needs a majority of voters with data to elect a leader: fix the members that do not answer, then it"
                        + " continues by itself";
            case DATA_LOST ->
                "too many disks are lost for a quorum: bring back one that holds data; if there is none, `arkeeper recover %s` shows what each disk holds, asks, and forms the ensemble again from the best"
                        .formatted(release);
            case BEHIND_RECORD ->
                "bring back the members that it waits for, with their volumes; it then continues by itself. If their data are lost, `arkeeper recover %s` shows what each volume holds, and asks before it gives anything up"
                        .formatted(release);
            case DATABASE_UNREADABLE ->
                othersServe
                        ? "while the others have quorum, `arkeeper member resync %s %s` syncs it from the leader; without quorum see `arkeeper recover`"
                                .formatted(pod, release)
                        : ("keep its volume, because no quorum serves without it. If it reports an I/O error, repair its storage; otherwise"
                                        + " `arkeeper recover %s` shows what each volume holds, and asks before it gives anything up")
                                .formatted(release);
            case TRANSACTION_FAILED ->
                (othersServe
                                ? "while the others have quorum, `arkeeper member resync %s %s` syncs it from the leader; without quorum, "
                                        .formatted(pod, release)
                                : "")
                        + "`arkeeper recover %s --skip-transaction` with the zxid above forms the ensemble again without that transaction"
                                .formatted(release);
            case DATA_DIFFER ->
                "keep its volume, because its data can be the right ones, and compare both sides as the finding"
                        + " data-differ says; it still votes, and clients use the other members meanwhile";
            case NOT_RESPONDING ->
                "check the load of its node and its disk; if it stays like this, read its log: " + log;
        };
    }

    /** @param failure empty if the exit code names none that a restart will not fix */
    public static String afterExit(Optional<MemberExit> failure, String readLog, boolean othersServe) {
        return failure.map(exit -> switch (exit) {
                    case BAD_CONFIGURATION ->
                        "its log's last line names the setting: correct the values and run `upgrade`";
                    case FOREIGN_DISK ->
                        "its log's last line says whether a volume is another member's, or is empty or missing: give each"
                                + " claim its own volume back, or, for restored copies, set restoredFrom as the log says."
                                + " If that line has \"restarts, to\", wait: the member then joins, or says what it waits for";
                    case DISK_FULL -> MORE_SPACE;
                    case DISK_NOT_WRITABLE ->
                        "its log's last line names the error: after an I/O error, or if the volume is read-only, repair its storage;"
                                + " if permission is denied, volumePermissions.enabled=true changes the owner, and the log of"
                                + " its init container volume-permissions names what it could not change";
                    case DATABASE_UNREADABLE ->
                        "its log names the damaged file; "
                                + (othersServe
                                        ? "while the others have quorum, `arkeeper member resync` syncs it from the leader"
                                        : "keep its volume, because no quorum serves without it, and see `arkeeper recover`");
                    case PORT_IN_USE -> "its log names the port: choose another in the values";
                    case DISK_IN_USE -> "another process uses the volume: two pods must not share one";
                    case OK, UNEXPECTED -> readLog;
                })
                .orElse(readLog);
    }
}
