package io.arkeeper.systemtest.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.core.io.Directories;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.systemtest.harness.ZnodeDump;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Copies of sound volumes, each with the znodes that it holds. */
final class KeptVolumes {

    /** These bind a volume to its server and its ensemble. */
    private static final List<String> IDENTITY = List.of("member.json", "conf", "data/myid", "myid");

    private final Path root;
    private final Map<Path, ZnodeDump> copies = new LinkedHashMap<>();
    private final Set<Path> withoutLog = new HashSet<>();

    KeptVolumes(Path root) {
        this.root = root;
    }

    /** No server may run on the volume. */
    Path add(String name, Path volume, ZnodeDump znodes) throws IOException {
        Path copy = Files.createDirectories(root.resolve("%d-%s".formatted(copies.size() + 1, name)));
        copy(volume, copy);
        copies.put(copy, znodes);
        return copy;
    }

    /** For a volume that has the same files as one whose log is lost. A member starts on it, but no check can call it complete. */
    void addWithoutLog(String name, Path volume, ZnodeDump znodes) throws IOException {
        withoutLog.add(add(name, volume, znodes));
    }

    /** For a volume whose znodes are known only later. */
    Path copyOf(Path volume) throws IOException {
        Path copy = Files.createTempDirectory(Files.createDirectories(root), "copy");
        copy(volume, copy);
        return copy;
    }

    private static void copy(Path from, Path to) {
        Tool.of("cp", "--archive", "--no-target-directory", from.toString(), to.toString())
                .ok();
    }

    /**
     * {@code member check} finds no damage, and a member of this build serves its znodes. That member is alone, because a leader
     * would replace what it has failed to load. No other ensemble may run.
     */
    void assertNoneIsRefused() throws IOException {
        assertThat(copies).isNotEmpty();
        List<String> failures = new ArrayList<>();
        failureOf("member check", this::check).ifPresent(failures::add);
        try (TestEnsemble alone = TestEnsemble.of(root.resolve("alone"), TestRelease.of(1))) {
            copies.forEach(
                    (copy, znodes) -> failureOf("a start on " + copy.getFileName(), () -> startOn(copy, znodes, alone))
                            .ifPresent(failures::add));
        }
        assertThat(failures).isEmpty();
    }

    /** One run names all refused volumes, because writing them takes long. */
    private static Optional<String> failureOf(String what, ThrowingCallable step) {
        return Optional.ofNullable(catchThrowable(step)).map(failure -> "%s: %s".formatted(what, failure));
    }

    private void check() throws IOException {
        List<String> names = copies.keySet().stream()
                .filter(copy -> !withoutLog.contains(copy))
                .map(copy -> copy.getFileName().toString())
                .toList();
        LocalShell shell = new LocalShell(root);
        if (!names.isEmpty()) {
            shell.run("arkeeper member check " + String.join(" ", names));
        }
        for (Path copy : withoutLog) {
            assertThat(shell.run(ExitCode.BAD_INPUT, "arkeeper member check " + copy.getFileName()))
                    .contains("no log was found, so later writes are unknown; a member starts with it")
                    .doesNotContain("DAMAGED");
        }
    }

    private static void startOn(Path copy, ZnodeDump znodes, TestEnsemble alone) throws IOException {
        String pod = alone.pod(0);
        Path volume = alone.pods().data(pod);
        alone.wipe(pod);
        copy(copy, volume);
        for (String file : IDENTITY) {
            Directories.delete(volume.resolve(file));
        }
        alone.pods().start(pod);
        try {
            alone.awaitStart(List.of(pod));
            assertThat(ZnodeDump.of(alone.clients()).differencesFrom(znodes)).isEmpty();
        } finally {
            alone.stop(pod);
        }
    }
}
