package io.arkeeper.cli.command.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.testing.StandInCluster;
import io.arkeeper.cli.testing.StandInServer;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.report.MemberReport;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which pods the commands stop, with the real chart and Helm against a stand-in cluster. */
final class RestartRuleIT {

    private static final String PODS = "/api/v1/namespaces/prod/pods/myzk-zookeeper-";
    private static final String SET = "/apis/apps/v1/namespaces/prod/statefulsets/myzk-zookeeper";
    private static final String UPGRADE = "upgrade --yes --set logLevel=WARN";
    private static final TestAuthority HOUSE = new TestAuthority("House");
    private static final StandInCluster INSTALLED = new StandInCluster();

    @TempDir
    private static Path state;

    private final StandInCluster cluster = INSTALLED.copy();

    @BeforeAll
    static void install() throws IOException {
        secret(INSTALLED, "house", HOUSE, HOUSE.certificate());
        run(INSTALLED, "install --set tls.enabled=true,tls.existingSecret=house", ExitCode.OK);
    }

    @Test
    void aHeldUpgradeStopsAtTheQuorum_andIsFinishedByRepeatingIt() throws IOException {
        cluster.put(PODS + 0, "status: {conditions: [], containerStatuses: []}");

        String unschedulable = " --set merge.pod.spec.schedulingGates[0].name=wait --timeout 1";
        run(cluster, UPGRADE + unschedulable, ExitCode.TOO_LATE);
        assertThat(cluster.removed()).containsExactly("myzk-zookeeper-0");
        assertThat(run(cluster, "doctor", ExitCode.NO_SPARE))
                .contains("[warning roll-unfinished]", "still to be restarted: myzk-zookeeper-1, myzk-zookeeper-2")
                .doesNotContain("edited");
        assertThat(run(cluster, "scale 5", ExitCode.BAD_INPUT)).contains("has not finished");

        assertThat(run(
                        cluster,
                        UPGRADE + " --reset-values --set tls.enabled=true,tls.existingSecret=house",
                        ExitCode.OK))
                .containsSubsequence(
                        "restarting myzk-zookeeper-0", "restarting myzk-zookeeper-1", "restarting myzk-zookeeper-2");
        Tree set = cluster.get(SET).orElseThrow();
        assertThat(set.tree("spec").tree("updateStrategy").asMap())
                .isEqualTo(Map.of("type", "RollingUpdate", "rollingUpdate", Map.of()));
        assertThat(run(cluster, "doctor", ExitCode.OK)).doesNotContain("roll-unfinished");
    }

    @Test
    void withOnDeleteRollRestartsTheLeaderLast() throws IOException {
        String onDelete = ",merge.statefulSet.spec.updateStrategy.type=OnDelete --timeout 1";
        assertThat(run(cluster, UPGRADE + onDelete, ExitCode.TOO_LATE)).contains("strategy is OnDelete");
        assertThat(run(cluster, "doctor", ExitCode.OK)).contains("strategy is OnDelete");
        assertThat(run(cluster, "status", ExitCode.OK)).contains("strategy is OnDelete");

        assertThat(run(cluster, "roll", ExitCode.OK))
                .containsSubsequence("-1, a follower", "-0, a follower", "-2, the leader");
    }

    @Test
    void aPartitionThatWasSetWithKubectlStays() throws IOException {
        cluster.put(SET, "spec: {updateStrategy: {rollingUpdate: {partition: 2}}}");

        assertThat(run(cluster, UPGRADE + " --timeout 1", ExitCode.TOO_LATE))
                .contains("the partition of the update strategy keeps myzk-zookeeper-0, myzk-zookeeper-1")
                .doesNotContain("edited");
        assertThat(cluster.removed()).containsExactly("myzk-zookeeper-2");
    }

    @Test
    void aPartitionThatWasSetWithKubectlIsNotReplacedByAHold() throws IOException {
        cluster.put(SET, "spec: {updateStrategy: {rollingUpdate: {partition: 2}}}");
        cluster.put(PODS + 0, "status: {conditions: [], containerStatuses: []}");

        assertThat(run(cluster, UPGRADE, ExitCode.NO_SPARE)).contains("myzk-zookeeper-2 would be restarted while");
        assertThat(cluster.removed()).isEmpty();
    }

    @Test
    void theChartsSecretCountsWithoutACaThatWasAddedByHand() throws IOException {
        String line = "upgrade --dry-run --set tls.existingSecret=";
        TestAuthority chart = new TestAuthority("Chart");
        String both = chart.certificate() + HOUSE.certificate();
        cluster.put(
                "/api/v1/namespaces/prod/secrets/myzk-zookeeper-tls-ca",
                "data: {tls.crt: %s}".formatted(base64(chart.certificate())));
        secret(cluster, "myzk-zookeeper-tls", chart, both);
        secret(cluster, "house", HOUSE, both);

        assertThat(run(cluster, line, ExitCode.BAD_INPUT))
                .contains("first upgrade with tls.existingSecret=myzk-zookeeper-tls");
        run(cluster, line + "myzk-zookeeper-tls", ExitCode.OK);

        secret(cluster, "house", chart, both);
        run(cluster, line, ExitCode.OK);
    }

    @Test
    void aDrillNeedsAVoterToSpare() throws IOException {
        cluster.put(PODS + 0, "status: {conditions: [], containerStatuses: []}");

        assertThat(run(cluster, "drill --yes -n prod", ExitCode.NO_SPARE)).contains("only 1 of 3 voters would serve");
        assertThat(cluster.removed()).isEmpty();
    }

    @Test
    void noCommandStopsAMemberWhileCertificatesAreExpired() throws IOException {
        cluster.members().say(MemberReport.PATH, """
                {"tls": {"wanted": true, "secureClientPort": 2281, "notAfter": "2020-01-01T00:00:00Z"}}""");

        for (String line : List.of("roll", "drill --yes -n prod", "scale 1", UPGRADE)) {
            assertThat(run(cluster, line, ExitCode.NO_SPARE)).contains("expired at 2020");
        }
        assertThat(run(cluster, "upgrade --yes --timeout 1", ExitCode.TOO_LATE)).contains("load a renewed Secret");
        assertThat(cluster.removed()).isEmpty();
    }

    @Test
    void noCommandStopsAMemberWhoseSecretCannotWork() throws IOException {
        secret(cluster, "house", new TestAuthority("Other"), HOUSE.certificate());

        for (String line : List.of("roll", "drill --yes -n prod", "scale 1", UPGRADE)) {
            assertThat(run(cluster, line, ExitCode.BAD_INPUT)).contains("Secret house: no CA in ca.crt signed");
        }
        assertThat(cluster.removed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"roll", "drill --yes -n prod", UPGRADE})
    void noCommandStopsAVoterThatACordonLeavesWithoutANode(String line) throws IOException {
        cordon(1, 3, 4);

        assertThat(run(cluster, line, ExitCode.BAD_INPUT)).contains("myzk-zookeeper-1", "kubectl uncordon node1");
        assertThat(cluster.removed()).isEmpty();
    }

    @Test
    void aCordonIsNoObstacleWhileEachPodCanMoveWithItsVolume() throws IOException {
        cordon(0, 1);
        run(cluster, UPGRADE + " --dry-run", ExitCode.OK);

        cordon(4);
        assertThat(run(cluster, UPGRADE, ExitCode.BAD_INPUT)).contains("uncordon node0");

        cluster.put(
                "/api/v1/namespaces/prod/persistentvolumeclaims/datadir-myzk-zookeeper-1", "spec: {volumeName: disk}");
        cluster.put("/api/v1/persistentvolumes/disk", """
                spec:
                  nodeAffinity:
                    required:
                      nodeSelectorTerms:
                        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]
                """);
        assertThat(run(cluster, UPGRADE, ExitCode.BAD_INPUT)).contains("uncordon node1");
    }

    @Test
    void aCordonIsNoObstacleIfItIsSkippedOrTolerated() throws IOException {
        cordon(1, 3, 4);

        run(cluster, UPGRADE + " --dry-run --skip-preflight", ExitCode.OK);
        run(cluster, UPGRADE + ",tolerations[0].operator=Exists --dry-run", ExitCode.OK);
    }

    @Test
    void aCordonDoesNotPreventARepair() throws IOException {
        cordon(0, 1, 3, 4);
        cluster.put(PODS + 0, "{spec: {nodeName: null}, status: {conditions: [], containerStatuses: []}}");

        assertThat(run(cluster, UPGRADE, ExitCode.OK))
                .containsSubsequence("uncordon node1", "restarting myzk-zookeeper-0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            zoneSpread=hard | node2 has no label topology.kubernetes.io/zone
            nodeSelector.disk=ssd | node2 has no label disk=ssd
            resources.requests.cpu=9 | node2 has too little free CPU or memory
            """)
    void noUpgradeStopsAVoterThatItsValuesLeaveWithoutANode(String value, String reason) throws IOException {
        assertThat(run(cluster, "upgrade --yes --set " + value, ExitCode.BAD_INPUT))
                .contains("myzk-zookeeper-2 would find no node after its restart (" + reason);
        assertThat(cluster.removed()).isEmpty();
    }

    @Test
    void aHardSpreadIsAllowedUnlessVolumesKeepTheZonesUnequal() throws IOException {
        String line = "upgrade --dry-run --set zoneSpread=hard";
        List<String> zones = List.of("a", "a", "b", "c", "c");
        for (int node = 0; node < zones.size(); node++) {
            cluster.put(
                    "/api/v1/nodes/node" + node,
                    "metadata: {labels: {topology.kubernetes.io/zone: %s}}".formatted(zones.get(node)));
        }
        run(cluster, line, ExitCode.OK);

        cluster.put("/api/v1/persistentvolumes/datadir-myzk-zookeeper-1", """
                spec:
                  nodeAffinity:
                    required:
                      nodeSelectorTerms:
                        - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]
                """);
        assertThat(run(cluster, line, ExitCode.BAD_INPUT))
                .contains(
                        "myzk-zookeeper-1 would find no node",
                        "node1 would break the spread",
                        "node3 cannot use its volume");
    }

    @Test
    void aNewSelectorNeedsANodeForEachVoter() throws IOException {
        String line = "upgrade --dry-run --set nodeSelector.disk=ssd";
        cluster.put("/api/v1/nodes/node3", "metadata: {labels: {disk: ssd}}");
        cluster.put("/api/v1/nodes/node4", "metadata: {labels: {disk: ssd}}");
        assertThat(run(cluster, line, ExitCode.BAD_INPUT)).contains("myzk-zookeeper-0 would find no node");

        cluster.put("/api/v1/nodes/node0", "metadata: {labels: {disk: ssd}}");
        run(cluster, line, ExitCode.OK);
    }

    @Test
    void aTaintIsAnObstacle_unlessAdmissionAddsItsTolerationToThePods() throws IOException {
        for (int node : List.of(1, 3, 4)) {
            cluster.put("/api/v1/nodes/node" + node, "spec: {taints: [{key: team, effect: NoSchedule}]}");
        }
        assertThat(run(cluster, "roll", ExitCode.BAD_INPUT)).contains("node1 has the taint team");

        cluster.put(PODS + 1, "spec: {tolerations: [{key: team, operator: Exists}]}");
        run(cluster, UPGRADE + " --dry-run", ExitCode.OK);
    }

    @Test
    void aSelectorFromKubectlCountsForTheNextPod() throws IOException {
        cluster.put(SET, "spec: {template: {spec: {nodeSelector: {team: search}}}}");

        assertThat(run(cluster, UPGRADE + " --dry-run", ExitCode.BAD_INPUT))
                .contains("would find no node", "team=search");
    }

    @Test
    void onlyLargerRequestsNeedRoom_andTheOldPodAndThoseOfALowerPriorityGiveTheirs() throws IOException {
        cordon(3, 4);
        String other = "/api/v1/namespaces/other/pods/large";
        cluster.put(other, "spec: {nodeName: node1, overhead: {cpu: 7}}");
        run(cluster, "upgrade --dry-run --set resources.requests.cpu=1", ExitCode.OK);

        cluster.put(other, "spec: {overhead: {cpu: 8}}");
        run(cluster, UPGRADE + " --dry-run", ExitCode.OK);
        assertThat(run(cluster, "upgrade --dry-run --set resources.requests.cpu=1", ExitCode.BAD_INPUT))
                .contains("node1 has too little free CPU or memory");

        cluster.put(other, "spec: {priority: -1}");
        run(cluster, "upgrade --dry-run --set resources.requests.cpu=1", ExitCode.OK);
    }

    @Test
    void anotherCaIsRefusedUntilBothSidesTrustEachOther() throws IOException {
        String line = "upgrade --dry-run --set tls.existingSecret=corp";
        TestAuthority corp = new TestAuthority("Corp");
        secret(cluster, "corp", corp, corp.certificate());
        assertThat(run(cluster, line, ExitCode.BAD_INPUT))
                .contains(
                        "first add the CA of Secret corp to ca.crt in Secret house, and the CA of Secret house to ca.crt in Secret corp");

        secret(cluster, "corp", corp, corp.certificate() + HOUSE.certificate());
        secret(cluster, "house", HOUSE, corp.certificate() + HOUSE.certificate());
        run(cluster, line, ExitCode.OK);
    }

    @Test
    void podsThatRefusedAnEarlierSecretAreReplaced_evenWithoutAQuorum() throws IOException {
        for (int ordinal : List.of(0, 1)) {
            cluster.put(PODS + ordinal, """
                    status:
                      conditions: []
                      containerStatuses:
                        - {state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 2}}}
                    """);
        }

        run(cluster, "upgrade --yes", ExitCode.OK);

        assertThat(cluster.removed()).containsExactly("myzk-zookeeper-0", "myzk-zookeeper-1");
    }

    private void cordon(int... nodes) {
        for (int node : nodes) {
            cluster.put("/api/v1/nodes/node" + node, "spec: {unschedulable: true}");
        }
    }

    private static void secret(StandInCluster in, String name, TestAuthority issuer, String trusted) {
        TestAuthority.Issued issued = issuer.issue(
                "*.myzk-zookeeper-headless.prod.svc.cluster.local", "myzk-zookeeper.prod.svc.cluster.local");
        in.put(
                "/api/v1/namespaces/prod/secrets/" + name,
                "data: {tls.crt: %s, tls.key: %s, ca.crt: %s}"
                        .formatted(base64(issued.certificate()), base64(issued.key()), base64(trusted)));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String run(StandInCluster in, String line, int exitCode) throws IOException {
        try (StandInServer server = new StandInServer(in, _ -> Optional.empty())) {
            Run run = Run.of(Run.withKubeconfig(state, server.kubeconfig(state)), line.split(" "));
            assertThat(run.exitCode()).as("%s: %s", line, run).isEqualTo(exitCode);
            return run.out() + run.err();
        }
    }
}
