package io.arkeeper.systemtest.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.local.PodStatus;
import io.arkeeper.systemtest.harness.LocalShell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client fills the heap of a local member whose limits are off. */
@Tag("long")
final class FullHeapST {

    private static final String UP = "arkeeper up -d --timeout 120 --set servers=1,limits.treePercent=0,heap=";
    private static final String NAMED = "myzk-zookeeper-0 ran out of heap";
    private static final int JVM_EXIT = 3;
    private static final int MEMBER_FAILED = 8;

    @Test
    void statusAndDoctorNameIt_andTheirAdviceBringsTheDataBack(@TempDir Path directory) throws Exception {
        try (LocalShell shell = new LocalShell(directory)) {
            shell.run(UP + "128m");
            int created = fill(
                    shell,
                    (client, _) -> client.create(
                            "/n", new byte[200_000], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL));

            for (String command : new String[] {"status", "doctor"}) {
                assertThat(said(shell, command))
                        .contains(NAMED, "--set heap=SIZE")
                        .doesNotContain("foreign", "another member's", "No problem");
            }

            assertThat(shell.run(MEMBER_FAILED, "arkeeper down; " + UP + "64m"))
                    .as("while it loads its database")
                    .contains("ended, out of heap (exit code 3)")
                    .doesNotContain("foreign");

            shell.run(UP + "512m");
            assertThat(said(shell, "doctor")).doesNotContain("ran out of");
            try (ZooKeeper client = shell.connect()) {
                assertThat(client.getAllChildrenNumber("/")).isGreaterThanOrEqualTo(created);
            }
        }
    }

    /** Watches end with the process, so the member fits into its heap again after a restart. */
    @Test
    void itIsNamedWhileTheMemberServesAgain(@TempDir Path directory) throws Exception {
        try (LocalShell shell = new LocalShell(directory)) {
            shell.run(UP + "128m");
            fill(shell, (client, number) -> client.exists("/" + number + "w".repeat(200_000), true));
            await().atMost(LocalShell.TIMEOUT).until(() -> pod(shell).isReady());

            assertThat(said(shell, "status")).contains("restarted after exit code 3 (out of heap)", NAMED);
            assertThat(said(shell, "doctor")).contains(NAMED);
        }
    }

    private static String said(LocalShell shell, String command) throws IOException {
        return shell.run("arkeeper %s || true".formatted(command)).replaceAll("\\s+", " ");
    }

    private static PodStatus pod(LocalShell shell) {
        return shell.instance().pods().getFirst();
    }

    private interface Request {
        void send(ZooKeeper client, int number) throws KeeperException, InterruptedException;
    }

    /** Returns how many requests were answered. */
    private static int fill(LocalShell shell, Request request) throws Exception {
        int answered = 0;
        try (ZooKeeper client = shell.connect()) {
            while (true) {
                request.send(client, answered);
                answered++;
            }
        } catch (KeeperException.ConnectionLossException e) {
            await().atMost(LocalShell.TIMEOUT).until(() -> pod(shell).lastExit().equals(OptionalInt.of(JVM_EXIT)));
        }
        return answered;
    }
}
