package io.arkeeper.cli.operation.adopt.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.bundle.image.ClientArguments;
import io.arkeeper.cli.kube.objects.ContainerView;
import io.arkeeper.cli.testing.OneMember;
import io.arkeeper.core.json.Tree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line of the pod that reads an old server's volume, with folders of this machine for those of the pod. */
final class VolumePodIT {

    @TempDir
    private Path root;

    @Test
    void thePodsCommandInspectsAVolume() throws Exception {
        try (OneMember member = new OneMember(root.resolve("state"))) {
            member.start();
            member.copyDatabaseTo(root.resolve("old"));
        }
        Path flags = Files.writeString(root.resolve("client.args"), ClientArguments.of(OneMember.DISTRIBUTION.home()));
        Path report = root.resolve("termination-log");
        Tree container = Tree.of("container", Map.of("args", List.of("-Xmx64m")));
        List<String> command = VolumePod.command(
                        new ContainerView(container), "inspect", new VolumePod.Task(List.of(List.of("old")), List.of()))
                .stream()
                .map(word -> word.replace("/opt/java", System.getProperty("java.home"))
                        .replace("/opt/arkeeper/client.args", flags.toString())
                        .replace("/dev/termination-log", report.toString())
                        .replace("/volumes/", root + "/"))
                .toList();

        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        Tree found = Trees.parse("the report", Files.readString(report));
        VolumePod.requireComparing(found);
        assertThat(found.asMap())
                .containsEntry("usable", true)
                .containsEntry("differs", false)
                .containsEntry("snapshots", "data/version-2")
                .containsEntry("logs", "log/version-2");
    }
}
