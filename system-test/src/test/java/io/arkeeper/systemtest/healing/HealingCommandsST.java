package io.arkeeper.systemtest.healing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.ensemble.health.EnsembleHealth;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.Layout;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.systemtest.harness.Children;
import io.arkeeper.systemtest.harness.LocalShell;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the command says about damage that members do not heal, and that its advice works. */
@Tag("long")
final class HealingCommandsST {

    private static final String UP = "arkeeper up -d --set heap=128M --timeout ";

    @TempDir
    private Path root;

    @Test
    void doctorNamesTheGroups_andItsAdviceShowsTheDifferenceAndEndsIt() throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            MemberReport former = stoppedWithValue(shell).leader();
            VolumeFaults.changeValue(files(former), "/value", "wrong", 10);
            shell.run(UP + "1 || true");

            compareAsDoctorAdvises(shell, former, "wrong", "right");
            awaitLeader(shell, leader -> !leader.equals(former.name()));
            shell.run("arkeeper member resync " + former.name());
            awaitAgreement(shell);
        }
    }

    @Test
    void aMinorityThatIsRightRefusesClients_andTheRepairKeepsItsData() throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            Stopped stopped = stoppedWithValue(shell);
            MemberReport right = stopped.members().getLast(); // among equal logs, it wins each election that it is in
            List<MemberReport> wrong = stopped.members().subList(0, 2);
            for (MemberReport member : wrong) {
                VolumeFaults.changeValue(files(member), "/value", "wrong", 10);
            }
            shell.run(UP + "1 || true");

            compareAsDoctorAdvises(shell, right, "right", "wrong");
            awaitLeader(shell, right.name()::equals);
            await().atMost(LocalShell.TIMEOUT)
                    .until(() -> shell.members().stream()
                            .anyMatch(member -> member.id() == right.id() && member.refusesClients()));
            assertThat(shell.run("arkeeper member resync %s 2>&1"
                            .formatted(wrong.getFirst().name())))
                    .contains("differ from those of a quorum");
            shell.run("arkeeper member resync " + wrong.getLast().name());
            awaitAgreement(shell);
            assertAllHaveTheRightValue(shell);
        }
    }

    @Test
    void aRightMinorityThatWinsNoElectionIsKeptByAnImport() throws Exception {
        try (LocalShell shell = new LocalShell(root)) {
            Stopped stopped = stoppedWithValue(shell);
            MemberReport right = stopped.members().getFirst();
            for (MemberReport member : stopped.members().subList(1, 3)) {
                VolumeFaults.changeValue(files(member), "/value", "wrong", 10);
            }
            // Equal faults in two volumes would pass for an independent majority, which a wrong leader's copy does not.
            shell.run(UP + "1 --set healing.enabled=false || true");
            compareAsDoctorAdvises(shell, right, "right", "wrong");

            shell.run("arkeeper export / --member %s --file right.gz; arkeeper import right.gz --yes"
                    .formatted(right.name()));
            assertThat(shell.run("arkeeper zk -- get /value")).contains("right");
            shell.run("arkeeper member resync " + right.name());

            awaitAgreement(shell);
            assertAllHaveTheRightValue(shell);
        }
    }

    private static void assertAllHaveTheRightValue(LocalShell shell) throws Exception {
        for (MemberReport member : shell.members()) {
            assertThat(shell.run("arkeeper zk --member %s -- get /value".formatted(member.name())))
                    .contains("right");
        }
    }

    private record Stopped(MemberReport leader, List<MemberReport> members) {}

    private static Stopped stoppedWithValue(LocalShell shell) throws Exception {
        shell.run(UP + "300; arkeeper zk -- create /value right");
        try (ZooKeeper client = shell.connect()) {
            Children.create(client, "/later", 20);
        }
        Stopped stopped = new Stopped(
                shell.leader().orElseThrow(),
                shell.members().stream()
                        .sorted(Comparator.comparingInt(MemberReport::id))
                        .toList());
        shell.run("arkeeper down");
        return stopped;
    }

    private static void compareAsDoctorAdvises(
            LocalShell shell, MemberReport alone, String itsValue, String quorumsValue) throws Exception {
        await().atMost(LocalShell.TIMEOUT)
                .untilAsserted(() -> assertThat(shell.run("arkeeper doctor || true"))
                        .containsOnlyOnce("[critical data-differ]")
                        .contains(
                                "(%s)".formatted(alone.name()),
                                "Any of them can be the wrong one",
                                " leads, so a resync",
                                "stop the clients that write, export the right member again")
                        .contains(alone.name() + ": refuses clients"));
        shell.run(Pattern.compile("`(arkeeper export [^`]+)`")
                .matcher(shell.run("arkeeper doctor"))
                .results()
                .map(command -> command.group(1))
                .collect(Collectors.joining("\n")));
        assertThat(shell.run(1, "zdiff *.jsonl.gz")).contains(base64("right"), base64("wrong"));
        assertThat(shell.run("arkeeper zk --member %s -- get /value".formatted(alone.name())))
                .contains(itsValue);
        assertThat(shell.run("arkeeper zk -- get /value")).contains(quorumsValue);
    }

    /** As the manual says: it ends each leader that is not the wanted one. */
    private static void awaitLeader(LocalShell shell, Predicate<String> isWanted) {
        await().atMost(LocalShell.TIMEOUT).until(() -> {
            List<MemberReport> members =
                    shell.members().stream().filter(MemberReport::participates).toList();
            Optional<MemberReport> leader =
                    EnsembleHealth.of(members, 3).leader().filter(_ -> members.size() == 3);
            leader.filter(found -> !isWanted.test(found.name())).ifPresent(LocalShell::kill);
            return leader.map(MemberReport::name).filter(isWanted).isPresent();
        });
    }

    private static void awaitAgreement(LocalShell shell) throws Exception {
        await().atMost(LocalShell.TIMEOUT)
                .untilAsserted(() -> assertThat(shell.run("arkeeper doctor")).doesNotContain("data-differ"));
        assertThat(shell.members()).hasSize(3).allMatch(MemberReport::ready);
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
