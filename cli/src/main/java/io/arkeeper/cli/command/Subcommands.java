package io.arkeeper.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The subcommands of a command. Each is created only when it is used.
 *
 * <p>Picocli reads the options of a command by reflection. For all commands, that takes longer than most commands run.
 */
public final class Subcommands {

    /** @param make creates the command from the arguments after its name */
    private record Subcommand(String heading, Class<?> type, Function<List<String>, Object> make) {}

    private final Map<String, Subcommand> commands = new LinkedHashMap<>();

    private String heading = "Commands";

    /** The help lists the commands that are added next under this heading. */
    public Subcommands heading(String task) {
        heading = task;
        return this;
    }

    /** @param name as its annotation has it */
    public <T> Subcommands with(String name, Class<T> type, Supplier<T> command) {
        commands.put(name, new Subcommand(heading, type, rest -> complete(command.get())));
        return this;
    }

    /** @param group creates a command with its own subcommands, from the arguments after its name */
    public Subcommands group(String name, Class<?> type, Function<List<String>, CommandLine> group) {
        commands.put(name, new Subcommand(heading, type, group::apply));
        return this;
    }

    /**
     * Adds the command that the arguments start with. If they start with something else, such as {@code --help} or a
     * typo, all commands are added with their name and description only. Without arguments, all commands are added
     * completely.
     */
    public CommandLine addTo(CommandLine parent, List<String> arguments) {
        if (arguments.isEmpty()) {
            commands.values()
                    .forEach(command -> parent.addSubcommand(command.make().apply(List.of())));
        } else if (commands.containsKey(arguments.getFirst())) {
            List<String> rest = arguments.subList(1, arguments.size());
            parent.addSubcommand(commands.get(arguments.getFirst()).make().apply(rest));
        } else {
            commands.forEach((name, command) -> parent.addSubcommand(name, entry(command.type())));
        }
        parent.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        parent.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, this::listByHeading);
        return parent;
    }

    private String listByHeading(Help help) {
        Map<String, Map<String, Help>> groups = new LinkedHashMap<>();
        help.subcommands()
                .forEach((name, its) -> groups.computeIfAbsent(
                                commands.get(name).heading(), first -> new LinkedHashMap<>())
                        .put(name, its));
        StringBuilder list = new StringBuilder();
        groups.forEach((task, group) -> list.append("%n%s:%n%s".formatted(task, help.commandList(group))));
        return list.toString();
    }

    /** A command with only what a list of commands shows. */
    private static CommandSpec entry(Class<?> type) {
        CommandSpec entry = CommandSpec.create();
        entry.usageMessage().description(type.getAnnotation(Command.class).description());
        return entry;
    }

    /** Adds what every command has: {@code --help}, {@code --version} and the common exit codes. */
    private static CommandLine complete(Object command) {
        CommandLine line = new CommandLine(command);
        line.getCommandSpec().mixinStandardHelpOptions(true);
        return CommonExitCodes.addTo(line);
    }
}
