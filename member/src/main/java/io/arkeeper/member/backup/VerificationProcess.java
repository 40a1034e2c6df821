package io.arkeeper.member.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.SecondJvm;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.io.FittedHeap;
import io.arkeeper.member.config.BackupSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The scheduled {@code backup verify}. It has a JVM of its own, so that its copy of the tree cannot fill the member's heap. */
final class VerificationProcess {

    private final BackupSettings settings;
    private final AtomicReference<Optional<Process>> running = new AtomicReference<>(Optional.empty());

    VerificationProcess(BackupSettings settings) {
        this.settings = settings;
    }

    void run() throws IOException {
        ReplayMemory.requireRoom();
        List<String> command = new ArrayList<>(FittedHeap.java());
        command.addAll(List.of(
                "--enable-native-access=ALL-UNNAMED",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(ProgramLine.arguments(ReplayMemory.available()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        SecondJvm.dropOptions(builder.environment());
        Process process = builder.start();
        running.set(Optional.of(process));
        try (Writer request = process.outputWriter(UTF_8)) {
            request.write(new ProgramLine(
                            ProgramLine.Kind.REQUEST,
                            JSON.std.asString(Map.of("task", "verify", "settings", settings.variables())))
                    .line());
        } catch (IOException _) {
            // it has ended already, and its output says why
        }
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            ProgramLine outcome = lines.lines()
                    .flatMap(line -> ProgramLine.parse(line).or(() -> shortage(line)).stream())
                    .filter(line -> line.kind() != ProgramLine.Kind.SAY)
                    .findFirst()
                    .orElse(new ProgramLine(
                            ProgramLine.Kind.FAILED,
                            "its process was killed; check the memory of the pod and the node"));
            boolean cancelled = running.getAndSet(Optional.empty()).isEmpty();
            if (outcome.kind() != ProgramLine.Kind.RESULT && !cancelled) {
                throw new IOException(outcome.text());
            }
        }
    }

    private static Optional<ProgramLine> shortage(String line) {
        return SecondJvm.shortage(line)
                .map(text -> new ProgramLine(ProgramLine.Kind.FAILED, text + "; or set backup.verifyHours to 0"));
    }

    void cancel() {
        running.getAndSet(Optional.empty()).map(Process::toHandle).ifPresent(ProcessHandle::destroyForcibly);
    }
}
