package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.kube.api.Cluster.PodName;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.core.report.MemberReport;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A test write that starts as soon as there is a quorum, while the last members are still starting. */
final class FirstWrite {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private record Written(String pod, boolean isAcknowledged) {}

    private final ClusterRelease target;
    private Optional<CompletableFuture<Written>> started = Optional.empty();

    FirstWrite(ClusterRelease target) {
        this.target = target;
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

    /** The member itself writes an ephemeral znode, because it may do so whatever the ACLs are. */
    private Written write(MemberReport leader) {
        PodName pod = new PodName(target.namespace(), leader.name());
        return new Written(
                leader.name(),
                target.cluster()
                        .tell(pod, Ensemble.controlPort(leader), "/write", "", TIMEOUT)
                        .isSuccess());
    }
}
