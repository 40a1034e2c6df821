package io.arkeeper.member.browse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.data.DataRequest;
import io.arkeeper.core.data.DeletionPreview;
import io.arkeeper.core.json.Tree;
import io.arkeeper.member.server.EmbeddedServer;
import io.arkeeper.member.server.StoredTree;
import io.arkeeper.member.server.login.Superuser;
import io.arkeeper.member.server.login.SuperuserScheme;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.GoldenJson;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests of browsers to the control port, and deletions that meet a client's change. */
final class DataPortIT {

    private static final String ADDRESS = "127.0.77.1";
    private static final String HOST = "Host: " + ADDRESS + ":8081\r\n";
    private static final String JSON_TYPE = "Content-Type: application/json\r\n";
    private static final int REQUEST_BYTES = 17 + 100 * (17 + "/x/n000".length()); // a hundred deletes

    private static TestMember member;

    private final List<String> log = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        TestNames.lead(ADDRESS);
        member = TestMember.start(TestMember.settings(root, 0, 1));
        member.awaitReady(Duration.ofSeconds(60));
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static int status(String request, String headers, String body) throws IOException {
        return Integer.parseInt(response(request, headers, body).substring(9, 12));
    }

    private static String response(String request, String headers, String body) throws IOException {
        try (Socket socket = new Socket(ADDRESS, 8081)) {
            socket.getOutputStream()
                    .write("%s HTTP/1.1\r\n%sContent-Length: %d\r\nConnection: close\r\n\r\n%s"
                            .formatted(request, headers, body.length(), body)
                            .getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static StoredTree tree() {
        return member.member().server().flatMap(EmbeddedServer::tree).orElseThrow();
    }

    private static boolean exists(String path) {
        return tree().znode(path.getBytes(UTF_8)).isPresent();
    }

    @Test
    void webPagesNeitherReadNorChange() throws Exception {
        String create = "{\"path\":\"/page\",\"user\":\"jane\",\"data\":[]}";
        for (String page : List.of(
                HOST + "Origin: http://page.example\r\n",
                HOST + "Origin: null\r\n",
                HOST + "Sec-Fetch-Site: cross-site\r\n",
                "Host: page.example:8081\r\n",
                "Host: 127.0.0.1.page.example\r\n")) {
            assertThat(status("POST /data/create", page + JSON_TYPE, create))
                    .as(page)
                    .isEqualTo(403);
            assertThat(status("POST /superuser", page, "0x1 jane")).as(page).isEqualTo(403);
            assertThat(status("GET /threads", page, "")).as(page).isEqualTo(403);
        }
        assertThat(status("POST /data/create", HOST + "Content-Type: text/plain\r\n", create))
                .isEqualTo(415);
        assertThat(exists("/page")).isFalse();
        assertThat(status("POST /data/create", HOST + JSON_TYPE, create)).isEqualTo(200);
        assertThat(exists("/page")).isTrue();
    }

    @Test
    void curlAndATypedAddressStillWork() throws Exception {
        String form = "Content-Type: application/x-www-form-urlencoded\r\n";

        assertThat(status("POST /write", "Host: localhost:8081\r\n" + form, "")).isEqualTo(200);
        assertThat(status("GET /api/v1/member", "Host: [::1]:9\r\nSec-Fetch-Site: none\r\n", ""))
                .isEqualTo(200);
    }

    @Test
    void malformedRequestsAreBadInput() throws Exception {
        for (String body : List.of(
                "",
                "[]",
                "{\"path\":7}",
                "{\"path\":\"/m\",\"user\":\"jane\"}",
                "{\"path\":\"/m\",\"user\":\"jane\",\"data\":[\"?\"]}",
                "{\"path\":\"/m\",\"user\":\"a\\nb\",\"data\":[]}")) {
            assertThat(status("POST /data/create", HOST + JSON_TYPE, body))
                    .as(body)
                    .isEqualTo(400);
        }
        assertThat(status("POST /data/sizes", HOST + JSON_TYPE, "{\"path\":\"/zookeeper\",\"after\":\"/zookeeper2\"}"))
                .isEqualTo(400);
        assertThat(exists("/m")).isFalse();
    }

    @Test
    void theAnswersKeepTheirJson() throws Exception {
        String change = "{'path':'/json','user':'jane','data':[],'version':0,'fingerprint':'%s'}";
        Map<String, Object> full = new LinkedHashMap<>();
        Map<String, Object> sparse = new LinkedHashMap<>();

        full.put("state", answer("state", "{}"));
        sparse.put("owners", answer("owners", "{'paths':['/json']}"));
        full.put("create", answer("create", change));
        full.put("owners", GoldenJson.sorted(answer("owners", "{'paths':['/json'],'zxid':'0x0'}"), "znodes"));
        full.put("write", answer("write", change));
        sparse.put("write", answer("write", change));
        String fingerprint = Tree.strict(answer("deletion", change)).requiredText("fingerprint");
        full.put("delete", answer("delete", change.formatted(fingerprint)));

        GoldenJson.assertWritten("member-data", full, sparse);
    }

    /** The values that differ from run to run are replaced by fixed ones. */
    private static Map<String, Object> answer(String route, String request) throws IOException {
        String response = response("POST /data/" + route, HOST + JSON_TYPE, request.replace('\'', '"'));
        return JSON.std.mapFrom(response.substring(response.indexOf("\r\n\r\n"))
                .replaceFirst("(?<=\"zxid\":\")0x\\p{XDigit}+", "0x1")
                .replaceFirst("(?<=\"ensemble\":\")\\p{XDigit}+", "00000000000000f3"));
    }

    private interface Disturbance {
        void happen(ZooKeeper client) throws KeeperException, InterruptedException;
    }

    /** Deletes a new znode with 250 children, and disturbs that just before one of its three transactions. */
    private void delete(String path, int transaction, Disturbance disturbance) throws Exception {
        delete(path, transaction, DeletionPreview::fingerprint, disturbance);
    }

    private void delete(
            String path, int transaction, Function<DeletionPreview, String> confirmed, Disturbance disturbance)
            throws Exception {
        member.create(path, "");
        try (ZooKeeper client = new ZooKeeper(member.clients(), 10_000, _ -> {})) {
            client.multi(IntStream.range(0, 250)
                    .mapToObj(i -> Op.create(
                            "%s/n%03d".formatted(path, i), null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .toList());
        }
        ZnodeChanges changes = new ZnodeChanges(
                _ -> new SuperuserClient() {
                    private int sent;

                    @Override
                    public List<OpResult> multi(Iterable<Op> operations) throws InterruptedException, KeeperException {
                        if (++sent == transaction) {
                            disturbance.happen(this);
                        }
                        return super.multi(operations);
                    }
                },
                REQUEST_BYTES,
                log::add);
        changes.delete(
                tree(),
                "jane",
                path,
                confirmed.apply(changes.deletion(tree(), path).preview()));
    }

    private static class SuperuserClient extends ZooKeeper {

        SuperuserClient() throws IOException {
            super(member.clients(), 10_000, _ -> {});
            addAuthInfo(SuperuserScheme.NAME, Superuser.credentials());
        }
    }

    private static void recreate(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        client.delete(path, -1);
        client.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static String ofZnodes(DeletionPreview preview) {
        return preview.znodesFingerprint().orElseThrow();
    }

    @Test
    void aZnodeThatIsCreatedAgainDuringADeletionIsKept_whicheverFingerprintWasConfirmed() {
        assertThatThrownBy(() -> delete("/d", 2, client -> recreate(client, "/d/n100")))
                .hasMessageContaining("a client changed the rest");
        assertThatThrownBy(() -> delete("/e", 2, DataPortIT::ofZnodes, client -> recreate(client, "/e/n100")))
                .hasMessageContaining("a client changed the rest");
        assertThat(List.of(children("/d"), children("/e"))).containsExactly(150, 150);
    }

    @Test
    void aNewAclStopsADeletion_unlessOnlyTheZnodesWereConfirmed() throws Exception {
        assertThatThrownBy(() -> delete("/f", 2, client -> client.setACL("/f/n100", ZooDefs.Ids.READ_ACL_UNSAFE, -1)))
                .hasMessageContaining("a client changed the rest");

        delete("/g", 2, DataPortIT::ofZnodes, client -> {
            client.setACL("/g/n100", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
            client.setData("/g/n101", new byte[1], -1);
        });

        assertThat(exists("/g")).isFalse();
    }

    /** Changes a new znode, and disturbs that after the member has compared the znode with the request. */
    private Map<String, Object> change(Class<?> type, String path, Disturbance disturbance) throws Exception {
        member.create(path, "");
        ZnodeChanges changes = new ZnodeChanges(
                _ -> {
                    ZooKeeper client = new SuperuserClient();
                    assertThatCode(() -> disturbance.happen(client)).doesNotThrowAnyException();
                    return client;
                },
                REQUEST_BYTES,
                log::add);
        String request =
                "{'path':'%s','user':'jane','data':[],'version':0,'czxid':'0x%x','acl':[{'kept':0,'permissions':'r'}]}"
                        .formatted(
                                path, ZnodePaths.existing(tree(), path).stat().getCzxid());
        return new DataRequests(
                        () -> Optional.of(tree()),
                        changes,
                        new SubtreeSampler(Optional::empty, InstantSource.system()),
                        _ -> Optional.empty())
                .answer(type, Tree.strict(JSON.std.mapFrom(request.replace('\'', '"'))));
    }

    @Test
    void aZnodeThatIsCreatedAgainGetsNeitherTheDataNorTheAclOfTheFormerOne() throws Exception {
        assertThat(change(DataRequest.Write.class, "/h", client -> recreate(client, "/h")))
                .isEqualTo(ZnodeChanges.CONFLICT.toMap());
        assertThatThrownBy(() -> change(DataRequest.Acl.class, "/i", client -> recreate(client, "/i")))
                .hasMessageContaining("another client has changed");
    }

    @Test
    void newDataDoNotStopAChangeOfTheAcl_andANewAclNoChangeOfTheData() throws Exception {
        assertThat(change(
                        DataRequest.Write.class, "/j", client -> client.setACL("/j", ZooDefs.Ids.READ_ACL_UNSAFE, -1)))
                .containsEntry("version", 1);
        assertThat(change(DataRequest.Acl.class, "/k", client -> client.setData("/k", new byte[1], -1)))
                .containsEntry("version", 1);
    }

    private static int children(String path) {
        return ZnodePaths.existing(tree(), path).stat().getNumChildren();
    }

    @Test
    void aChangeJustBeforeTheFirstTransaction_deletesNothing() {
        assertThatThrownBy(() -> delete("/a", 1, client -> client.setData("/a/n200", new byte[1], -1)))
                .hasMessageContaining("has changed since it was listed; nothing was deleted");
        assertThat(children("/a")).isEqualTo(250);
    }

    @Test
    void aChangeBetweenTransactions_isKept_andTheDeletedPartIsNamed() {
        assertThatThrownBy(() -> delete("/b", 2, client -> client.setData("/b/n100", new byte[1], -1)))
                .hasMessageContaining("100 of its 251 znodes were deleted: those from /b/n150 to /b/n249");
        assertThat(children("/b")).isEqualTo(150);
        assertThat(exists("/b/n149")).isTrue();
        assertThat(log).singleElement().asString().startsWith("for jane: the deletion of /b stopped");
    }

    @Test
    void aLostConnection_leavesOneTransactionUncertain() {
        assertThatThrownBy(() -> delete("/c", 2, _ -> {
                    throw new KeeperException.ConnectionLossException();
                }))
                .hasMessageContaining("the 100 znodes from /c/n050 to /c/n149 are either all deleted or all kept")
                .hasMessageContaining("those from /c/n150 to /c/n249");
    }
}
