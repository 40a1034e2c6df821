package io.arkeeper.systemtest.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.LocalShell;
import io.arkeeper.testing.ManualPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.BadArgumentsException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/repair.md that reset a sequence counter, and a lock at its end, against a local ensemble. */
@Tag("long")
final class SequenceCountersPageST {

    private static final List<String> BLOCKS =
            ManualPage.of("repair.md").section("## Reset a sequence counter").blocks("sh");
    private static final String PARENT = "/app/locks";
    private static final byte[] LOGIN = "app:correct horse 1".getBytes(UTF_8);
    private static final byte[] DATA = {0, -1, '\n'};

    @TempDir
    private Path root;

    @Test
    void aParentCountsFromZeroAgain_withItsDataAclAndQuota() throws Exception {
        try (LocalShell shell = new LocalShell(root);
                ZooKeeper app = start(shell)) {
            app.create(PARENT, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            shell.run("arkeeper zk -- setquota -n 5 " + PARENT);
            List<Object> before = nearItsEnd(shell, app, PARENT);

            shell.run(local(String.join("", BLOCKS)));

            assertThat(content(app, PARENT)).isEqualTo(before);
            assertThat(lock(app, PARENT)).endsWith("-0000000000");
            assertThat(shell.run("arkeeper zk -- listquota " + PARENT)).contains("count=5,", "count=2,bytes=3");
        }
    }

    @Test
    @Tag("long")
    void anApplicationsOwnPath_keepsItsPermanentChildren() throws Exception {
        try (LocalShell shell = new LocalShell(root);
                ZooKeeper app = start(shell)) {
            app.create("/app/config", DATA, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            List<Object> before = nearItsEnd(shell, app, "/app");
            List<String> last =
                    local(BLOCKS.getLast()).replace(PARENT, "/app").lines().toList();

            shell.run(local(BLOCKS.getFirst()).replace(PARENT, "/app"));
            assertThat(shell.run(2, last.getFirst())).contains("not empty");
            shell.run(last.getFirst().replace("delete", "deleteall"));
            awaitPath(app);
            shell.run(last.getLast());

            assertThat(content(app, "/app")).isEqualTo(before);
            assertThat(app.getData("/app/config", false, null)).isEqualTo(DATA);
            assertThat(lock(app, "/app")).endsWith("-0000000001");
        }
    }

    @Test
    @Tag("long")
    void atTheEnd_curatorsMutexHasOneHolder_andGoesOnWithoutContention() throws Exception {
        try (LocalShell shell = new LocalShell(root);
                ZooKeeper app = start(shell);
                CuratorFramework client = CuratorFrameworkFactory.builder()
                        .connectString(shell.instance().connectString())
                        .authorization("digest", LOGIN)
                        .retryPolicy(new RetryNTimes(3, 100))
                        .build()) {
            client.start();
            app.create(PARENT, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            nearItsEnd(shell, app, PARENT);
            while (!lock(app, PARENT).endsWith("-2147483647")) {
                app.delete(PARENT + "/" + app.getChildren(PARENT, false).getFirst(), -1);
            }
            app.delete(PARENT + "/lock-2147483647", -1);

            for (int round = 0; round < 20; round++) {
                InterProcessMutex holder = new InterProcessMutex(client, PARENT);
                assertThat(holder.acquire(LocalShell.TIMEOUT.toSeconds(), SECONDS))
                        .isTrue();
                assertThatThrownBy(() -> new InterProcessMutex(client, PARENT).acquire(0, SECONDS))
                        .isInstanceOf(BadArgumentsException.class);
                holder.release();
            }

            await().atMost(LocalShell.TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(shell.run("arkeeper doctor || true")).contains("[critical sequence-counter]"));
        }
    }

    private static String local(String commands) {
        return commands.replace(" -n zk", "");
    }

    private ZooKeeper start(LocalShell shell) throws Exception {
        Files.writeString(root.resolve("users"), "app=correct horse 1");
        shell.up("--set servers=1,applications.app.path=/app --users users");
        ZooKeeper app = shell.connect();
        app.addAuthInfo("digest", LOGIN);
        awaitPath(app);
        return app;
    }

    private static void awaitPath(ZooKeeper app) {
        await().atMost(LocalShell.TIMEOUT).ignoreExceptions().until(() -> app.exists("/app", false) != null);
    }

    /** An import advances the counter. Returns the parent's content. */
    private static List<Object> nearItsEnd(LocalShell shell, ZooKeeper app, String parent) throws Exception {
        app.setData(parent, DATA, -1);
        app.setACL(parent, Ids.CREATOR_ALL_ACL, -1);
        String advance = local(BLOCKS.getFirst())
                .replace(PARENT, parent)
                .replace("\"sequence\":0", "\"sequence\":2147483640")
                .replace("--dry-run", "--yes");
        assertThat(shell.run(advance + "rm parent.jsonl.gz reset.jsonl"))
                .contains("the sequence counter of %s will be past three quarters".formatted(parent))
                .doesNotContain("password in", "lack");
        String held = lock(app, parent);
        assertThat(held).endsWith("-2147483640");
        app.delete(held, -1);
        return content(app, parent);
    }

    private static String lock(ZooKeeper app, String parent) throws Exception {
        return app.create(parent + "/lock-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    private static List<Object> content(ZooKeeper app, String path) throws Exception {
        Stat stat = new Stat();
        return List.of(Arrays.toString(app.getData(path, false, stat)), app.getACL(path, null), stat.getVersion());
    }
}
