package io.arkeeper.cli.operation.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.backup.PathDifferences;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.json.Tree;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The command's end of the lines of {@link ProgramLine}.
 *
 * @param confirmed runs before the program hears that the user agrees
 */
record ProgramConnection(
        PodProcess program,
        Optional<ProgramFiles> folder,
        Listener listener,
        Consumer<PathDifferences> differences,
        Runnable confirmed) {

    /**
     * Sends the request, and answers the program until it has a result.
     *
     * @throws IOException if the program ends early
     */
    Tree carryOut(Map<String, Object> request) throws IOException {
        send(ProgramLine.Kind.REQUEST, JsonText.of(request));

        BufferedReader lines = new BufferedReader(new InputStreamReader(program.output(), UTF_8));
        String other = "no message";
        for (String read = lines.readLine(); read != null; read = lines.readLine()) {
            ProgramLine line = ProgramLine.parse(read).orElse(new ProgramLine(ProgramLine.Kind.NONE, read));
            String text = line.text();
            switch (line.kind()) {
                case SAY -> listener.note(text);
                case PROGRESS -> listener.progress(List.of(text));
                case DIFFERENCES ->
                    differences.accept(Tree.strict(JsonText.parse(text)).as(PathDifferences.class));
                case CONFIRM ->
                    answer(() -> {
                        listener.showAndRequire(text);
                        confirmed.run();
                        return Optional.of("");
                    });
                case LIST -> answer(() -> folder.flatMap(files -> files.list(text)));
                case READ -> answer(() -> folder.flatMap(files -> files.read(text)));
                case WRITE -> folder.ifPresent(files -> files.write(text));
                case RESULT -> {
                    return Tree.of("the result", JsonText.parse(text));
                }
                case REFUSED -> throw new CommandFailure(ExitCode.BAD_INPUT, text);
                case DAMAGED -> throw new CommandFailure(ExitCode.NOT_VERIFIED, text);
                case FAILED -> throw new CommandFailure(ExitCode.BACKUP_FAILED, text);
                case REQUEST, OK, NONE -> other = text;
            }
        }
        throw new EOFException(other);
    }

    /** Answers after a failure too, because the program would keep its memory while it waits. */
    private void answer(Supplier<Optional<String>> source) throws IOException {
        Optional<String> answer = Optional.empty();
        try {
            answer = source.get();
        } finally {
            if (!program.hasEnded()) {
                send(answer.isPresent() ? ProgramLine.Kind.OK : ProgramLine.Kind.NONE, answer.orElse(""));
            }
        }
    }

    private void send(ProgramLine.Kind kind, String text) throws IOException {
        program.input().write(new ProgramLine(kind, text).line().getBytes(UTF_8));
        program.input().flush();
    }
}
