package io.arkeeper.cli.operation.backup;

import com.sun.management.OperatingSystemMXBean;
import io.arkeeper.cli.ensemble.Ensemble;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.ensemble.PodProcess;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.local.LocalProcess;
import io.arkeeper.cli.local.MemberDistribution;
import io.arkeeper.cli.operation.Listener;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.SecondJvm;
import io.arkeeper.core.backup.BackupList;
import io.arkeeper.core.backup.PathDifferences;
import io.arkeeper.core.backup.ProgramLine;
import io.arkeeper.core.json.FieldWriter;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.core.report.PresentData;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Runs tasks of the member's backup program on one backup. The listener hears what the program says and asks. */
public final class BackupTasks {
    private sealed interface Place {}

    private record InPod(BackupMembers members, MemberReport reader) implements Place {}

    private record OnThisMachine(MemberDistribution distribution) implements Place {}

    private final Place place;
    private final BackupSource source;
    private final Listener listener;

    private BackupTasks(Place place, BackupSource source, Listener listener) {
        this.place = place;
        this.source = source;
        this.listener = listener;
    }

    /** All tasks run in the pod of one voter, which is chosen now. */
    public static BackupTasks in(Ensemble ensemble, BackupSource source, Listener listener) {
        BackupMembers members = new BackupMembers(ensemble);
        return in(members, members.reader(), source, listener);
    }

    /** The same in this pod. */
    public static BackupTasks in(Ensemble ensemble, String pod, BackupSource source, Listener listener) {
        BackupMembers members = new BackupMembers(ensemble);
        MemberReport reader = members.reports().stream()
                .filter(member -> member.name().equals(pod))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(ExitCode.NO_QUORUM, pod + " does not answer; `status` says why"));
        return in(members, reader, source, listener);
    }

    static BackupTasks in(BackupMembers members, MemberReport reader, BackupSource source, Listener listener) {
        return new BackupTasks(new InPod(members, reader), source, listener);
    }

    /** For a folder, where no ensemble runs. */
    public static BackupTasks onThisMachine(MemberDistribution distribution, BackupSource source, Listener listener) {
        return new BackupTasks(new OnThisMachine(distribution), source, listener);
    }

    BackupSource source() {
        return source;
    }

    /** Empty on this machine. */
    Optional<BackupMembers> members() {
        return place instanceof InPod pod ? Optional.of(pod.members()) : Optional.empty();
    }

    /** Empty on this machine. */
    public Optional<Ensemble> ensemble() {
        return members().map(BackupMembers::client);
    }

    /** The member in whose pod the tasks run; empty on this machine. */
    public Optional<MemberReport> reader() {
        return place instanceof InPod pod ? Optional.of(pod.reader()) : Optional.empty();
    }

    /** What the ensemble holds now, after the leader had time to archive it. Empty on this machine. */
    public Optional<PresentData> present() throws InterruptedException {
        return place instanceof InPod pod ? Optional.of(new PresentReader(pod.members()).read()) : Optional.empty();
    }

    /** @param all whether missing files are looked for in the whole backup, and not only in about its newest week */
    public BackupList list(boolean all) throws IOException {
        return run("list", Map.of("all", all)).as(BackupList.class);
    }

    /** What an operator has to fix, according to the leader; nothing for another backup than its own. */
    public List<String> warnings() {
        return members()
                .filter(_ -> source.isOwnTarget())
                .flatMap(BackupMembers::leader)
                .flatMap(MemberReport::backup)
                .map(BackupReport::warnings)
                .orElse(List.of());
    }

    /** For the request of an export, an import or a restore: the limits of the tree, and the applications with their quotas. */
    public Map<String, Object> limits() throws IOException {
        MemberReport member = reader().orElseThrow();
        HttpGet.Answer applications = ensemble()
                .orElseThrow()
                .getControl(member.name(), Ensemble.controlPort(member), ApplicationsReport.PATH, Ensemble.SHORT);
        if (!applications.isSuccess() || member.load().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.NO_QUORUM,
                    "%s does not tell its limits and quotas, nothing was changed; run the command again"
                            .formatted(member.name()));
        }
        return Map.of("load", member.load().get().toMap(), "applications", JsonText.parse(applications.body()));
    }

    /** Returns the program's result. */
    public Tree run(String task, Map<String, Object> arguments) throws IOException {
        return run(task, arguments, differences -> differences.lines().forEach(listener::note));
    }

    public Tree run(String task, Map<String, Object> arguments, Consumer<PathDifferences> differences)
            throws IOException {
        return run(task, arguments, differences, source.folder().map(BackupFolder::new), "reads the backup");
    }

    /** For a task that needs no backup, but one file on this machine. */
    public Tree runWith(ProgramFiles file, String task, Map<String, Object> arguments) throws IOException {
        return run(
                task,
                arguments,
                differences -> differences.lines().forEach(listener::note),
                Optional.of(file),
                task + "s the znodes");
    }

    /** @param work what the program does, for a message */
    private Tree run(
            String task,
            Map<String, Object> arguments,
            Consumer<PathDifferences> differences,
            Optional<ProgramFiles> files,
            String work)
            throws IOException {
        FieldWriter request = new FieldWriter();
        long heapBytes;
        if (place instanceof InPod(BackupMembers members, MemberReport reader)) {
            Tree context = members.programContext(reader);
            request.putAll(context.asMap())
                    .put("pod", reader.name())
                    .put("now", Instant.now().toString());
            heapBytes = context.number("heapBytes").orElseThrow();
        } else {
            heapBytes = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                            .getTotalMemorySize()
                    / 2;
        }
        request.putAll(source.toMap()).putAll(arguments).put("task", task).put(PathDifferences.WANTED, true);
        AtomicBoolean writes = new AtomicBoolean();
        try (PodProcess program = start(ProgramLine.arguments(heapBytes));
                WritingProgram writing = new WritingProgram(program, listener)) {
            Runnable begin = () -> {
                if (program.hasEnded()) {
                    requireMemory(program, work);
                    throw new CommandFailure(
                            ExitCode.MEMBER_FAILED,
                            endedEarly(work, "before it was allowed to write") + ". Nothing was changed");
                }
                writing.begin();
                writes.set(true);
            };
            if (arguments.containsKey("fingerprint")) { // an import that was confirmed
                begin.run();
            }
            try {
                return new ProgramConnection(program, files, listener, differences, begin).carryOut(request.toMap());
            } catch (IOException e) {
                requireMemory(program, work);
                throw e;
            }
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.MEMBER_FAILED,
                    endedEarly(work, e.getMessage()) + (writes.get() ? ". " + WritingProgram.HALF_WRITTEN : ""));
        }
    }

    /** A program that was refused has changed nothing. One whose heap is full says so itself. */
    private void requireMemory(PodProcess program, String work) {
        Optional<String> shortage = program.memoryShortage();
        if (shortage.isPresent() && program.awaitEnd().equals(OptionalInt.of(SecondJvm.NO_MEMORY))) {
            throw new CommandFailure(
                    ExitCode.MEMBER_FAILED,
                    "the program that %s cannot start in %s: %s. Nothing was changed"
                            .formatted(work, reader().orElseThrow().name(), shortage.get()));
        }
    }

    private PodProcess start(List<String> arguments) throws IOException {
        return switch (place) {
            case InPod pod -> pod.members().client().java(pod.reader().name(), arguments);
            case OnThisMachine here -> LocalProcess.start(here.distribution(), arguments, Map.of());
        };
    }

    private String endedEarly(String work, String why) {
        return place instanceof InPod pod
                ? "the program that %s in %s ended early (%s); check the pod's memory and the connection, and run the command again"
                        .formatted(work, pod.reader().name(), why)
                : "the program that reads the backup ended early (%s); check this machine's memory, and run the command again"
                        .formatted(why);
    }
}
