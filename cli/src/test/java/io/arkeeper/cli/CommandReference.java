package io.arkeeper.cli;

import io.arkeeper.testing.ManualPage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The generated parts of docs/commands.md: the index, and what each command's help says, between its heading and its
 * examples. An option that several commands share is described once.
 */
final class CommandReference {

    private static final int COMMON = 5; // commands with the same option
    private static final int WIDTH = 120;
    private static final String END = "<!-- end of what is generated -->\n";

    /** The exit codes for which the page's one table says too little. */
    private static final Map<String, List<Integer>> SPECIAL_CODES = Map.ofEntries(
            Map.entry("adopt", List.of(5, 6, 11)),
            Map.entry("status", List.of(3, 10)),
            Map.entry("application secret", List.of(3)),
            Map.entry("top", List.of(10)),
            Map.entry("report", List.of(0)),
            Map.entry("member replace", List.of(6)),
            Map.entry("recover", List.of(4)),
            Map.entry("backup verify", List.of(11)),
            Map.entry("restore", List.of(18)),
            Map.entry("import", List.of(18)));

    private final Map<String, CommandLine> commands = AllCommands.byName();
    private final String page;
    private final Map<String, String> exitCodes;
    private final Map<String, List<String>> commandsByRow = new LinkedHashMap<>(); // in the page's order

    CommandReference(String page) {
        this.page = page;
        this.exitCodes = new ManualPage(page)
                .section("## Exit codes of a command").rows().stream()
                        .collect(Collectors.toMap(row -> row.get(0), row -> row.get(1)));
        for (String name : names(page)) {
            rows(commands.get(name))
                    .values()
                    .forEach(row -> commandsByRow
                            .computeIfAbsent(row, first -> new ArrayList<>())
                            .add(name));
        }
    }

    /** The commands that have a heading in a text. */
    static List<String> names(String text) {
        return text.lines()
                .filter(line -> line.startsWith("### "))
                .map(line -> line.substring("### ".length()))
                .toList();
    }

    /** The meaning of each exit code, by its number. */
    Map<String, String> exitCodes() {
        return exitCodes;
    }

    /** The page with all parts generated again. */
    String renewed() {
        String renewed = replace(replace(page, "## Index", END, index()), "## Common options", END, common());
        for (Map.Entry<String, CommandLine> command : commands.entrySet()) {
            String part = part(command.getKey(), command.getValue());
            renewed = replace(renewed, "### " + command.getKey(), "```sh\n", part);
        }
        return renewed;
    }

    private static String replace(String text, String heading, String end, String part) {
        String before = "\n" + heading + "\n\n";
        int from = text.indexOf(before) + before.length();
        int to = text.indexOf(end, from);
        if (from < before.length() || to < 0 || text.substring(from, to).contains("\n#")) {
            throw new IllegalStateException("the page lacks '%s' with '%s' after it".formatted(heading, end.strip()));
        }
        return text.substring(0, from) + part + "\n" + text.substring(to);
    }

    private String index() {
        return Stream.of(page.split("\n## "))
                .filter(task -> !names(task).isEmpty())
                .map(task -> "- **%s:** %s\n"
                        .formatted(
                                task.lines().findFirst().orElseThrow(),
                                names(task).stream().map(CommandReference::link).collect(Collectors.joining(", "))))
                .collect(Collectors.joining());
    }

    private static String link(String command) {
        return "[%s](#%s)".formatted(command, command.replace(' ', '-'));
    }

    private String common() {
        return commandsByRow.keySet().stream()
                .filter(this::isCommon)
                .sorted(Comparator.comparingInt(
                        (String row) -> -commandsByRow.get(row).size()))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private boolean isCommon(String row) {
        return commandsByRow.get(row).size() >= COMMON;
    }

    private String part(String name, CommandLine command) {
        List<String> lines = new ArrayList<>();
        List<String> items = new ArrayList<>();
        Map<String, List<String>> elsewhere = new LinkedHashMap<>();
        rows(command).forEach((option, row) -> {
            List<String> users = commandsByRow.get(row);
            if (isCommon(row)) {
                if (users.size() < commands.size() && option.startsWith("-")) {
                    elsewhere
                            .computeIfAbsent("[Common](#common-options)", place -> new ArrayList<>())
                            .add(option);
                }
            } else if (users.getFirst().equals(name) || !option.startsWith("-")) {
                items.add(row);
            } else {
                elsewhere
                        .computeIfAbsent("As for " + link(users.getFirst()), place -> new ArrayList<>())
                        .add(option);
            }
        });
        elsewhere.forEach((place, options) -> items.add("- %s: `%s`".formatted(place, String.join("`, `", options))));
        Map<String, String> meanings = command.getCommandSpec().usageMessage().exitCodeList();
        for (int code : SPECIAL_CODES.getOrDefault(name, List.of())) {
            String meaning = Objects.requireNonNull(meanings.get(Integer.toString(code)), name);
            items.add("- Exit code %d: %s.".formatted(code, meaning));
        }
        lines.addAll(wrapped("`%s`: %s".formatted(synopsis(name, command), summary(command))));
        lines.add("");
        lines.addAll(items);
        return String.join("\n", lines) + "\n";
    }

    /** The first paragraph of its help. The guides have the others' facts. */
    private static String summary(CommandLine command) {
        String text = String.join("\n", command.getCommandSpec().usageMessage().description());
        return text.split("\n\n", 2)[0].replace('\n', ' ').strip();
    }

    private static List<String> wrapped(String paragraph) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : paragraph.split(" ")) {
            if (!line.isEmpty() && line.length() + 1 + word.length() > WIDTH) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }

    private static String synopsis(String name, CommandLine command) {
        return Stream.concat(
                        Stream.of(name),
                        command.getCommandSpec().positionalParameters().stream()
                                .map(parameter -> parameter.arity().min() == 0
                                        ? "[" + parameter.paramLabel() + "]"
                                        : parameter.paramLabel()))
                .collect(Collectors.joining(" "));
    }

    /** The rows of its parameters and options, by their first names. */
    private static Map<String, String> rows(CommandLine command) {
        Map<String, String> rows = new LinkedHashMap<>();
        command.getCommandSpec()
                .positionalParameters()
                .forEach(parameter -> rows.put(parameter.paramLabel(), row(parameter)));
        command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .forEach(option -> rows.put(option.names()[0], row(option)));
        return rows;
    }

    private static String row(PositionalParamSpec parameter) {
        return "- `%s`: %s"
                .formatted(parameter.paramLabel(), rendered(parameter.description(), parameter.defaultValue()));
    }

    private static String row(OptionSpec option) {
        String label = option.arity().max() == 0 ? "" : " " + option.paramLabel();
        String names = Arrays.stream(option.names()).collect(Collectors.joining("`, `", "`", label + "`"));
        String values = "";
        if (option.completionCandidates() != null) {
            List<String> candidates = new ArrayList<>();
            option.completionCandidates().forEach(candidates::add);
            values = String.join(", ", candidates);
        }
        return "- %s: %s"
                .formatted(
                        names,
                        rendered(option.description(), option.defaultValue())
                                .replace("${COMPLETION-CANDIDATES}", values));
    }

    private static String rendered(String[] description, String otherwise) {
        return String.join(" ", description).replace("${DEFAULT-VALUE}", "`" + otherwise + "`");
    }
}
