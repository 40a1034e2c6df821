package io.arkeeper.member.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.server.credentials.AuthSettings;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.DigestLogin;
import io.arkeeper.testing.MountedSecret;
import io.arkeeper.testing.SessionSocket;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.KeeperException.Code;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recorded login of a client is sent again. */
final class ReplayedLoginIT {

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String PASSWORD = "correct horse 1";

    @TempDir
    private Path root;

    @BeforeEach
    void names() throws IOException {
        TestNames.lead("127.0.77.1", "127.0.77.2", "127.0.77.3");
    }

    private static byte[] response(byte... challenge) throws IOException {
        return DigestLogin.answer(challenge, "zookeeper", "zk-sasl-md5", "app", PASSWORD);
    }

    private static double failedLogins(TestMember member) throws IOException, InterruptedException {
        return member.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("arkeeper_failed_logins_total{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Test
    void aReplayedLoginIsRefused() throws Exception {
        MountedSecret users = new MountedSecret(root.resolve("users")).put(Map.of("app", PASSWORD));
        AuthSettings auth = new AuthSettings(
                Optional.of(users.directory()), Optional.empty(), true, Optional.empty(), Optional.empty());
        try (TestMember member = TestMember.start(TestMember.withAuth(TestMember.settings(root, 0, 1), auth))) {
            await().atMost(DEADLINE)
                    .untilAsserted(
                            () -> assertThat(member.get("/readyz").statusCode()).isEqualTo(200));
            byte[] heard;
            try (SessionSocket normal = new SessionSocket(member.clients())) {
                heard = response(normal.login());
                normal.login(heard);
                assertThat(normal.exists()).hasValue(Code.OK);
            }
            double before = failedLogins(member);
            try (SessionSocket replayed = new SessionSocket(member.clients())) {
                replayed.login(); // another challenge, which is not answered by what was heard
                assertThat(replayed.tryLogin(heard).code()).isEqualTo(Code.SESSIONCLOSEDREQUIRESASLAUTH);
            }
            try (SessionSocket replayed = new SessionSocket(member.clients())) {
                replayed.tryLogin(heard); // without any challenge
                assertThat(replayed.exists()).isNotEqualTo(Optional.of(Code.OK));
            }
            assertThat(failedLogins(member)).isGreaterThanOrEqualTo(before + 2);
        }
    }
}
