package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import io.arkeeper.core.application.Applications;
import io.arkeeper.core.json.JsonObject;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.ApplicationsReport;
import io.arkeeper.member.config.MemberSettings;
import io.arkeeper.member.server.admin.LocalAdminSession;
import io.arkeeper.member.server.credentials.AuthSettings;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.TestNames;
import io.arkeeper.testing.UserClients;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member without users that gets its applications and their passwords while it runs. One of them must be {@link #KAFKA}. */
@Timeout(180)
abstract class MemberWithApplications {

    static final Duration DEADLINE = Duration.ofSeconds(60);
    static final String PASSWORD = "correct horse 1";
    static final String NEXT = "battery staple 2";
    static final String SOLR =
            "{'name':'solr','path':'/apps/solr','readers':['monitor'],'maxZnodes':5,'maxBytes':1000}";
    static final String KAFKA = "{'name':'kafka','path':'/kafka'}";

    @TempDir
    private Path root;

    MemberSettings settings;
    MountedSecret secret;
    TestMember member;
    final List<ZooKeeper> clients = new ArrayList<>();

    interface Call {
        Object run() throws KeeperException, InterruptedException;
    }

    void start(boolean required, String... applications) throws Exception {
        TestNames.lead("127.0.77.1");
        secret = new MountedSecret(root.resolve("passwords"));
        settings = TestMember.withAuth(
                TestMember.settings(root, 0, 1),
                new AuthSettings(
                        Optional.empty(),
                        Optional.empty(),
                        required,
                        Optional.empty(),
                        Optional.of(secret.directory())));
        member = TestMember.start(settings);
        member.awaitReady(DEADLINE);
        declare(applications);
        secret.put(Map.of(
                "solr",
                PASSWORD,
                "kafka",
                PASSWORD,
                "dubbo",
                PASSWORD,
                "monitor",
                PASSWORD,
                "monitor.2",
                NEXT,
                "stranger",
                PASSWORD));
        try (ZooKeeper superuser = superuser()) {
            await().atMost(DEADLINE)
                    .until(() -> !report().logins().isEmpty()
                            && superuser.exists("/kafka", false) != null
                            && superuser.exists(Applications.ZNODE, false) != null);
        }
    }

    void declare(String... applications) throws IOException {
        Path next = Files.writeString(
                root.resolve("next"),
                "{'applications':[%s]}"
                        .formatted(String.join(",", applications))
                        .replace('\'', '"'));
        Files.move(next, settings.config().resolve(Applications.FILE), StandardCopyOption.ATOMIC_MOVE);
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (ZooKeeper client : clients) {
            client.close();
        }
        member.close();
    }

    ApplicationsReport report() {
        return member.member()
                .running()
                .get()
                .orElseThrow()
                .server()
                .applications()
                .orElseThrow();
    }

    ZooKeeper superuser() throws Exception {
        return new LocalAdminSession(new InetSocketAddress("127.0.77.1", 2181)).open();
    }

    ZooKeeper bySasl(String user, String password) throws Exception {
        clients.add(UserClients.open(member.clients(), user, password));
        return clients.getLast();
    }

    ZooKeeper byDigest(String... logins) throws IOException {
        clients.add(new ZooKeeper(member.clients(), 30_000, _ -> {}));
        for (String login : logins) {
            clients.getLast().addAuthInfo("digest", login.getBytes(UTF_8));
        }
        return clients.getLast();
    }

    static Code code(Call call) throws InterruptedException {
        try {
            call.run();
            return Code.OK;
        } catch (KeeperException e) {
            return e.code();
        }
    }

    static Code create(ZooKeeper client, String path, int bytes) throws InterruptedException {
        return code(() -> client.create(path, new byte[bytes], OPEN_ACL_UNSAFE, PERSISTENT));
    }

    <T extends Record & JsonObject> T answer(String path, Class<T> type) throws Exception {
        return Tree.strict(JSON.std.mapFrom(
                        member.control(HttpRequest.newBuilder(), path).body()))
                .as(type);
    }
}
