package io.arkeeper.systemtest.healing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.core.Cause;
import io.arkeeper.core.database.Zxid;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.storage.DatabaseFiles;
import io.arkeeper.member.storage.DatabaseLocator;
import io.arkeeper.systemtest.harness.LocalShell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transactions that ZooKeeper cannot apply, with the command as users type it. */
@Tag("long")
final class UnappliedTransactionST {

    @TempDir
    private Path root;

    private LocalShell shell;

    @BeforeEach
    void open() {
        shell = new LocalShell(root);
    }

    @AfterEach
    void close() throws IOException {
        shell.close();
    }

    @Test
    void whenAllMembersHaveIt_recoverSkipsItAndKeepsTheRest() throws Exception {
        shell.up("");
        shell.run("arkeeper zk -- create /before 1; arkeeper backup now");
        List<DatabaseFiles> volumes = new ArrayList<>();
        for (MemberReport member : shell.members()) {
            volumes.add(DatabaseLocator.named(Path.of(member.disk().path()), Optional.empty())
                    .orElseThrow());
        }
        shell.run("arkeeper down");
        long last = 0;
        for (DatabaseFiles files : volumes) {
            last = Math.max(last, files.read().restorable());
        }
        long failing = last + 1;
        for (DatabaseFiles files : volumes) {
            append(files, failing, "no slash", "/after");
        }
        String zxid = Zxid.text(failing);

        shell.run("arkeeper up -d --timeout 1 --set heap=128M,backup.target=file://$PWD/backup || true");
        await().atMost(LocalShell.TIMEOUT)
                .untilAsserted(() -> assertThat(shell.members())
                        .extracting(MemberReport::cause)
                        .containsExactlyElementsOf(Collections.nCopies(3, Optional.of(Cause.TRANSACTION_FAILED))));
        assertThat(shell.run(4, "arkeeper status"))
                .contains("'arkeeper recover --skip-transaction %s'".formatted(zxid));
        assertThat(shell.run(2, "arkeeper recover --skip-transaction 0x1")).contains("give --skip-transaction " + zxid);

        assertThat(shell.run("arkeeper recover --skip-transaction " + zxid)).contains("LOST: transaction " + zxid);

        assertThat(shell.run("arkeeper zk -- ls /")).contains("[after, before, zookeeper]");
        shell.run("arkeeper zk -- create /later 1; arkeeper backup now; arkeeper backup verify; arkeeper down");
        shell.up("");
        assertThat(shell.run("arkeeper status; arkeeper zk -- ls /"))
                .doesNotContain("differ")
                .contains("[after, before, later, zookeeper]");
    }

    private static void append(DatabaseFiles files, long first, String... created) throws IOException {
        try (FileTxnLog log = new FileTxnLog(files.logs().toFile())) {
            long zxid = first;
            for (String path : created) {
                TxnHeader header = new TxnHeader(1, 1, zxid++, System.currentTimeMillis(), OpCode.create);
                log.append(new Request(header, new CreateTxn(path, null, OPEN_ACL_UNSAFE, false, -1), null));
            }
            log.commit();
        }
    }

    /** ZooKeeper counts the znodes of a quota by recursion, while it applies the transaction. */
    @Test
    void aQuotaOnADeepTreeIsApplied() throws Exception {
        shell.run("arkeeper up -d --timeout 300 --set servers=1,heap=2G");
        try (ZooKeeper client = shell.connect()) {
            String path = "";
            for (int batch = 0; batch < 1000; batch++) {
                List<Op> creations = new ArrayList<>();
                for (int i = 0; i < 16; i++) {
                    path += "/a";
                    creations.add(Op.create(path, null, OPEN_ACL_UNSAFE, PERSISTENT));
                }
                client.multi(creations);
            }

            client.create("/zookeeper/quota/a", null, OPEN_ACL_UNSAFE, PERSISTENT);
            client.create("/zookeeper/quota/a/zookeeper_stats", new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);

            assertThat(client.getData("/zookeeper/quota/a/zookeeper_stats", false, null))
                    .asString(UTF_8)
                    .startsWith("count=16000,");
        }
    }
}
