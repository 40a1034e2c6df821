package io.arkeeper.member.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.apache.zookeeper.ZooDefs.Ids.READ_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.testing.DigestLogin;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException.BadArgumentsException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The advisories of ZooKeeper 3.9.6, each against a member with a heap of 256 MiB. */
final class AdvisoriesIT {

    private static final String PASSWORD = "correct horse 1";

    @TempDir
    private Path root;

    private MountedSecret users;
    private MemberProcess member;
    private ZooKeeper client;

    @BeforeEach
    void first() throws IOException {
        TestNames.lead("127.0.77.1");
        users = new MountedSecret(root.resolve("users")).put(Map.of("app", PASSWORD, "admin", "battery staple 2"));
        start();
    }

    private void start() throws IOException {
        member = MemberProcess.start(
                        root, Map.of("ARKEEPER_AUTH_USERS", users.directory().toString()), Map.of(), "")
                .awaitReady();
        client = new ZooKeeper(member.clients(), 10_000, event -> {});
    }

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        member.close();
    }

    /** CVE-2026-100300. */
    @Test
    void aQuotaThatCannotBeAppliedIsRefused_andTheMemberStartsAgain() throws Exception {
        client.create("/zookeeper/quota/app", null, OPEN_ACL_UNSAFE, PERSISTENT);
        Map<String, String> quotas = Map.of(
                "/zookeeper/quota/zookeeper_limits", "",
                "/zookeeper/quota/zookeeper_stats", "",
                "/zookeeper/quota/app/zookeeper_limits", "count=many",
                "/zookeeper/quota/app/zookeeper_stats", "count");

        quotas.forEach((path, data) -> {
            Op create = Op.create(path, data.getBytes(UTF_8), OPEN_ACL_UNSAFE, PERSISTENT);
            assertThatThrownBy(() -> client.create(path, data.getBytes(UTF_8), OPEN_ACL_UNSAFE, PERSISTENT))
                    .isInstanceOf(BadArgumentsException.class);
            assertThatThrownBy(() -> client.multi(List.of(create))).isInstanceOf(BadArgumentsException.class);
        });
        stop();
        start();

        assertThat(client.getChildren("/zookeeper/quota", false)).containsExactly("app");
    }

    /** CVE-2026-100252. */
    @Test
    void aUserCannotLogInAsAnother() throws Exception {
        assertThat(loginOfAppAs("app")).isEqualTo(Code.OK);
        assertThat(loginOfAppAs("admin")).isEqualTo(Code.AUTHFAILED);
    }

    private Code loginOfAppAs(String identity) throws IOException {
        try (SessionSocket session = new SessionSocket(member.clients())) {
            byte[] answer =
                    DigestLogin.answerAs(identity, session.login(), "zookeeper", "zk-sasl-md5", "app", PASSWORD);
            return session.tryLogin(answer).code();
        }
    }

    /** CVE-2026-100302. */
    @Test
    void aMultiReadIsBoundedByTheHeap_andNotToAThousandOperations() throws Exception {
        client.create("/large", new byte[1_000_000], OPEN_ACL_UNSAFE, PERSISTENT);

        try (SessionSocket session = new SessionSocket(member.clients())) {
            for (int megabytes : List.of(900, 60, 9)) {
                session.send(
                        OpCode.multiRead,
                        new MultiOperationRecord(Collections.nCopies(megabytes, Op.getData("/large"))));
                assertThat(session.next().code()).isEqualTo(Code.BADARGUMENTS);
            }
        }
        assertThat(client.multi(List.of(Op.getData("/large")))).hasSize(1);
        assertThat(client.multi(Collections.nCopies(5000, Op.getData("/zookeeper"))))
                .hasSize(5000);
    }

    /** CVE-2026-100235. */
    @Test
    void aWriteRightBehindTheEndOfItsPermissionIsRefused() throws Exception {
        List<Code> writes = new ArrayList<>();
        try (SessionSocket session = new SessionSocket(member.clients())) {
            for (int i = 0; i < 50; i++) {
                client.create("/n" + i, null, OPEN_ACL_UNSAFE, PERSISTENT);
            }
            for (int i = 0; i < 50; i++) {
                session.send(OpCode.setACL, new SetACLRequest("/n" + i, READ_ACL_UNSAFE, -1));
                session.send(OpCode.setData, new SetDataRequest("/n" + i, new byte[1], -1));
            }
            for (int i = 0; i < 50; i++) {
                assertThat(session.next().code()).isEqualTo(Code.OK);
                writes.add(session.next().code());
            }
        }

        assertThat(writes).containsOnly(Code.NOAUTH);
    }
}
