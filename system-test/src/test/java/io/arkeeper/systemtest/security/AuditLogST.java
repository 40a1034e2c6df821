package io.arkeeper.systemtest.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit log on a member's standard output: which user changed which znode. */
final class AuditLogST {

    @TempDir
    private Path root;

    private List<Map<String, Object>> audited(String pod) throws IOException {
        List<Map<String, Object>> events = new ArrayList<>();
        for (String line : Files.readAllLines(root.resolve("logs").resolve(pod + ".log"))) {
            if (line.startsWith("{\"audit\":true,")) {
                events.add(JSON.std.mapFrom(line));
            }
        }
        return events;
    }

    private static List<String> summaries(List<Map<String, Object>> events) {
        return events.stream()
                .map(event -> event.get("operation") + " " + event.get("znode") + " " + event.get("result"))
                .toList();
    }

    @Test
    void changesAreLoggedWithTheirUser_alsoRefusedOnes() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1, "auditLog: true")) {
            String session;
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                client.create("/a", new byte[0], ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);
                client.getData("/a", false, null);
                assertThatThrownBy(() -> client.setData("/a", new byte[1], -1))
                        .isInstanceOf(KeeperException.NoAuthException.class);
                client.multi(List.of(
                        Op.create("/c", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                        Op.delete("/a", -1)));
                session = "0x" + Long.toHexString(client.getSessionId());
            }
            String pod = ensemble.pod(0);
            await().atMost(TestEnsemble.DEADLINE)
                    .untilAsserted(() -> assertThat(summaries(audited(pod)))
                            .contains(
                                    "create /a success",
                                    "setData /a failure",
                                    "create /c success",
                                    "delete /a success"));
            assertThat(audited(pod))
                    .filteredOn(event -> "/c".equals(event.get("znode")))
                    .singleElement()
                    .satisfies(event -> assertThat(event)
                            .containsEntry("session", session)
                            .containsEntry("ip", "127.0.0.1")
                            .containsEntry("znode_type", "persistent")
                            .containsKeys("time", "user"));
        }
    }

    @Test
    void aChangeThatIsRefusedBecauseOfAnApplicationIsLogged() throws Exception {
        try (TestEnsemble ensemble =
                        TestEnsemble.started(root, 1, "{auditLog: true, applications: {solr: {path: /solr}}}");
                ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
            assertThat(List.<ThrowingCallable>of(
                            () -> client.getData("/solr/read", false, null),
                            () -> client.create("/solr/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                            () -> client.setData("/solr/b", null, -1),
                            () -> client.setACL("/solr/c", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1),
                            () -> client.delete("/solr/d", -1),
                            () -> client.multi(List.of(Op.check("/", -1), Op.delete("/solr/e", -1)))))
                    .allSatisfy(call -> assertThatThrownBy(call).isInstanceOf(KeeperException.NoAuthException.class));

            String session = "0x" + Long.toHexString(client.getSessionId());
            await().atMost(TestEnsemble.DEADLINE)
                    .untilAsserted(() -> assertThat(summaries(audited(ensemble.pod(0)).stream()
                                    .filter(event -> session.equals(event.get("session")) && event.containsKey("user"))
                                    .toList()))
                            .containsExactly(
                                    "create /solr/a failure",
                                    "setData /solr/b failure",
                                    "setAcl /solr/c failure",
                                    "delete /solr/d failure",
                                    "multiOperation /solr/e failure"));
        }
    }

    @Test
    void withoutTheValueNothingIsAudited() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 1)) {
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                client.create("/a", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            assertThat(audited(ensemble.pod(0))).isEmpty();
        }
    }
}
