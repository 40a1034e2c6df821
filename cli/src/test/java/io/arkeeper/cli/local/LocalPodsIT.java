package io.arkeeper.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.local.pod.PodState;
import io.arkeeper.cli.local.release.ReleaseReader;
import io.arkeeper.cli.local.release.RenderedRelease;
import io.arkeeper.cli.testing.FakeInstallation;
import io.arkeeper.core.MemberExit;
import io.arkeeper.core.io.AtomicFile;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes with fake members: deleted, killed, paused and cut off from DNS. */
final class LocalPodsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String FIRST = "myzk-zookeeper-0";

    @TempDir
    private Path temporary;

    private RenderedRelease release;
    private LocalPods ensemble;

    private LocalPods start(String... assignments) throws IOException {
        release = ReleaseReader.read(
                "myzk",
                "default",
                new ChartRenderer(FakeInstallation.chart(), Optional.empty())
                        .render("myzk", "default", ChartValues.NONE.with(List.of(assignments))));
        Subnet subnet = new StateHome(temporary).subnetFor(release);
        ensemble = new LocalPods(
                release, FakeInstallation.member(temporary), new InstanceDirectory(temporary.resolve("myzk")), subnet);
        ensemble.start();
        return ensemble;
    }

    private void startAndAwait(String... assignments) throws IOException {
        awaitReady(start(assignments));
    }

    private void await(String what, String pod, Predicate<PodStatus> expectation) {
        ensemble.await(what, TIMEOUT, all -> expectation.test(status(pod)));
    }

    private long pid(String pod) {
        return status(pod).process().orElseThrow().pid();
    }

    private void signal(String pod, String signal) throws Exception {
        Tool.of("kill", signal, Long.toString(pid(pod))).ok();
    }

    @AfterEach
    void stop() {
        if (ensemble != null) {
            ensemble.close();
        }
    }

    @Test
    void membersFindEachOtherByNameAndBecomeReady() throws IOException {
        startAndAwait();

        assertThat(ensemble.statuses())
                .extracting(PodStatus::reason)
                .containsExactly("follower of 3", "follower of 3", "leader of 3");
        assertThat(release.template().ports()).containsEntry("client", 12181);
        assertThat(ensemble.directory().log(FIRST)).content().contains(FIRST + " starts with [serve, heap=2G]");
    }

    @Test
    @Tag("long")
    void allPodsShareOneRecordOutsideTheirVolumes() throws IOException {
        startAndAwait();

        assertThat(ensemble.pods()).hasSize(3).allSatisfy(pod -> {
            String environment = Files.readString(Path.of("/proc/%d/environ".formatted(pid(pod))));
            assertThat(environment.split("\0"))
                    .contains("ENSEMBLE_RECORD_FILE=" + temporary.resolve("myzk/record.json"));
        });
    }

    @Test
    void aDeletedPodIsReplacedWithItsDataAndWithoutItsTemporaryFiles() throws IOException {
        startAndAwait();
        Path leftover = ensemble.directory().podVolume(FIRST, "tmp").resolve("leftover");
        Files.createFile(leftover);
        long before = pid(FIRST);

        ensemble.stop(FIRST);
        ensemble.start(FIRST);
        awaitReady(ensemble);

        assertThat(pid(FIRST)).isNotEqualTo(before);
        assertThat(status(FIRST).restarts()).isZero();
        assertThat(ensemble.data(FIRST).resolve("starts")).hasContent(FIRST + "\n" + FIRST + "\n");
        assertThat(leftover).doesNotExist();
    }

    @Test
    @Tag("long")
    void aSignalFromElsewhereIsADeletionToo() throws IOException {
        startAndAwait();
        ProcessId before = status(FIRST).process().orElseThrow();

        before.terminate();
        await("another process", FIRST, pod -> pod.isReady() && !pod.process().equals(Optional.of(before)));

        assertThat(status(FIRST).restarts()).isZero();
    }

    @Test
    void aKilledPodIsRestartedWithItsTemporaryFiles() throws IOException {
        startAndAwait();
        Path leftover = ensemble.directory().podVolume(FIRST, "tmp").resolve("leftover");
        Files.createFile(leftover);

        status(FIRST).process().orElseThrow().kill();
        await("restarted", FIRST, pod -> pod.restarts() > 0);
        awaitReady(ensemble);

        assertThat(status(FIRST).restarts()).isEqualTo(1);
        assertThat(status(FIRST).lastExit()).hasValue(137);
        assertThat(leftover).exists();
    }

    @Test
    @Tag("long")
    void aPausedPodIsNotReadyAndComesBack() throws Exception {
        startAndAwait();

        signal(FIRST, "-STOP");
        await("not ready", FIRST, pod -> !pod.isReady());
        signal(FIRST, "-CONT");
        awaitReady(ensemble);
    }

    @Test
    @Tag("long")
    void aSickPodIsTerminatedAndStartedAgain() throws IOException {
        startAndAwait();

        Files.createFile(ensemble.directory().podVolume(FIRST, "tmp").resolve("sick"));
        await("started again", FIRST, pod -> pod.restarts() == 1);

        awaitReady(ensemble);
    }

    @Test
    @Tag("long")
    void aStubbornPodIsKilledWhenItsGracePeriodIsOver() throws IOException {
        startAndAwait("behaviour=stubborn", "servers=1");

        ensemble.stop(FIRST);
        ensemble.start(FIRST);
        await("killed", FIRST, pod -> pod.lastExit().equals(OptionalInt.of(137)));
        awaitReady(ensemble);

        assertThat(status(FIRST).restarts()).isZero();
    }

    @Test
    @Tag("long")
    void theLastSentenceOfAPodThatCannotRunIsKept() throws IOException {
        start("behaviour=foreign-disk", "servers=1");
        await("back-off", FIRST, pod -> pod.state() == PodState.BACK_OFF);

        PodStatus status = status(FIRST);
        assertThat(status.permanentFailure()).contains(MemberExit.FOREIGN_DISK);
        assertThat(status.lastMessage()).contains("this volume belongs to another member");
        assertThat(status.reason()).isEqualTo("ended with exit code 3, restarts in 10 s");
    }

    @Test
    @Tag("long")
    void withoutNamesNoMemberIsFound() throws IOException {
        startAndAwait();

        Path hosts = ensemble.directory().hosts();
        String names = Files.readString(hosts);
        AtomicFile.writePrivate(hosts, "");
        ensemble.await("no pod is ready", TIMEOUT, all -> all.stream().noneMatch(PodStatus::isReady));
        AtomicFile.writePrivate(hosts, names);
        awaitReady(ensemble);
    }

    @Test
    @Tag("long")
    void aTimeoutNamesWhatWasWaitedFor() throws IOException {
        start("servers=1");

        assertThatThrownBy(() -> ensemble.await("a miracle", Duration.ofMillis(10), all -> false))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("not within 0 s: a miracle; the pods are:\n  " + FIRST + " ");
        assertThatThrownBy(() -> ensemble.stop("other"))
                .hasMessage("no pod is called other, there are [" + FIRST + "]");
    }

    private static void awaitReady(LocalPods pods) {
        pods.await(
                "every pod is ready",
                TIMEOUT,
                all -> all.size() == pods.pods().size() && all.stream().allMatch(PodStatus::isReady));
    }

    private PodStatus status(String pod) {
        return ensemble.statuses().stream()
                .filter(status -> status.pod().equals(pod))
                .findFirst()
                .orElseThrow();
    }
}
