package io.arkeeper.systemtest.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.text.ShellWord;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.BackupReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.systemtest.harness.ReleasedMember;
import io.arkeeper.testing.SessionSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code history} of a local ensemble, with the command as users type it. */
@Tag("long")
final class HistoryST {
    @TempDir
    private Path root;

    @TempDir
    private Path home;

    private LocalShell shell;

    @AfterEach
    void close() throws IOException {
        if (shell != null) {
            shell.close();
        }
    }

    private static ConditionFactory eventually() {
        return await().atMost(LocalShell.TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptions();
    }

    @Test
    void thePrintedCommandUndoesTheDeletionOfASubtree() throws Exception {
        shell = new LocalShell(root);
        Files.writeString(root.resolve("the key"), "k".repeat(32));
        shell.up("--backup-key 'the key' --set servers=1");
        eventually()
                .until(() -> shell.leader()
                        .flatMap(MemberReport::backup)
                        .flatMap(BackupReport::snapshotAt)
                        .isPresent());
        String path = "/it's $HOME \"`x`\" *";
        try (ZooKeeper client = shell.connect()) {
            client.create(path, "one\ntwo".getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            String first = Zxid.text(client.exists(path, false).getCzxid());
            client.create(path + "/child", "kept".getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.setData(path, "one\n2".getBytes(UTF_8), -1);
            String history = "arkeeper history " + ShellWord.of(path);
            assertThat(shell.run(history + " --diff --since " + first))
                    .contains("create   " + path + "/child", "\n one\n-two\n+2\n");
            client.delete(path + "/child", -1);
            client.delete(path, -1);

            String changes = shell.run(history);

            assertThat(changes).containsPattern("delete .* 127.0.0.1\n").doesNotContain("not known", "not recorded");
            shell.run(changes.lines().toList().getLast());
            assertThat(client.getData(path + "/child", false, null))
                    .asString(UTF_8)
                    .isEqualTo("kept");
            assertThat(shell.run(history + " --at " + first)).endsWith("\none\ntwo\n");
            assertThat(shell.run(ExitCode.BAD_INPUT, history + " --since 2020-01-01"))
                    .contains("does not have the moment");

            client.setData(path, null, -1);
            shell.run("arkeeper backup now; cp -r backup 'USB stick'");
            client.setData(path, new byte[1], -1);
            Tree copy = json(history + " --from 'USB stick' --key-file 'the key'");
            assertThat(copy.trees("gaps")).map(gap -> gap.requiredText("kind")).containsExactly("behind");
            assertThat(shell.run(history + " --at latest --from 'USB stick' --key-file 'the key'"))
                    .contains("The backup is behind.");
            shell.run("cd /; " + copy.trees("changes").getFirst().requiredText("undo"));
            assertThat(client.getData(path, false, null)).asString(UTF_8).isEqualTo("one\n2");
        }
    }

    @Test
    void theFirstCommandUndoesAScriptsDeletions_afterTheApplicationHasWrittenAgain() throws Exception {
        shell = new LocalShell(root);
        shell.up("");
        shell.run("arkeeper backup now");
        try (ZooKeeper app = shell.connect()) {
            for (String path : List.of("/app", "/app/t", "/app/t/a", "/app/t/a/x", "/app/t/b")) {
                app.create(path, path.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            app.create("/app/t/live", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            for (String path : ZKUtil.listSubTreeBFS(app, "/app/t").reversed()) {
                try (ZooKeeper script = shell.connect()) {
                    script.delete(path, -1);
                }
                app.setData("/app", path.getBytes(UTF_8), -1);
            }
            app.create("/app/t", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            app.setData("/app/t", new byte[2], -1);

            String text = shell.run("arkeeper history /app");

            assertThat(text)
                    .containsOnlyOnce(" delete ")
                    .contains(
                            "127.0.0.1 (5 sessions) deleted /app/t and 4 znodes below it",
                            "It brings back 3 znodes: /app/t/a, /app/t/a/x, /app/t/b\n",
                            "of 1 znode: /app/t\n",
                            "It leaves out 1 ephemeral node, which only clients can create again: /app/t/live\n");
            String command = text.lines().toList().getLast();
            assertThat(shell.run("arkeeper history myzk /app/t/b"))
                    .containsSubsequence(command, "To bring back only /app/t/b", "--path /app/t/b");
            shell.run(command);
            app.sync("/app");
            assertThat(ZKUtil.listSubTreeBFS(app, "/app/t"))
                    .map(path -> new String(app.getData(path, false, null), UTF_8))
                    .containsExactlyInAnyOrder("/app/t", "/app/t/a", "/app/t/a/x", "/app/t/b");
            assertThat(app.getData("/app", false, null))
                    .as("the last write beside it")
                    .asString(UTF_8)
                    .isEqualTo("/app/t");
        }
    }

    private Tree json(String command) throws IOException {
        return Tree.of("the output", JSON.std.mapFrom(shell.run(command + " -o json 2>/dev/null")));
    }

    @Test
    @Tag("internet") // fetches the libraries of the released member
    void clientsAreFollowedThroughMovesAndElections_besideReleasedMembers() throws Exception {
        ReleasedMember version = ReleasedMember.last(home);
        shell = new LocalShell(root, home);
        shell.up("");
        shell.run("arkeeper backup now");
        create(new SessionSocket(server(leader()), "127.0.0.10"), "/released").close();

        MemberReport released = leader();
        version.upgrade();
        shell.members().stream().filter(member -> member.id() != released.id()).forEach(this::restart);
        version.rollBack();
        restart(released);
        version.upgrade();
        assertThat(leader().id()).isNotEqualTo(released.id());
        try (SessionSocket first = create(new SessionSocket(server(released), "127.0.0.11"), "/atReleasedFollower");
                SessionSocket second = create(first.moveTo(server(leader()), "127.0.0.12"), "/atLeader");
                SessionSocket third = create(second.moveTo(server(released), "127.0.0.13"), "/back")) {
            restart(released);
            try (SessionSocket held = create(third.moveTo(server(released), "127.0.0.14"), "/beforeElection")) {
                restart(leader());
                create(held.moveTo(server(released), "127.0.0.14"), "/afterElection")
                        .close();
            }
        }

        shell.run("arkeeper down");
        version.rollBack();
        shell.up("");
        create(new SessionSocket(server(leader()), "127.0.0.15"), "/rolledBack").close();
        assertThat(shell.run("arkeeper backup now; arkeeper backup verify --all"))
                .contains("is verified");
        version.upgrade();
        restart(leader()); // an idle new leader is not ahead of the backup

        Tree history = json("arkeeper history /");
        assertThat(history.isTrue("complete")).isTrue();
        assertThat(history.trees("changes").reversed())
                .map(change -> change.requiredText("path") + " "
                        + change.tree("client").text("address").orElse("-"))
                .containsExactly(
                        "/released 127.0.0.10",
                        "/atReleasedFollower 127.0.0.11",
                        "/atLeader 127.0.0.12",
                        "/back 127.0.0.13",
                        "/beforeElection 127.0.0.14",
                        "/afterElection 127.0.0.14",
                        "/rolledBack 127.0.0.15");
    }

    private MemberReport leader() {
        return eventually().until(shell::leader, Optional::isPresent).orElseThrow();
    }

    private String server(MemberReport member) {
        return shell.instance().pods().get(member.id() - 1).address() + ":2181";
    }

    private void restart(MemberReport member) {
        Optional<Long> pid = shell.members().stream()
                .filter(now -> now.id() == member.id())
                .findFirst()
                .orElseThrow()
                .pid();
        pid.flatMap(ProcessHandle::of).ifPresent(ProcessHandle::destroy);
        eventually()
                .until(() -> shell.members().stream()
                                .filter(now -> now.ready() && !now.pid().equals(pid))
                                .count()
                        == 3);
    }

    private static SessionSocket create(SessionSocket session, String path) throws IOException {
        session.create(1, path);
        assertThat(session.read()).isEqualTo("1 OK");
        return session;
    }
}
