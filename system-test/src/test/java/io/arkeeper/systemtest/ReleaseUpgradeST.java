package io.arkeeper.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members of a released commit are replaced one after another, as a StatefulSet does it, while a client writes. */
@Tag("internet") // fetches the libraries of the released member
final class ReleaseUpgradeST {

    /** Has ZooKeeper 3.9.5; its volumes and the messages between its members have format 1. */
    private static final String RELEASED = "5bb5195";

    @TempDir
    private Path root;

    @TempDir
    private Path home;

    private TestEnsemble ensemble;
    private CheckedWrites writes;

    @AfterEach
    void stop() throws Exception {
        if (writes != null) {
            writes.close();
        }
        if (ensemble != null) {
            ensemble.close();
        }
    }

    private List<String> versions() {
        return ensemble.names().stream()
                .map(pod -> ensemble.member(pod).requiredText("zookeeper"))
                .toList();
    }

    private void replace(String pod) {
        ensemble.stop(pod);
        ensemble.pods().start(pod);
        ensemble.awaitReady();
        writes.awaitMore(20);
    }

    @Test
    void aRollingUpgradeAndARestartOfAllLoseNoAcknowledgedWrite() throws Exception {
        ReleasedMember member = ReleasedMember.of(RELEASED, home);
        ensemble = TestEnsemble.started(root, TestRelease.of(3), member.distribution());
        assertThat(versions()).containsOnly("3.9.5");
        writes = CheckedWrites.to(ensemble);

        member.upgrade();
        ensemble.names().reversed().forEach(this::replace);

        assertThat(versions()).hasSize(3).doesNotContain("3.9.5");
        ensemble.stopAll();
        ensemble.pods().start();
        ensemble.awaitReady();
        writes.awaitMore(20);
        writes.stopAndCheck(ensemble);
    }
}
