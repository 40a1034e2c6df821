package io.arkeeper.cli.command;

import io.arkeeper.cli.text.JsonText;
import java.io.PrintWriter;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The choice between text for people and JSON for programs. */
public final class OutputOption {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    OutputFormat format = OutputFormat.table;

    public boolean isJson() {
        return format == OutputFormat.json;
    }

    /**
     * @param json maps, lists and plain values
     * @param text ends with a line end
     */
    public String render(Supplier<?> json, Supplier<String> text) {
        return isJson() ? JsonText.indented(json.get()) + System.lineSeparator() : text.get();
    }

    public void print(PrintWriter out, Supplier<?> json, Supplier<String> text) {
        out.print(render(json, text));
        out.flush();
    }
}
