package io.arkeeper.systemtest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.testing.VolumeFaults;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the command says about damage that members do not heal, and that its advice works. */
final class HealingCommandsST {

    private static final String UP = "arkeeper up -d --set heap=128M --timeout ";

    @TempDir
    private Path root;

    @Test
    void doctorNamesTheGroups_andItsAdviceShowsTheDifferenceAndEndsIt() throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            shell.run(UP + "300; arkeeper zk -- create /value right");
            try (ZooKeeper client = shell.connect()) {
                Children.create(client, "/later", 20);
            }
            MemberReport former = shell.leader().orElseThrow();
            shell.run("arkeeper down");
            VolumeFaults.changeValue(files(former), "/value", "wrong", 10);
            shell.run(UP + 300);

            await().atMost(LocalShell.TIMEOUT)
                    .untilAsserted(() -> assertThat(shell.run("arkeeper doctor"))
                            .containsOnlyOnce("[critical data-differ]")
                            .contains("(%s)".formatted(former.name()), "Any of them can be the wrong one"));
            String advice = shell.run("arkeeper doctor");
            shell.run(Pattern.compile("`(arkeeper export [^`]+)`")
                    .matcher(advice)
                    .results()
                    .map(command -> command.group(1))
                    .collect(Collectors.joining("\n")));
            assertThat(shell.run(1, "zdiff *.jsonl.gz")).contains(base64("right"), base64("wrong"));

            if (shell.leader().orElseThrow().name().equals(former.name())) {
                LocalShell.kill(shell.leader().orElseThrow());
                await().atMost(LocalShell.TIMEOUT)
                        .until(() -> shell.members().stream()
                                                .filter(MemberReport::ready)
                                                .count()
                                        == 3
                                && shell.leader()
                                        .filter(leader -> !leader.name().equals(former.name()))
                                        .isPresent());
            }
            shell.run("arkeeper member resync " + former.name());
            await().atMost(LocalShell.TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(shell.run("arkeeper doctor")).doesNotContain("data-differ"));
        }
    }

    @Test
    void withoutASoundMajorityDoctorSaysWhatEachVolumeHolds() throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            shell.run(UP + 300);
            try (ZooKeeper client = shell.connect()) {
                Children.create(client, "/app", 20);
            }
            List<MemberReport> members = shell.members();
            shell.run("arkeeper down");
            VolumeFaults.flipLength(files(members.get(0)).listLogs().getLast().file(), 10);
            VolumeFaults.flipLength(files(members.get(1)).listLogs().getLast().file(), 12);
            shell.run(UP + "1 || true");

            await().atMost(LocalShell.TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(shell.run(4, "arkeeper doctor"))
                                    .containsPattern(
                                            "-0 is damaged, and good up to transaction 0x.00000009; \\S+-1 is damaged, and good up to"
                                                    + " transaction 0x.0000000b; \\S+-2 holds all up to transaction 0x.000000\\w\\w[.]"));
            assertThat(shell.run("arkeeper member copies")).doesNotContain("set-aside");
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static DatabaseFiles files(MemberReport member) {
        return Layout.MEMBER.below(Path.of(member.disk().path())).files();
    }
}
