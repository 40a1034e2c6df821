package io.arkeeper.cli.operation.shell;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.EnsembleState.MemberPod;
import io.arkeeper.cli.ensemble.Streams;
import io.arkeeper.cli.ensemble.health.OldMembers;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.SecondJvm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs zkCli as the superuser beside a member. The program fetches its one-time token itself.
 */
public record ZkShell(Ensemble ensemble) {
    private static final String MAIN = "io.arkeeper.member.client.SuperuserShell";

    /** How the last command ended. */
    public enum Outcome {
        DONE,
        REFUSED,
        NO_SESSION
    }

    /**
     * @param member a pod or its ordinal; otherwise the first that is ready
     * @param command of zkCli; if it is empty, the program reads commands
     * @param prompts whether the program prints a prompt
     */
    public Outcome run(Optional<String> member, List<String> command, boolean prompts, Streams streams)
            throws InterruptedException {
        EnsembleState now = ensemble.state();
        OldMembers.refuse(now.members().values());
        MemberPod pod = now.ready(member, ensemble.name());
        List<String> arguments = new ArrayList<>(prompts ? List.of(MAIN, "--prompt") : List.of(MAIN));
        arguments.addAll(List.of(
                ensemble.user(),
                pod.name(),
                pod.ownAddress() + ":" + now.clientPort(),
                pod.ownAddress() + ":" + now.controlPort(pod.name())));
        arguments.addAll(command);
        int code = ensemble.run(pod.name(), arguments, streams)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.CLUSTER_FAILED,
                        "the connection to %s broke, which ended the session. Whether the last command was carried out is not known"
                                .formatted(pod.name())));
        return switch (code) {
            case 0 -> Outcome.DONE;
            case 2 -> Outcome.REFUSED;
            case 4 -> Outcome.NO_SESSION;
            case SecondJvm.NO_MEMORY ->
                throw new CommandFailure(
                        ExitCode.MEMBER_FAILED,
                        "zkCli cannot start in %s; raise its memory limit as the message above says"
                                .formatted(pod.name()));
            default ->
                throw new CommandFailure(
                        ExitCode.MEMBER_FAILED,
                        "zkCli in %s exited with code %d; check the pod's memory".formatted(pod.name(), code));
        };
    }
}
