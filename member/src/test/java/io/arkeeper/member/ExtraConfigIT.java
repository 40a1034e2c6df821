package io.arkeeper.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.testing.MemberProcess;
import io.arkeeper.testing.TestNames;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys of {@code zoo.cfg} that concern how clients connect: the member is a client of its own server. */
final class ExtraConfigIT {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String USER = "app:secret";

    @TempDir
    private Path root;

    @BeforeEach
    void names() throws IOException {
        TestNames.lead("127.0.77.1");
    }

    private MemberProcess start(String chroots, String properties) throws IOException {
        return MemberProcess.start(root, Map.of(), Map.of("chroots.properties", chroots), properties)
                .awaitReady();
    }

    private static ZooKeeper connect(MemberProcess member) throws IOException {
        return new ZooKeeper(member.clients(), 10_000, event -> {});
    }

    private static boolean exists(MemberProcess member, String name) throws Exception {
        try (ZooKeeper client = connect(member)) {
            return client.getChildren("/", false).contains(name);
        }
    }

    @Test
    void usersMayHaveAnotherDigestAndLocalSessionsWhileTheMemberWritesAllTheSame() throws Exception {
        String digest = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("SHA-256").digest(USER.getBytes(UTF_8)));

        try (MemberProcess member = start("/=world:anyone:r\n/app=digest:app:%s:cdrwa\n".formatted(digest), """
            zooCfg.DigestAuthenticationProvider.digestAlg=SHA-256
            zooCfg.localSessionsEnabled=TRUE
            zooCfg.leaderServes=no
            zooCfg.extendedTypesEnabled=false
            """)) {
            assertThat(member.write()).startsWith("wrote /arkeeper-trial-");
            await().atMost(DEADLINE).until(() -> exists(member, "app"));
            try (ZooKeeper client = connect(member)) {
                assertThatThrownBy(() -> client.getData("/app", false, null))
                        .isInstanceOf(KeeperException.NoAuthException.class);
                client.addAuthInfo("digest", USER.getBytes(UTF_8));
                assertThat(client.getData("/app", false, null)).isEmpty();
                assertThat(client.getChildren("/", false))
                        .as("after the trial")
                        .containsExactlyInAnyOrder("app", "zookeeper");
            }
            assertThat(member.log())
                    .contains(
                            "extraConfig.extendedTypesEnabled is 'false', which has no effect",
                            "extraConfig.leaderServes is 'no', which has no effect");
        }
    }

    @Test
    void digestsMayBeSwitchedOff() throws Exception {
        try (MemberProcess member = start(
                "/=world:anyone:r\n/app=world:anyone:r\n", "zooCfg.DigestAuthenticationProvider.enabled=false\n")) {
            assertThat(member.write()).startsWith("wrote /arkeeper-trial-");
            await().atMost(DEADLINE).until(() -> exists(member, "app"));
            try (ZooKeeper client = connect(member)) {
                client.addAuthInfo("digest", USER.getBytes(UTF_8));
                assertThatThrownBy(() -> client.getData("/app", false, null))
                        .isInstanceOf(KeeperException.AuthFailedException.class);
            }
        }
    }
}
