package io.arkeeper.systemtest.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.cli.operation.data.Sizes;
import io.arkeeper.cli.operation.data.Znodes;
import io.arkeeper.core.data.Subtree;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Walks and changes of the console while members fail. */
@Tag("long")
final class ZnodesUnderFaultsST {

    private static final int CHILDREN = 60_000; // more than a page

    @TempDir
    private Path root;

    @Test
    void aWalkOutlastsOneMember_andFailsWithTheQuorum() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.started(root, 3)) {
            Znodes znodes = ZnodesST.of(ensemble);
            znodes.create("/t", new byte[0]);
            try (ZooKeeper client = TestEnsemble.connect(ensemble.clients())) {
                ZnodesST.fill(client, "/t/a", CHILDREN);
            }
            for (boolean leader : List.of(false, true)) {
                String leading = ensemble.leader();
                String lost = ensemble.names().stream()
                        .filter(pod -> pod.equals(leading) == leader)
                        .findFirst()
                        .orElseThrow();
                List<Long> progress = new ArrayList<>();
                Sizes sizes = znodes.sizes("/t", visited -> {
                    if (progress.isEmpty()) {
                        ensemble.pods().kill(lost);
                    }
                    progress.add(visited);
                });

                assertThat(progress).hasSizeGreaterThan(1).isSorted();
                assertThat(sizes.children()).containsExactly(new Subtree("/t/a", CHILDREN + 1, CHILDREN));
                int version = znodes.znode("/t").version();
                znodes.write("/t", new byte[0], version, Optional.empty());
                assertThat(znodes.znode("/t").version()).isEqualTo(version + 1);
                ensemble.awaitReady();
            }

            assertThatThrownBy(() -> znodes.sizes("/t", _ -> {
                        ensemble.names().subList(0, 2).forEach(ensemble::stop);
                        await().until(() -> ensemble.ask(ensemble.pod(2))
                                .filter(MemberReport::ready)
                                .isEmpty());
                    }))
                    .hasMessageContaining("has current data to show");
        }
    }

    @Test
    void itWorksWithTlsAndRequiredLogins() {
        try (TestEnsemble ensemble = TestEnsemble.started(
                root,
                TestRelease.of(1)
                        .with("{tls: {enabled: true}, auth: {required: true, users: {existingSecret: users}}}")
                        .with(Map.of("users", Map.of("app", "a long password"))))) {
            Znodes znodes = ZnodesST.of(ensemble);

            znodes.create("/a", new byte[] {1});
            assertThat(znodes.znode("/a").content()).containsExactly(1);
        }
    }
}
