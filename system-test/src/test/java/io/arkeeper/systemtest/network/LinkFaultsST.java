package io.arkeeper.systemtest.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.arkeeper.core.ServerRole;
import io.arkeeper.systemtest.harness.CheckedWrites;
import io.arkeeper.systemtest.harness.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links between members that drop all packets, in both directions or in one, while clients write. */
final class LinkFaultsST {

    private static final int SERVERS = 3;

    @TempDir
    private Path root;

    private NamespaceNetwork network;
    private TestEnsemble ensemble;
    private CheckedWrites writes;

    @BeforeEach
    void threeMembersUnderWrites() {
        try {
            network = NamespaceNetwork.of(SERVERS);
        } catch (NetworkUnavailable e) {
            System.out.println("SKIPPED, links cannot be cut: " + e.getMessage());
            abort(e.getMessage());
        }
        ensemble = TestEnsemble.started(root, SERVERS, SERVERS, Optional.of(network), Optional.empty());
        writes = CheckedWrites.to(ensemble);
    }

    @AfterEach
    void stop() throws Exception {
        if (writes != null) {
            writes.close();
        }
        if (ensemble != null) {
            ensemble.close();
        }
        if (network != null) {
            network.close();
        }
    }

    private void everythingIsBackAndThere() throws Exception {
        network.restore();
        ensemble.awaitVoters(SERVERS);
        writes.awaitMore(20);
        writes.stopAndCheck(ensemble);
    }

    private int ordinal(String pod) {
        return ensemble.names().indexOf(pod);
    }

    @Test
    void theLeaderIsCutOff_anotherLeadsAndTheFormerOneStepsDown() throws Exception {
        String leader = ensemble.leader();

        network.cut(Link.split(Set.of(ordinal(leader)), SERVERS));
        String next = ensemble.leaderOtherThan(leader);
        writes.awaitMore(20);
        await("the former leader steps down")
                .atMost(TestEnsemble.DEADLINE)
                .until(() -> ensemble.ask(leader).filter(view -> !view.ready()).isPresent());

        everythingIsBackAndThere();
        assertThat(ensemble.leader()).isEqualTo(next);
    }

    @Test
    @Tag("long")
    void aMemberThatWasCutOffWhileTheOthersGotNewAddressesRejoins() throws Exception {
        String apart = ensemble.pod(0); // the others call it, and it does not call them
        network.cut(Link.split(Set.of(0), SERVERS));
        for (String pod : List.of(ensemble.pod(1), ensemble.pod(2))) {
            ensemble.stop(pod);
            ensemble.pods().move(pod, network.address(ordinal(pod), 1));
            ensemble.pods().start(pod);
        }
        ensemble.leaderOtherThan(apart);
        Thread.sleep(Duration.ofSeconds(5)); // until the last calls of their election have failed

        network.restore();

        ensemble.awaitRole(apart, ServerRole.FOLLOWER);
    }

    @Test
    @Tag("long")
    void packetsFromTheLeaderAreDropped_anotherLeads() throws Exception {
        String leader = ensemble.leader();

        network.cut(Link.from(ordinal(leader), SERVERS));
        ensemble.leaderOtherThan(leader);
        writes.awaitMore(20);

        everythingIsBackAndThere();
    }

    @Test
    @Tag("long")
    void packetsToTheLeaderAreDropped_itStepsDownAndRejoins() throws Exception {
        String leader = ensemble.leader();

        network.cut(Link.to(ordinal(leader), SERVERS));
        await("the leader steps down")
                .atMost(TestEnsemble.DEADLINE)
                .until(() -> ensemble.ask(leader).filter(view -> !view.ready()).isPresent());

        everythingIsBackAndThere();
    }
}
