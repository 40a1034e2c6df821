package io.arkeeper.systemtest.kube.upgrade;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.ImageName;
import io.arkeeper.systemtest.kube.Namespace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The command of this version with the members of 0.6.0, and the other way round.
 *
 * <p>{@code ARKEEPER_TEST_EARLIER_CHART} is the chart in the folder that {@code scripts/released 81ff2ae6 image} prints.
 * The nodes need that folder's image.
 */
@Tag("cluster")
final class EarlierVersionsIT {

    private static final String RELEASE = "mixed";
    private static final String TEXT = "two words, 'quotes' and \\ $HOME #1 密码\nsecond line " + "x".repeat(100_000);

    private final Cluster cluster = Cluster.require();
    private final Path chart = Path.of(Cluster.variable("ARKEEPER_TEST_EARLIER_CHART")
            .orElseThrow(() -> Cluster.skip("ARKEEPER_TEST_EARLIER_CHART is not set")));
    private final String earlier = chart.resolve("../../arkeeper").normalize().toString();
    private final String current = Arkeeper.folder().resolve("arkeeper").toString();

    @Test
    void eachCommandWorksWithTheOtherMembers() {
        try (Namespace namespace = cluster.namespace("mixed")) {
            namespace.installChart(chart.toString(), RELEASE, SMALL, "antiAffinity: soft", "tls: {enabled: true}");
            assertInspects(current, namespace);
            succeed(current, namespace, "zk", "--", "create", "/typed", TEXT);
            assertThat(succeed(earlier, namespace, "zk", "--", "get", "/typed")).isEqualTo(TEXT + "\n");
            assertThat(run(current, namespace, "zk", "--", "delete", "/none").exitCode())
                    .isEqualTo(2);

            List<String> upgrade = new ArrayList<>(List.of("upgrade", "--yes"));
            ImageName.ofTests().ifPresent(image -> upgrade.addAll(image.asOptions()));
            succeed(current, namespace, upgrade.toArray(String[]::new));
            assertInspects(earlier, namespace);
            succeed(earlier, namespace, "member", "resync", "0");

            succeed(current, namespace, "upgrade", "--yes", "--set", "auth.controlToken=true");
            assertInspects(current, namespace);
            assertThat(succeed(earlier, namespace, "zk", "--", "get", "/typed")).isEqualTo(TEXT + "\n");
            assertInspects(earlier, namespace);
        }
    }

    private static void assertInspects(String command, Namespace namespace) {
        assertThat(succeed(command, namespace, "status")).contains("3 of 3 voters serve");
        assertThat(succeed(command, namespace, "doctor")).doesNotContain("clients-not-checked");
        assertThat(succeed(command, namespace, "top")).doesNotContain("did not answer");
        assertThat(succeed(command, namespace, "zk", "--", "ls", "/")).contains("zookeeper");
    }

    private static String succeed(String command, Namespace namespace, String... words) {
        Program.Ended ended = run(command, namespace, words);
        assertThat(ended.exitCode())
                .as("%s %s: %s", command, words[0], ended.output())
                .isZero();
        return ended.output();
    }

    private static Program.Ended run(String command, Namespace namespace, String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.addAll(line.contains("--") ? line.indexOf("--") : line.size(), List.of("-n", namespace.name(), RELEASE));
        line.addFirst(command);
        return Program.run(line, "");
    }
}
