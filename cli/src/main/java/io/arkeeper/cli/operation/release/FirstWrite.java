package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.kube.change.WriteCheck;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.core.report.MemberReport;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A test write that starts as soon as there is a quorum, while the last members are still starting. */
final class FirstWrite {

    private static final String NODE_PREFIX = "arkeeper-write-check-";

    private record Written(String pod, boolean isAcknowledged) {}

    private final WriteCheck check;
    private Optional<CompletableFuture<Written>> started = Optional.empty();

    FirstWrite(ClusterRelease target) {
        this.check = new WriteCheck(target.cluster(), target.namespace());
    }

    /** The pod that acknowledged the write; empty until it has, and the ensemble has settled. */
    Optional<String> advance(EnsembleSnapshot now) {
        if (started.isEmpty() && now.isNoticed() && now.updating().isEmpty()) {
            started = now.health().leader().map(leader -> ParallelRequests.ask(() -> write(leader)));
        }
        if (!now.isSettled() || started.isEmpty()) {
            return Optional.empty();
        }
        Written written = ParallelRequests.answer(started.get());
        started = Optional.empty(); // after a failure, the leader may have changed
        return written.isAcknowledged() ? Optional.of(written.pod()) : Optional.empty();
    }

    private Written write(MemberReport leader) {
        String node = NODE_PREFIX + Long.toHexString(System.nanoTime());
        return new Written(leader.name(), check.writeThrough(leader.name(), leader.controlPort(), node));
    }
}
