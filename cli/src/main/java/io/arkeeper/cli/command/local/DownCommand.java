package io.arkeeper.cli.command.local;

import io.arkeeper.cli.command.CliContext;
import io.arkeeper.cli.command.ReleaseCommand;
import io.arkeeper.cli.command.YesOption;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.NoInstance;
import io.arkeeper.cli.operation.up.Down;
import io.arkeeper.cli.operation.up.DownResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "down",
        description = "Stop a local ensemble. Its data stays, and the next `up` continues with it.",
        exitCodeList = {
            "0:it has stopped, or was not running",
            "2:a name or options that cannot be used, or the deletion was not confirmed"
        })
public final class DownCommand extends ReleaseCommand {

    @Option(names = "--delete-data", description = "Delete the data as well, but no backup. Asks first.")
    boolean deleteData;

    @Mixin
    YesOption yes = new YesOption();

    public DownCommand(CliContext cli) {
        super(cli);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Down down = new Down(cli.state(), name, listener(yes.isGiven));
        DownResult result = deleteData ? down.deletingData(yes.isGiven) : down.keepingData();
        out().println(sentence(result));
        return result instanceof DownResult.NotConfirmed ? ExitCode.BAD_INPUT : ExitCode.OK;
    }

    private String sentence(DownResult result) {
        return switch (result) {
            case DownResult.Unknown() -> NoInstance.sentence(name, cli.state());
            case DownResult.NotConfirmed() -> "Not confirmed: nothing was stopped, nothing was deleted.";
            case DownResult.Kept(Path folder, boolean isEphemeral)
            when isEphemeral ->
                "Its data stays in %s until the next `up`, which starts without it, because ephemeral is true."
                        .formatted(folder);
            case DownResult.Kept kept -> "Its data stays in %s.".formatted(kept.folder());
            case DownResult.Deleted(Optional<Path> backup) ->
                "Its data is deleted."
                        + backup.map(" Its backup stays in %s."::formatted).orElse("");
        };
    }
}
