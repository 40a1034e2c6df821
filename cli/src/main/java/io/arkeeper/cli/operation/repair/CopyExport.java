package io.arkeeper.cli.operation.repair;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.EnsembleState;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.operation.repair.MemberCopies.Copy;
import io.arkeeper.core.disk.ExportLine;
import io.arkeeper.core.io.Directories;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Saves a copy of earlier data from a member's volume as a backup on this machine.
 *
 * @param folder a new or empty one
 */
public record CopyExport(Ensemble ensemble, Path folder) {
    private static final String FILE_NAME = "v1(/[0-9a-z-]+)+";

    /**
     * @param content what the folder holds, in the words of the member's program
     * @param isDamaged whether the folder holds only what comes before damage in the copy
     */
    public record Result(Copy copy, String content, boolean isDamaged) {}

    /**
     * Changes nothing on the volume.
     *
     * @param typed the name of a pod, or its ordinal
     * @param name of the copy, or one of its folders
     */
    public Result run(String typed, String name) {
        Copy copy = find(EnsembleState.named(typed, ensemble.pods()), name);
        List<String> arguments = new ArrayList<>(List.of("-Xmx128m", ExportLine.PROGRAM));
        arguments.addAll(copy.folders());
        try {
            prepareFolder();
            try (PodProcess program = ensemble.java(copy.pod(), arguments)) {
                return receive(copy, program);
            }
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "the copy cannot be saved in %s (%s); run the command again with another folder"
                            .formatted(folder, e));
        }
    }

    private Copy find(String pod, String name) {
        List<Copy> copies = new MemberCopies(ensemble)
                .of(pod)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.NOT_RUNNING, "%s does not list its copies; its process must run".formatted(pod)));
        String wanted = name.replaceFirst("/+$", "");
        String known =
                copies.isEmpty() ? "none" : copies.stream().map(Copy::name).collect(Collectors.joining(", "));
        return copies.stream()
                .filter(copy -> copy.name().equals(wanted) || copy.folders().contains(wanted))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.BAD_INPUT, "%s has no copy called %s; it has %s".formatted(pod, name, known)));
    }

    /** Only the owner may read it: it shows all znodes, whatever their ACLs. */
    private void prepareFolder() throws IOException {
        if (!Directories.list(Files.createDirectories(folder)).isEmpty()) {
            throw new CommandFailure(ExitCode.BAD_INPUT, "%s is not empty; name a new folder".formatted(folder));
        }
        Files.createDirectory(
                folder.resolve("v1"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private Result receive(Copy copy, PodProcess program) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(program.output(), UTF_8));
        String other = "no message";
        for (String line = next(program, lines); line != null; line = next(program, lines)) {
            Optional<ExportLine> kind = ExportLine.of(line);
            if (kind.isEmpty()) {
                other = line;
                continue;
            }
            String text = kind.get().textOf(line);
            switch (kind.get()) {
                case FILE -> save(text.split(" ", 2));
                case COMPLETE, DAMAGED -> {
                    return new Result(copy, text, kind.get() == ExportLine.DAMAGED);
                }
                case FAILED ->
                    throw new CommandFailure(ExitCode.NOT_VERIFIED, "%s; %s holds no backup".formatted(text, folder));
            }
        }
        throw incomplete(program.memoryShortage().orElse(other));
    }

    private String next(PodProcess program, BufferedReader lines) {
        try {
            return lines.readLine();
        } catch (IOException e) {
            throw incomplete(program.memoryShortage().orElse(String.valueOf(e.getMessage())));
        }
    }

    private void save(String[] nameAndContent) throws IOException {
        if (nameAndContent.length < 2 || !nameAndContent[0].matches(FILE_NAME)) {
            throw incomplete("the name of a file cannot be read");
        }
        Path file = folder.resolve(nameAndContent[0]);
        Files.createDirectories(file.getParent());
        try {
            Files.write(file, Base64.getDecoder().decode(nameAndContent[1]));
        } catch (IllegalArgumentException e) {
            throw incomplete("a file was cut short");
        }
    }

    private CommandFailure incomplete(String why) {
        return new CommandFailure(
                ExitCode.MEMBER_FAILED,
                "the program that reads the copy did not finish (%s); delete %s and run the command again"
                        .formatted(why, folder));
    }
}
