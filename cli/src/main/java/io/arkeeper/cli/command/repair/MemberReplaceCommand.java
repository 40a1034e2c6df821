package io.arkeeper.cli.command.repair;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ClusterOptions;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.SkipPreflightOption;
import io.arkeeper.cli.command.YesOption;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.Connection;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.operation.repair.MemberReplacement;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "replace",
        description = {
            "Bring back a member whose node is dead on another node.",
            "",
            "It refuses unless the other members have a quorum and another node fits, says what is given up, and asks. The member"
                    + " keeps its volume if that can move; otherwise its claims are deleted and the leader sends a full copy. After an"
                    + " interruption the same command continues. It needs to list nodes and to get PersistentVolumes."
        },
        exitCodeList = {
            "0:the member serves again",
            "2:a pod, a name, options or a kubeconfig that cannot be used; or not confirmed",
            "4:refused: the others have no quorum",
            "5:not installed",
            "6:refused: its node is ready, or the member still serves",
            "10:it did not serve in time",
            "16:refused: no other node fits, or an admission policy denies the new pod"
        })
final class MemberReplaceCommand extends ReleaseCommand {
    @Parameters(index = "0", paramLabel = "POD", description = "The pod, or a voter's ordinal.")
    String typed;

    @Option(names = "--new-volume", description = "Give up the member's volume even if it could move.")
    boolean wantsNewVolume;

    @Mixin
    YesOption yes = new YesOption();

    @Mixin
    SkipPreflightOption skipPreflight = new SkipPreflightOption();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "600",
            description = "How long to wait until it serves again (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds;

    @Mixin
    ClusterOptions where = new ClusterOptions();

    MemberReplaceCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws InterruptedException {
        try (Connection connection = where.connect(cli)) {
            Listener listener = listener(yes.isGiven);
            MemberReplacement.Result result = new MemberReplacement(
                            connection, name, typed, cli.installation(), listener)
                    .run(wantsNewVolume, skipPreflight.given, Duration.ofSeconds(timeoutSeconds));
            listener.step("%s %s again, on node %s"
                    .formatted(result.pod(), result.isObserver() ? "serves" : "votes", result.node()));
            return ExitCode.OK;
        }
    }
}
