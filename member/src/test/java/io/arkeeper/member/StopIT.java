package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.membership.GracePeriod;
import io.arkeeper.member.testing.Electing;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.LogLines;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that is told to stop, also while no leader can be elected: real members in this process. */
final class StopIT {

    private static final GracePeriod GRACE = new GracePeriod(Duration.ofSeconds(30));

    @TempDir
    private Path root;

    private static Duration timeToStop(TestMember member) {
        long before = System.nanoTime();
        member.close();
        return Duration.ofNanos(System.nanoTime() - before);
    }

    @Test
    void aMemberThatComesBackStopsAtOnceAndStaysInTheConfiguration() throws IOException {
        TestMember member = Electing.lastOfThree(root, GRACE);
        try (LogLines log = LogLines.of("io.arkeeper.member.running")) {
            assertThat(timeToStop(member)).isLessThan(Duration.ofSeconds(10));

            assertThat(log.lines())
                    .contains("is told to stop: the StatefulSet could not be read (a test), the ConfigMap wants 3, so"
                            + " zk-2"
                            + " comes back")
                    .noneMatch(line -> line.contains("did not stop"));
        }
    }

    @Test
    void aStopEndsEveryLoopBesideTheServer_andMayBeRepeated() throws IOException {
        TestNames.lead("127.0.77.1");
        Set<Thread> ofOtherTests = Thread.getAllStackTraces().keySet();
        Callable<List<String>> loops = () -> Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !ofOtherTests.contains(thread))
                .map(Thread::getName)
                .filter(name -> name.matches("(server|disk)-watch|election-outlook|backup-log"))
                .toList();
        Path folder = Files.createDirectories(root.resolve("backup"));
        try (TestMember member = TestMember.start(TestMember.withBackup(TestMember.settings(root, 0, 1), folder))) {
            member.awaitReady(GRACE.whole());
            await().until(loops, names -> names.size() == 4);

            member.close();

            await().until(loops, List::isEmpty);
        }
    }

    @Test
    void aMemberThatWasNotRemovedInTimeStopsWithinTheGracePeriodAndSaysSo() throws IOException {
        TestMember member = Electing.lastOfThree(root, GRACE);
        Files.writeString(root.resolve("config/ensemble.properties"), "servers=1\n");
        try (LogLines log = LogLines.of("io.arkeeper.member.running")) {
            assertThat(timeToStop(member)).isBetween(GRACE.toLeave(), GRACE.whole());

            assertThat(log.lines())
                    .containsSubsequence(
                            "is told to stop: the StatefulSet could not be read (a test), the ConfigMap wants 1, so"
                                    + " zk-2 is removed",
                            "was not removed within 13s; stops, and stays in the configuration");
        }
    }
}
