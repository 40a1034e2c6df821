package io.arkeeper.systemtest.kube.upgrade;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static io.arkeeper.systemtest.kube.Namespace.SMALL_SET;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.harness.RunningProgram;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two changes of one release at the same time keep the values of both. These values restart no member. */
@Tag("cluster")
final class ConcurrentChangeIT {

    private static final String RELEASE = "twice";
    private static final String SERVICE = "service/" + RELEASE + "-zookeeper";

    private final Cluster cluster = Cluster.require();

    @Test
    void anUpgradeWhoseQuestionWasOpen_keepsWhatHelmChangedMeanwhile(@TempDir Path directory) throws IOException {
        try (Namespace namespace = cluster.namespace("asked")) {
            namespace.install(RELEASE, SMALL, "servers: 1");
            Path answers = Files.createFile(directory.resolve("answers"));
            // tail ends with the shell, which becomes the command
            List<String> line = new ArrayList<>(
                    List.of("bash", "-c", "exec \"$@\" < <(tail -f --pid=$$ \"$0\")", answers.toString()));
            line.addAll(new Arkeeper(namespace, RELEASE).line("upgrade", "--set", "service.labels.later=kept"));
            try (RunningProgram later = RunningProgram.of(line)) {
                later.awaitTold("Continue\\?");
                namespace.upgrade(RELEASE, SMALL, "servers: 1", "service: {labels: {earlier: kept}}");
                Files.writeString(answers, "y\n", APPEND);
                later.awaitTold("(?s)planning again.*Continue\\?|acknowledged");
                Files.writeString(answers, "y\n", APPEND);

                Program.Ended ended = later.awaitEnd();
                assertThat(ended.exitCode()).as(ended.output()).isZero();
            }
            assertThat(namespace.field(SERVICE, ".metadata.labels")).contains("\"earlier\"", "\"later\"");
        }
    }

    @Test
    void installationsAndUpgradesThatStartTogether_allSucceed() {
        try (Namespace namespace = cluster.namespace("together")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            String[] install = {"install", "--set", SMALL_SET + ",servers=1"};
            together(arkeeper, install, install);

            together(arkeeper, new String[] {"upgrade", "--yes", "--set", "service.labels.one=kept"}, new String[] {
                "upgrade", "--yes", "--set", "service.labels.two=kept"
            });

            assertThat(namespace.field(SERVICE, ".metadata.labels")).contains("\"one\"", "\"two\"");
        }
    }

    private static void together(Arkeeper arkeeper, String[] one, String[] other) {
        try (RunningProgram first = arkeeper.begin(one);
                RunningProgram second = arkeeper.begin(other)) {
            for (Program.Ended ended : List.of(first.awaitEnd(), second.awaitEnd())) {
                Arkeeper.print("exit code", one, ended);
                assertThat(ended.exitCode()).as(ended.output()).isZero();
            }
        }
    }
}
