package io.arkeeper.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.command.CommandFailure;
import io.arkeeper.cli.command.ExitCode;
import io.arkeeper.cli.kube.PodProcess;
import io.arkeeper.cli.local.release.Tree;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.report.FieldWriter;
import io.arkeeper.core.report.MemberReport;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The command's end of the lines of {@link ProgramLine}.
 *
 * @param reader the member in whose pod the program runs
 */
record ProgramRun(BackupMembers members, MemberReport reader, PrintWriter out) {
    ProgramRun(BackupMembers members, PrintWriter out) {
        this(members, members.reader(), out);
    }

    /** For a task that asks no question. */
    Tree run(Map<String, Object> request) throws IOException {
        return run(request, question -> {
            throw new IllegalStateException("unexpected question: " + question);
        });
    }

    /** @param confirm throws unless the user agrees */
    Tree run(Map<String, Object> request, Consumer<String> confirm) throws IOException {
        Tree context = Tree.of("the member's answer", JSON.std.mapFrom(members.tell(reader, "/backup/program", "")));
        String json = JSON.std.asString(new FieldWriter()
                .putAll(context.asMap())
                .putAll(request)
                .put("pod", reader.name())
                .toMap());
        Optional<BackupFolder> folder =
                Tree.of("request", request).text("folder").map(Path::of).map(BackupFolder::new);
        try (PodProcess program = members.client()
                .java(
                        reader.name(),
                        ProgramLine.arguments(context.number("heapBytes").orElseThrow()))) {
            send(program, ProgramLine.Kind.REQUEST, json);
            return converse(program, folder, confirm);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.MEMBER_FAILED,
                    "the program that reads the backup in %s ended early (%s); check the pod's memory and the connection, and run the command again"
                            .formatted(reader.name(), e.getMessage()));
        }
    }

    private Tree converse(PodProcess program, Optional<BackupFolder> folder, Consumer<String> confirm)
            throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(program.output(), UTF_8));
        String other = "no message";
        for (String read = lines.readLine(); read != null; read = lines.readLine()) {
            ProgramLine line = ProgramLine.parse(read).orElse(new ProgramLine(ProgramLine.Kind.NONE, read));
            String text = line.text();
            switch (line.kind()) {
                case SAY -> out.println(text);
                case CONFIRM ->
                    answer(program, () -> {
                        confirm.accept(text);
                        return Optional.of("");
                    });
                case LIST -> answer(program, () -> folder.flatMap(files -> files.list(text)));
                case READ -> answer(program, () -> folder.flatMap(files -> files.read(text)));
                case RESULT -> {
                    return Tree.of("the result", JSON.std.mapFrom(text));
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
    private static void answer(PodProcess program, Supplier<Optional<String>> source) throws IOException {
        Optional<String> answer = Optional.empty();
        try {
            answer = source.get();
        } finally {
            send(program, answer.isPresent() ? ProgramLine.Kind.OK : ProgramLine.Kind.NONE, answer.orElse(""));
        }
    }

    private static void send(PodProcess program, ProgramLine.Kind kind, String text) throws IOException {
        program.input().write(new ProgramLine(kind, text).line().getBytes(UTF_8));
        program.input().flush();
    }
}
