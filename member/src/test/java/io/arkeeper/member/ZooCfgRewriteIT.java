package io.arkeeper.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.member.server.SuperuserOfThisProcess;
import io.arkeeper.member.testing.TestMember;
import io.arkeeper.testing.TestNames;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * ZooKeeper reads {@code zoo.cfg} at each reconfiguration, and writes it back without escapes.
 *
 * <p>To reproduce the bug in plain ZooKeeper 3.10.0, start one server with a {@code server.1} line, {@code
 * standaloneEnabled=false}, {@code reconfigEnabled=true} and <code>dataLogDir=/tmp/c\\users</code>, and restart it once
 * it serves. It has rewritten the file with a single backslash, and exits with an error about a malformed Unicode
 * encoding. A {@code reconfig} before the restart fails with the same error.
 */
@Timeout(60)
final class ZooCfgRewriteIT {

    /** Without its escape, the backslash in this folder's name begins a malformed Unicode escape. */
    @Test
    void aMemberWithABackslashInItsPathCommitsReconfigurations(@TempDir Path root) throws Exception {
        TestNames.lead("127.0.77.1");
        try (TestMember member = TestMember.start(TestMember.settings(root.resolve("c\\users"), 0, 1))) {
            member.awaitReady(Duration.ofSeconds(30));
            String servers = String.join(
                    ",", member.member().status().config().orElseThrow().lines());

            try (ZooKeeperAdmin admin = new ZooKeeperAdmin(member.clients(), 10_000, _ -> {})) {
                admin.addAuthInfo("super", SuperuserOfThisProcess.credentials());
                admin.reconfigure(null, null, servers, -1, null);
                admin.reconfigure(null, null, servers, -1, null);
            }

            member.create("/after", "written");
            assertThat(member.read("/after")).isEqualTo("written");
        }
    }
}
