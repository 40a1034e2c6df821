package io.arkeeper.member.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.member.server.admission.ConnectionFilter;
import io.arkeeper.testing.LogLines;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Of three servers, one is down and one is a replaced pod that returns: its vote elects no leader. */
final class FenceIT {
    @TempDir
    private Path root;

    /** ZooKeeper keeps the connection that the higher id has opened. */
    @ParameterizedTest
    @CsvSource({"0, 1", "1, 0"})
    void theOldPodMakesNoQuorum(int ofMember, int ofOldPod) throws Exception {
        List<EmbeddedPeer> servers = EmbeddedPeer.startAll(root);
        EmbeddedPeer member = servers.get(ofMember);
        EmbeddedPeer old = servers.get(ofOldPod);
        try (LogLines log = LogLines.of(ConnectionFilter.class.getName())) {
            member.fenceAll(true);
            old.stop();
            servers.getLast().stop();
            await().atMost(Duration.ofSeconds(30)).until(() -> !member.serves());
            old.start();

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> log.lines().stream()
                                    .filter(line -> line.contains("a pod that was replaced"))
                                    .count()
                            >= 3);
            // longer than the pause between the member's own calls
            await().during(Duration.ofMillis(2500))
                    .atMost(Duration.ofSeconds(5))
                    .untilAsserted(() -> assertThat(List.of(member, old))
                            .allMatch(server -> server.peer().getPeerState() == ServerState.LOOKING));

            member.fenceAll(false);
            await().atMost(Duration.ofSeconds(60)).until(() -> member.serves() && old.serves());
        } finally {
            member.stop();
            old.stop();
        }
    }
}
