package io.arkeeper.cli.ensemble.status;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.ensemble.health.MembershipChange;
import io.arkeeper.cli.ensemble.health.Split;
import io.arkeeper.cli.ensemble.health.UnansweredVoters;
import io.arkeeper.cli.ensemble.health.WantedMembers;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.MembershipView;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code status} knows about the quorum of an ensemble that runs.
 *
 * @param change present while the members differ from the wanted ones
 * @param denied whether the cluster denied a right that is needed to ask the members
 */
public record QuorumStatus(
        EnsembleHealth health,
        UnansweredVoters unheard,
        WantedMembers wanted,
        Optional<MembershipChange> change,
        boolean denied) {

    int exitCode() {
        if (health.hasQuorum()) {
            return health.canLoseOne() ? ExitCode.OK : ExitCode.NO_SPARE;
        }
        if (denied) {
            return ExitCode.CLUSTER_DENIED;
        }
        return unheard.leaveQuorumUnknown(health) ? ExitCode.TOO_LATE : ExitCode.NO_QUORUM;
    }

    Map<String, Object> toMap() {
        return new FieldWriter()
                .put("leader", health.leader().map(MemberReport::name))
                .put("leaders", health.split().map(Split::leaders))
                .put("voters", health.voters())
                .put("serving", health.serving())
                .put("majority", health.majority())
                .put("canLose", health.canLose())
                .put("observers", health.observers())
                .put("observing", health.observing())
                .put("unheard", Optional.of(unheard.pods()).filter(pods -> !pods.isEmpty()))
                .put("wanted", new FieldWriter().put("voters", wanted.voters()).put("observers", wanted.observers()))
                .put("membership", change.map(QuorumStatus::membership))
                .toMap();
    }

    private static FieldWriter membership(MembershipChange change) {
        return new FieldWriter()
                .put("sentence", change.numbers() + ".")
                .putAll(change.leader().map(MembershipView::toMap).orElse(Map.of()));
    }
}
