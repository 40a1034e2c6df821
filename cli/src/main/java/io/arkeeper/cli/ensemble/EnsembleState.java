package io.arkeeper.cli.ensemble;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.report.MemberReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An ensemble at one moment.
 *
 * @param pods the wanted ones: voters, then observers
 * @param members the reports of those that answered, by pod
 * @param servers the wanted number of voters
 * @param clientPort for clients without TLS
 */
public record EnsembleState(
        List<MemberPod> pods, Map<String, MemberReport> members, EnsembleHealth health, int servers, int clientPort) {
    /**
     * A member's pod or process.
     *
     * @param incarnation differs for each pod or process of this name; empty while there is none
     * @param state a sentence without a full stop
     * @param ownAddress at which a program beside the member reaches it
     */
    public record MemberPod(String name, String incarnation, boolean ready, String state, String ownAddress) {}

    public Optional<MemberPod> pod(String name) {
        return pods.stream().filter(pod -> pod.name().equals(name)).findFirst();
    }

    public List<String> podNames() {
        return pods.stream().map(MemberPod::name).toList();
    }

    /**
     * The member for a session.
     *
     * @param requested a pod or its ordinal; otherwise the first that is ready
     * @throws CommandFailure if it does not exist, or opens no session for the superuser
     */
    public MemberPod ready(Optional<String> requested, ReleaseName release) {
        if (requested.isEmpty()) {
            return pods.stream()
                    .filter(MemberPod::ready)
                    .findFirst()
                    .orElseThrow(() -> new CommandFailure(
                            ExitCode.NO_QUORUM,
                            "no member of %s is ready, so none opens a session: %s"
                                    .formatted(
                                            release,
                                            pods.stream()
                                                    .map(pod -> pod.name() + ": " + pod.state())
                                                    .collect(Collectors.joining("; ")))));
        }
        MemberPod found = pod(named(requested.get(), podNames())).orElseThrow();
        if (!found.ready()
                && Optional.ofNullable(members.get(found.name()))
                        .filter(MemberReport::refusesClients)
                        .isEmpty()) {
            throw new CommandFailure(
                    ExitCode.NO_QUORUM,
                    "%s is not ready (%s), so it opens no session; remove --member to use a member that is ready"
                            .formatted(found.name(), found.state()));
        }
        return found;
    }

    /** @param typed the name of one of the pods, or its ordinal */
    public static String named(String typed, List<String> pods) {
        return pods.stream()
                .filter(known -> known.equals(typed) || known.endsWith("-" + typed))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.BAD_INPUT,
                        "no member is called %s, there are %s".formatted(typed, String.join(", ", pods))));
    }

    public int controlPort(String pod) {
        return Optional.ofNullable(members.get(pod)).map(Ensemble::controlPort).orElse(Ensemble.USUAL_CONTROL_PORT);
    }
}
