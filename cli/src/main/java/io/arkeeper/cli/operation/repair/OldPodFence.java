package io.arkeeper.cli.operation.repair;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.Connection;
import io.arkeeper.cli.kube.api.Cluster.PodName;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.operation.repair.ReplacePlan.Deletion;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Has the voters refuse the old pod of a member, whose node may return. */
record OldPodFence(Connection connection, String pod) {
    private static final Duration TO_FENCE = Duration.ofSeconds(10); // a member first waits 2 s for the old pod

    /** The voters that serve are a majority, so every quorum with the old pod needs one of them. Returns their pods. */
    Set<String> require(EnsembleSnapshot now, Deletion deletion) {
        String order = pod + " " + String.join(" ", deletion.fence());
        Map<String, CompletableFuture<HttpGet.Answer>> asked = new TreeMap<>();
        now.members().forEach((voter, report) -> {
            if (report.participates() && !now.isObserver(voter) && !voter.equals(pod)) {
                asked.put(
                        voter,
                        ParallelRequests.ask(() -> connection
                                .cluster()
                                .tell(
                                        new PodName(connection.namespace(), voter),
                                        Ensemble.controlPort(report),
                                        "/fence",
                                        order,
                                        TO_FENCE)));
            }
        });
        asked.forEach((voter, answer) -> requireFenced(
                voter, ParallelRequests.answer(answer), deletion.deadNode().orElseThrow()));
        return asked.keySet();
    }

    private static void requireFenced(String voter, HttpGet.Answer answer, String node) {
        if (answer.isSuccess()) {
            return;
        }
        String reason = answer.body().strip();
        throw switch (answer.status()) {
            case 409 ->
                ReplacePlan.refusal(
                        ExitCode.ALREADY_RUNNING,
                        "%s reports: %s; fix the kubelet of %s, or shut that node down and run the command again"
                                .formatted(voter, reason, node));
            default ->
                ReplacePlan.refusal(
                        ExitCode.CLUSTER_FAILED,
                        "%s did not take the order to refuse the old pod (%s); run the command again"
                                .formatted(voter, reason));
        };
    }
}
