package io.arkeeper.member.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.testing.ManualPage;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which requests the control port of a real member serves, and what it logs. */
final class ControlAccessIT {

    private static final String ADDRESS = "127.0.77.1";
    private static final String POD = "127.0.0.1";
    private static final String SIDECAR = "127.0.0.6";
    private static final List<String> OPEN = List.of("GET /api/v1/member", "GET /api/v1/ensemble", "POST /write");

    @TempDir
    private Path root;

    private record Response(int status, String body) {}

    @BeforeEach
    void names() throws IOException {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
    }

    @Test
    void withTheToken_onlyThreeRequestsWorkWithoutIt() throws Exception {
        Path file = root.resolve("token");
        Map<String, String> environment = Map.of("ARKEEPER_CONTROL_TOKEN_FILE", file.toString());
        String earlier;
        try (MemberProcess _ = start(environment, "")) {
            earlier = Files.readString(file);
        }
        try (MemberProcess member = start(environment, "logLevel=DEBUG\n")) {
            String token = Files.readString(file);
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));

            assertThat(guardedRequests()).hasSizeGreaterThan(30).allSatisfy(request -> {
                for (String header : List.of("", "Bearer", "Bearer " + earlier, "Basic " + token, token)) {
                    Response response = send(POD, request, header, "");
                    assertThat(response.status())
                            .as("%s with '%s'", request, header)
                            .isEqualTo(403);
                    assertThat(response.body()).startsWith("auth.controlToken is set, and the token is missing");
                }
            });
            assertThat(OPEN)
                    .allSatisfy(request ->
                            assertThat(send(POD, request, "", "").status()).isEqualTo(200));
            assertThat(send(POD, "POST /data/write", "", "x".repeat(2_000_000)).status())
                    .as("the refusal of a long body, which the command must read")
                    .isEqualTo(403);

            assertThat(send(POD, "GET /log-level", "Bearer " + token, "")).isEqualTo(new Response(200, "DEBUG"));
            assertThat(send(POD, "GET /log-level", "bearer  " + token, "").status())
                    .isEqualTo(200);
            assertThat(send(POD, "GET /threads", "Bearer " + token, "").body()).doesNotContain(token);
            assertThat(member.everythingItSays().values()).noneMatch(text -> text.contains(token));
            assertThat(member.log()).contains("controlPort refuses a request from 127.0.0.1: its token is wrong");
        }
    }

    @Test
    void eachChangeAndEachSearchIsLogged_atEveryLevel_andNoRead() throws Exception {
        try (MemberProcess member = start(Map.of(), "logLevel=ERROR\n")) {
            List<String> changes = guardedRequests().stream()
                    .filter(request ->
                            request.matches("PUT .*|POST /(?!data|stop).*|POST /data/(write|acl|create|delete)"))
                    .toList();
            for (String request : changes) {
                send(POD, request, "", "{\"hunter2\"");
            }
            send(POD, "GET /load", "", "");
            send(POD, "POST /data/znode", "", "{\"path\": \"/\"}");
            String search = "{\"path\": \"/zookeeper\", \"text\": \"hunter2\", \"inData\": true%s}";
            assertThat(send(POD, "POST /data/search", "", search.formatted("")).status())
                    .isEqualTo(200);
            send(POD, "POST /data/search", "", search.formatted(", \"after\": \"/zookeeper\""));
            send(POD, "POST /write", "", "");
            send(POD, "POST /stop", "", "");

            assertThat(changes)
                    .hasSizeGreaterThan(12)
                    .allSatisfy(request ->
                            assertThat(member.log()).containsOnlyOnce("controlPort: " + request + " from 127.0.0.1\n"));
            assertThat(member.log())
                    .contains(
                            "controlPort: search of the names and data below /zookeeper\n",
                            "controlPort: next page of a search of the names and data below /zookeeper\n",
                            "controlPort: POST /write from",
                            "controlPort: POST /stop from")
                    .doesNotContain("hunter2", "/load", "/data/znode");
        }
    }

    @Test
    void theAddressOfASidecarGetsNoOneTimeToken_andCannotUseOne() throws Exception {
        try (MemberProcess _ = start(Map.of(), "")) {
            assertThat(loginAsSuperuser(POD)).isEqualTo(Code.OK);
            assertThat(loginAsSuperuser(SIDECAR)).isEqualTo(Code.AUTHFAILED);
            assertThat(OPEN)
                    .allSatisfy(request ->
                            assertThat(send(SIDECAR, request, "", "").status()).isEqualTo(403));

            assertThat(guardedRequests())
                    .allSatisfy(request -> assertThat(send(SIDECAR, request, "", ""))
                            .as(request)
                            .extracting(Response::status)
                            .isEqualTo(403));
        }
    }

    private static Code loginAsSuperuser(String from) throws IOException {
        try (SessionSocket session = new SessionSocket(connect(from, 2181))) {
            Response issued = send(POD, "POST /superuser", "", "0x%x jane".formatted(session.id()));
            session.send(OpCode.auth, new AuthPacket(0, "super", issued.body().getBytes(UTF_8)));
            return session.next().code();
        }
    }

    private MemberProcess start(Map<String, String> environment, String properties) throws IOException {
        return MemberProcess.start(root, environment, Map.of(), properties).awaitReady();
    }

    /** HttpApiPageIT shows that the page has each route. */
    private static List<String> guardedRequests() {
        return ManualPage.of("api-and-formats.md").section("## HTTP API of a member").rows().stream()
                .filter(row -> row.getFirst().equals("`controlPort`"))
                .map(row -> ManualPage.code(row.get(1)).getFirst())
                .map(request -> request.replace("GET /log-level", "PUT /log-level"))
                .filter(request -> !OPEN.contains(request))
                .toList();
    }

    private static Response send(String from, String request, String authorization, String body) throws IOException {
        try (Socket socket = connect(from, 8081)) {
            socket.getOutputStream()
                    .write(("%s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: application/json\r\n"
                                    + "%sContent-Length: %d\r\n\r\n%s")
                            .formatted(
                                    request,
                                    authorization.isEmpty() ? "" : "Authorization: " + authorization + "\r\n",
                                    body.length(),
                                    body)
                            .getBytes(UTF_8));
            String text = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return new Response(Integer.parseInt(text.split(" ", 3)[1]), text.split("\r\n\r\n", 2)[1].strip());
        }
    }

    private static Socket connect(String from, int port) throws IOException {
        return new Socket(InetAddress.ofLiteral(ADDRESS), port, InetAddress.ofLiteral(from), 0);
    }
}
