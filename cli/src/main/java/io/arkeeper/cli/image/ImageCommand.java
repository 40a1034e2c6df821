package io.arkeeper.cli.image;

import io.arkeeper.cli.command.CommandGroup;
import io.arkeeper.cli.command.Subcommands;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The group of commands for the image. */
@Command(name = "image", description = "Build the image that the chart runs.")
public final class ImageCommand extends CommandGroup {

    private ImageCommand() {}

    /**
     * The group with its commands.
     *
     * @param memberDistribution the directory with the built member
     */
    public static CommandLine with(Path memberDistribution, Map<String, String> environment) {
        return new Subcommands()
                .with("build", ImageBuildCommand.class, () -> new ImageBuildCommand(memberDistribution, environment))
                .addTo(new CommandLine(new ImageCommand()), List.of());
    }
}
