package io.arkeeper.member.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.SessionCommandLine;
import org.apache.zookeeper.SessionCommandLine.Outcome;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper's command line on a session of the test, with a member in the same process. */
@Timeout(60)
final class SessionCommandLineIT {

    @Test
    void itTellsARefusedCommandFromALostSession(@TempDir Path root) throws Exception {
        TestNames.lead("127.0.77.1");
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (TestMember member = TestMember.start(TestMember.settings(root, 0, 1))) {
            member.awaitReady(Duration.ofSeconds(30));
            try (ZooKeeper session = new ZooKeeper(member.clients(), 30_000, _ -> {})) {
                SessionCommandLine commands =
                        new SessionCommandLine(() -> session, "zk-0", new PrintStream(err, true, UTF_8));

                assertThat(commands.execute(List.of("create", "-e", "/mine"))).isEqualTo(Outcome.DONE);
                assertThat(session.getEphemerals()).containsExactly("/mine");

                assertThat(commands.execute(List.of("get", "/none"))).isEqualTo(Outcome.REFUSED);
                assertThat(err.toString(UTF_8)).contains("/none");

                session.getTestable().injectSessionExpiration();
                assertThat(commands.execute(List.of("get", "/mine"))).isEqualTo(Outcome.SESSION_GONE);
            }
        }
    }
}
