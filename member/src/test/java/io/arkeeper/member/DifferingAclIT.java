package io.arkeeper.member;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.Cause;
import io.arkeeper.core.ServerRole;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.HealingReport;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.member.storage.DatabaseLocator;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.member.testing.VolumeFaults;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestNames;
import io.arkeeper.testing.TlsProbe;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.GetDataRequest;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One of three members has another ACL for a znode, under sound checksums and with the same digest. */
final class DifferingAclIT {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String CLOSED = "/closed";
    private static final String OTHER_POD = "127.0.77.9";
    private static final int LATER_WRITES = 5;

    @TempDir
    private Path root;

    private final Map<Integer, TestMember> members = new TreeMap<>();

    @AfterEach
    void stop() {
        members.values().forEach(TestMember::close);
    }

    /** Among equal logs, the highest id wins. */
    @ParameterizedTest
    @CsvSource({"0, FOLLOWER", "2, LEADER"})
    void itRefusesClientsExactlyWhileAQuorumAgreesOnAnotherTree(int ordinal, ServerRole role) throws Exception {
        writeAndStopAll();
        VolumeFaults.openAcl(
                DatabaseLocator.named(root.resolve("zk-" + ordinal), Optional.empty())
                        .orElseThrow(),
                CLOSED,
                LATER_WRITES);
        int third = 2 - ordinal;
        TestMember differing = start(ordinal);
        TestMember agreeing = start(1);
        await().atMost(DEADLINE).until(() -> healing(differing).groups().size() == 2);
        assertThat(List.of(report(differing), report(agreeing))).allMatch(MemberReport::ready);

        try (SessionSocket client = new SessionSocket(differing.clients(), OTHER_POD)) {
            start(third);
            await().atMost(DEADLINE).until(() -> differing.get("/readyz").statusCode() == 503);

            assertClosed(client::next);
            assertClosed(() -> client.moveTo(differing.clients(), OTHER_POD));
            try (SessionSocket moved = client.moveTo(agreeing.clients(), OTHER_POD)) {
                assertThat(read(moved)).isEqualTo(Code.NOAUTH);
            }
        }
        assertThat(report(differing).cause().map(Cause::label)).contains("data-differ");
        assertThat(differing.get("/readyz").body())
                .as("what fit-heap.sh looks for")
                .contains("refuses clients");
        assertThat(report(differing).role()).isEqualTo(role);
        assertOnlyTheSuperuserIsServed(differing);
        await().atMost(DEADLINE).until(() -> healing(differing).waiting().isPresent());
        assertThat(healing(differing).waiting().orElseThrow()).contains("ACLs");
        assertThat(healing(differing).repairs()).isEmpty();

        members.remove(third).close();
        differing.awaitReady(DEADLINE);
        agreeing.create("/acknowledged-by-both", "");
        try (SessionSocket client = new SessionSocket(differing.clients(), OTHER_POD)) {
            assertThat(read(client)).isEqualTo(Code.OK);
        }
    }

    private static void assertOnlyTheSuperuserIsServed(TestMember member) throws Exception {
        assertClosed(() -> new SessionSocket(member.clients(), OTHER_POD));
        try (SessionSocket inPod = new SessionSocket(member.clients(), "127.0.0.1")) {
            assertClosed(() -> read(inPod));
        }
        HttpRequest.Builder ofConsole = HttpRequest.newBuilder()
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"path\": \"/\", \"zxid\": \"0x1\"}"));
        assertThat(member.control(ofConsole, "/data/znode").body()).contains("does not serve clients");
        assertThat(member.control(HttpRequest.newBuilder().POST(BodyPublishers.noBody()), "/write")
                        .statusCode())
                .isEqualTo(200);
        String[] address = member.clients().split(":", -1);
        assertThat(TlsProbe.plaintext(address[0], Integer.parseInt(address[1]), "srvr"))
                .contains("Mode: ");
    }

    private static void assertClosed(ThrowingCallable use) {
        assertThatThrownBy(use).isInstanceOf(IOException.class).isNotInstanceOf(SocketTimeoutException.class);
    }

    private static Code read(SessionSocket client) throws IOException {
        return client.ask(OpCode.getData, new GetDataRequest(CLOSED, false)).code();
    }

    /** The leader stops last, so that all have the same epoch. */
    private void writeAndStopAll() throws Exception {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
        List<TestMember> all = List.of(start(0), start(1), start(2));
        all.forEach(member -> member.awaitReady(DEADLINE));
        try (ZooKeeper client = new ZooKeeper(all.getFirst().clients(), 30_000, _ -> {})) {
            client.create(CLOSED, null, Arrays.asList(new ACL(Perms.ALL, new Id("digest", "app:hash"))), PERSISTENT);
            for (int write = 0; write < LATER_WRITES; write++) {
                client.create("/later-" + write, null, Ids.OPEN_ACL_UNSAFE, PERSISTENT);
            }
        }
        await().atMost(DEADLINE)
                .until(() ->
                        all.stream().map(DifferingAclIT::lastApplied).distinct().count() == 1);
        for (int ordinal = 0; ordinal < all.size(); ordinal++) {
            if (report(all.get(ordinal)).role() == ServerRole.FOLLOWER) {
                members.remove(ordinal).close();
            }
        }
        stop();
        members.clear();
    }

    private static long lastApplied(TestMember member) {
        return member.member().server().orElseThrow().database().orElseThrow().applied();
    }

    private TestMember start(int ordinal) throws IOException {
        members.put(ordinal, TestMember.start(TestMember.settings(root, ordinal, 3)));
        return members.get(ordinal);
    }

    private static MemberReport report(TestMember member) throws Exception {
        return Tree.strict(JSON.std.mapFrom(member.get(MemberReport.PATH).body()))
                .as(MemberReport.class);
    }

    private static HealingReport healing(TestMember member) throws Exception {
        return report(member).healing().orElseThrow();
    }
}
