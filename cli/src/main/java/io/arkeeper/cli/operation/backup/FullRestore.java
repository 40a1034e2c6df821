package io.arkeeper.cli.operation.backup;

import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.repair.MemberCopies;
import io.arkeeper.cli.operation.repair.MemberRooms;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.EnsembleConfig;
import io.arkeeper.core.EnsembleId;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.backup.ProgramResults.Prepared;
import io.arkeeper.core.backup.RestoreOrder;
import io.arkeeper.core.backup.RestoreStart;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.report.MemberReport;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replaces all data of an ensemble. One member, the source, replays the backup onto its volume. The others get the order
 * first, and only watch the source. So nothing changes before the source has its order, and no command is needed after.
 *
 * @param tasks that run in the source's pod
 */
record FullRestore(BackupMembers members, MemberReport source, BackupTasks tasks, Listener listener) {

    /** @throws CommandFailure where the members cannot be restored now */
    void requirePossible() {
        answering();
    }

    RestoreResult.Possible rehearse(FieldWriter request, LossGuard guard) throws IOException {
        try {
            Prepared prepared = prepare(request);
            return new RestoreResult.Possible(prepared.moment(), guard.loss(prepared));
        } finally {
            discard();
        }
    }

    RestoreResult.Restored run(FieldWriter request, LossGuard guard, Duration timeout)
            throws IOException, InterruptedException {
        Prepared prepared;
        List<MemberReport> ordered;
        MemberCopies copies = new MemberCopies(members.client());
        List<MemberReport> checked = answering();
        copies.requireKept(checked);
        try {
            prepared = prepare(request);
            new MemberRooms(members.client(), listener).requireForRestore(source, checked);
            guard.require(guard.loss(prepared));
            listener.showAndRequire(
                    "All data get their state of %s.%nAll members restart, and all sessions end. The present data is moved aside on each volume (set-aside/), and stays until you delete it. On a volume that is more than half full, old snapshots and logs that no start needs are deleted."
                            .formatted(prepared.moment()));
            guard.requireAgain(prepared);
            ordered = answering();
            copies.requireKept(ordered.stream()
                    .filter(member -> checked.stream().noneMatch(earlier -> earlier.id() == member.id()))
                    .toList());
            order(prepared, ordered);
        } catch (CommandFailure e) {
            discard();
            throw e;
        }
        listener.step("the restore has begun; the members finish it even if this command is interrupted");
        return new RestoreResult.Restored(prepared.moment(), await(prepared.ensemble(), ordered, timeout));
    }

    private Prepared prepare(FieldWriter request) throws IOException {
        List<MemberReport> reports = answering();
        long epoch = reports.stream().flatMap(member -> member.epoch().stream()).reduce(0L, Math::max);
        List<String> replaced =
                reports.stream().flatMap(member -> member.ensemble().stream()).toList();
        request.put("epoch", epoch).put("replaced", replaced);
        return tasks.run("prepare", request.toMap()).as(Prepared.class);
    }

    private void discard() {
        members.post(source, RestoreOrder.PATH, "");
    }

    private List<MemberReport> answering() {
        List<MemberReport> reports = members.reports();
        if (reports.stream().anyMatch(MemberReport::isAdopting)) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "the members are adopting an old ensemble; finish `adopt` first, or restore into another release");
        }
        Set<MemberId> voters = voters(reports);
        List<MemberId> silent = voters.stream()
                .filter(id -> reports.stream().noneMatch(member -> member.id() == id.value()))
                .toList();
        if (RestoreStart.areMajority(silent.size(), voters.size())) {
            throw new CommandFailure(
                    ExitCode.NO_QUORUM,
                    "%d of %d voters do not answer, and could continue with the old data; start them, with empty volumes if theirs are lost. Nothing was changed"
                            .formatted(silent.size(), voters.size()));
        }
        return reports;
    }

    private Set<MemberId> voters(List<MemberReport> reports) {
        return reports.stream()
                .flatMap(member -> member.config().stream())
                .max(Comparator.comparingLong(EnsembleConfig::version))
                .map(config -> config.voters().stream())
                .orElseGet(() ->
                        IntStream.rangeClosed(1, source.servers().orElseThrow()).mapToObj(MemberId::new))
                .collect(Collectors.toSet());
    }

    private void order(Prepared prepared, List<MemberReport> reports) {
        EnsembleId ensemble = new EnsembleId(prepared.ensemble());
        String order = JsonText.of(
                new RestoreOrder(ensemble, new MemberId(source.id()), prepared.epoch(), voters(reports)).toMap());
        reports.stream()
                .filter(member -> member.id() != source.id())
                .forEach(member -> members.postControl(member, RestoreOrder.PATH, order));
        HttpGet.Answer answer = members.post(source, RestoreOrder.PATH, order);
        if (answer.status() == 0) { // it may have restarted before its answer was sent
            listener.warning("%s did not confirm its order; if it does not restart, run the command again"
                    .formatted(source.name()));
        } else {
            BackupMembers.accepted(source, answer);
        }
    }

    /** Returns whether all pods serve, and not only those that got the order. */
    private boolean await(String ensemble, List<MemberReport> ordered, Duration timeout) throws InterruptedException {
        Set<String> waiting = ordered.stream().map(MemberReport::name).collect(Collectors.toCollection(TreeSet::new));
        boolean isWhole = waiting.containsAll(members.client().pods());
        boolean done = BackupMembers.await(timeout, () -> {
            for (MemberReport member : members.reports()) {
                if (member.ready()
                        && member.ensemble().equals(Optional.of(ensemble))
                        && (!isWhole || knowsAllVoters(member))
                        && waiting.remove(member.name())) {
                    listener.step(member.name() + " serves the restored data");
                }
            }
            return waiting.isEmpty();
        });
        if (!done) {
            throw new CommandFailure(
                    ExitCode.TOO_LATE,
                    "waited %d s for %s; the members continue, and `status` shows what they wait for"
                            .formatted(timeout.toSeconds(), String.join(", ", waiting)));
        }
        return isWhole;
    }

    private static boolean knowsAllVoters(MemberReport member) {
        return member.config().map(config -> config.voters().size()).equals(member.servers());
    }
}
