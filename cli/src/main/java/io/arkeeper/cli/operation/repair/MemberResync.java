package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.Wait;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.core.report.MemberReport;
import java.time.Duration;
import java.util.List;

/** Has one member move its data aside, and waits until the leader has synced it. The member itself guards the quorum. */
public record MemberResync(Ensemble ensemble, Duration timeout, Listener listener) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /**
     * Returns the member's report once it serves again.
     *
     * @param typed the name of a pod, or its ordinal
     */
    public MemberReport run(String typed) throws InterruptedException {
        MemberDisks disks = new MemberDisks(ensemble);
        String pod = disks.pod(typed);
        MemberReport before = disks.self(pod)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.NOT_RUNNING,
                        "%s does not answer; its process must be running for this command".formatted(pod)));
        EnsembleState state = ensemble.state();
        OldMembers.refuse(state.members().values());
        new MemberCopies(ensemble).requireKept(List.of(before));
        new MemberRooms(ensemble, listener)
                .requireForResync(
                        before,
                        () -> ensemble.pods().stream()
                                .flatMap(other -> disks.self(other).stream())
                                .filter(other -> other.participates() && other.id() != before.id())
                                .flatMap(other -> other.load().stream())
                                .findFirst());
        state.health()
                .leader()
                .filter(leader -> leader.refusesClients() && leader.id() != before.id())
                .ifPresent(leader -> listener.warning(
                        "%s gets the data of the leader %s, which differ from those of a quorum; `member copies` lists its own afterwards"
                                .formatted(pod, leader.name())));
        HttpGet.Answer answer = ensemble.postControl(pod, Ensemble.controlPort(before), "/resync", "");
        if (!answer.isSuccess()) {
            throw new CommandFailure(
                    answer.status() == 0 ? ExitCode.NOT_RUNNING : ExitCode.NO_SPARE,
                    "%s: %s".formatted(pod, answer.body().strip()));
        }
        listener.step("%s moves its data aside: %s".formatted(pod, answer.body().strip()));
        return new Wait(timeout, POLL_INTERVAL)
                .forResult(() -> disks.self(pod)
                        .filter(now -> now.participates() && !now.startedAt().equals(before.startedAt())))
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.TOO_LATE,
                        "%s did not serve within %d s: %s; it continues without this command, see its state with `status`"
                                .formatted(
                                        pod,
                                        timeout.toSeconds(),
                                        disks.self(pod)
                                                .map(MemberReport::reason)
                                                .orElse("it does not answer"))));
    }
}
