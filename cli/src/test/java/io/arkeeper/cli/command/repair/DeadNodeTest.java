package io.arkeeper.cli.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.ensemble.HttpGet;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.core.MemberExit;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code status}, {@code doctor} and {@code member replace} while node1 is dead, with myzk-zookeeper-1 on it. */
final class DeadNodeTest {
    private static final String POD = "myzk-zookeeper-1";
    private static final String HERE = "/api/v1/namespaces/prod/";
    private static final String SET = "/apis/apps/v1/namespaces/prod/statefulsets/myzk-zookeeper";
    private static final String LOCAL =
            "nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: host, operator: In, values: [node1]}]}]}}";
    private static final String DEAD = "{type: Ready, status: 'False', lastTransitionTime: '2026-11-23T11:00:05Z'}";
    private static final String FORCED = "DELETE " + POD + "?gracePeriodSeconds=0";
    private static final List<String> CLAIMS = List.of("DELETE datadir-" + POD, "DELETE txnlog-" + POD);

    @TempDir
    private Path state;

    private final FakeCluster cluster =
            FakeCluster.withEnsemble().allowingAlso("delete pods").allowingAlso("delete persistentvolumeclaims");

    @BeforeEach
    void killTheNode() {
        IntStream.range(0, 3).forEach(number -> node(number, number == 1 ? "Unknown" : "True"));
        IntStream.range(0, 3)
                .forEach(number -> cluster.put(
                        "/api/v1/pods/" + number,
                        "{metadata: {name: myzk-zookeeper-%1$d, namespace: prod}, spec: {nodeName: node%1$d}}"
                                .formatted(number)));
        set("");
        pod("node1", DEAD);
        volume("datadir", "");
        volume("txnlog", "");
    }

    private void node(int number, String ready) {
        cluster.put("/api/v1/nodes/node" + number, """
                metadata: {name: node%1$d, labels: {host: node%1$d}}
                status:
                  conditions: [{type: Ready, status: "%2$s", lastTransitionTime: "2026-11-23T11:00:00Z"}]
                  allocatable: {cpu: "4", memory: 16Gi}
                  volumesAttached: [{name: "kubernetes.io/csi/disks^disk-%1$d"}]
                """.formatted(number, ready));
    }

    private void set(String podSpec) {
        cluster.put(SET, """
                metadata: {name: myzk-zookeeper}
                spec:
                  replicas: 3
                  volumeClaimTemplates: [{metadata: {name: datadir}}, {metadata: {name: txnlog}}]
                  template:
                    metadata: {labels: {app: zookeeper}}
                    spec: {containers: [{name: zookeeper}], %s}
                """.formatted(podSpec));
    }

    private void pod(String node, String ready) {
        cluster.put(HERE + "pods/" + POD, """
                metadata: {name: %s, uid: old}
                spec: {nodeName: %s}
                status:
                  podIPs: [{ip: 192.0.2.1}]
                  conditions: [%s, {type: ContainersReady, status: "True"}]
                  containerStatuses: [{ready: true, state: {running: {startedAt: "2026-11-23T10:00:00Z"}}}]
                """.formatted(POD, node, ready));
    }

    private void volume(String template, String spec) {
        String claim = template + "-" + POD;
        cluster.put(
                HERE + "persistentvolumeclaims/" + claim,
                "{metadata: {name: %s}, spec: {volumeName: %s}, status: {phase: Bound}}".formatted(claim, template));
        cluster.put(
                "/api/v1/persistentvolumes/" + template,
                "{metadata: {name: %s}, spec: {%s}}".formatted(template, spec));
    }

    private void begun() {
        cluster.edited(SET, "metadata", "annotations", Map.of("arkeeper.io/replace-2", POD));
    }

    private Run run(String line) {
        return Run.of(Run.withCluster(state, cluster, "y\n"), line.split(" "));
    }

    private Run replace() {
        return run("member replace 1 --timeout 1");
    }

    private List<String> deleted() {
        return cluster.done().stream().filter(step -> step.startsWith("DELETE")).toList();
    }

    private void assertRefused(int exitCode, String sentence) {
        Run run = replace();
        assertThat(run.err()).contains(sentence);
        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(deleted()).isEmpty();
    }

    private void forbid(String path) {
        cluster.failing(path, new ClusterFailure(ClusterFailure.Kind.FORBIDDEN, 403, "you may not read " + path));
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "doctor"})
    void theNodeIsNamedWithTheTimeAndTheCommand_alsoOnceKubernetesEvictsThePod(String command) {
        cluster.ending(POD);
        assertThat(run(command + " -n prod").out().replaceAll("\\s+", " "))
                .contains(
                        "its node node1 is not ready since 2026-11-23T11:00:00Z",
                        "Kubernetes does not replace a StatefulSet's pod by itself",
                        "arkeeper member replace myzk-zookeeper-1 myzk -n prod");
    }

    @Test
    void withoutThePermissionToReadNodes_thePodTellsIt() {
        forbid("/nodes");
        assertThat(run("status -n prod").out()).contains("its node node1 is not ready since 2026-11-23T11:00:05Z");
        pod("node1", DEAD.replace("{", "{reason: MemberUnreachable, "));
        cluster.silent(POD);
        assertThat(run("status -n prod").out())
                .contains("the other members cannot reach it on node node1 since 2026-11-23T11:00:05Z");
        pod("node1", DEAD.replace("{", "{reason: ReadinessGatesNotReady, "));
        assertThat(run("status -n prod").out()).doesNotContain("member replace");
        assertRefused(15, "you may not read /nodes");
    }

    @Test
    void aVolumeThatCanMoveIsKept_andTheOldPodIsFencedBeforeItIsDeleted() {
        Run run = replace();
        assertThat(run.out()).contains("keeps its data, unless the old pod still locks", POD + " votes again");
        assertThat(run.exitCode()).isZero();
        assertThat(cluster.done().subList(0, 2))
                .containsExactlyInAnyOrder(
                        "POST myzk-zookeeper-0/fence myzk-zookeeper-1 192.0.2.1",
                        "POST myzk-zookeeper-2/fence myzk-zookeeper-1 192.0.2.1");
        assertThat(cluster.done())
                .hasSize(5)
                .endsWith("NOTE arkeeper.io/replace-2=" + POD, FORCED, "NOTE arkeeper.io/replace-2=null");
    }

    @Test
    void oneLocalVolumeCostsBothClaims_beforeThePod() {
        volume("txnlog", LOCAL);
        assertThat(replace().out())
                .contains(
                        "The claim txnlog-myzk-zookeeper-1 is deleted, because no node that fits can use it",
                        "needs a free PersistentVolume");
        assertThat(deleted()).containsExactly(CLAIMS.getFirst(), CLAIMS.getLast(), FORCED);
    }

    @Test
    void anAttachedVolumeIsKept_unlessTheUserGivesItUp() {
        volume("datadir", "csi: {volumeHandle: disk-1}");
        assertThat(replace().out()).contains("attached to node1", "out-of-service");
        assertThat(deleted()).containsExactly(FORCED);
        pod("node1", DEAD);
        run("member replace 1 --new-volume");
        assertThat(deleted()).containsAll(CLAIMS);
    }

    @ParameterizedTest
    @CsvSource({"v1.25.9, false", "v1.26.0, true"})
    void aVolumeWithoutCsiIsAttachedToo_andTheTaintIsNamedOnlyWhereItWorks(String version, boolean works) {
        cluster.put("/version", "gitVersion: " + version);
        volume("datadir", "rbd: {image: disk-1}");

        String out = replace().out();

        assertThat(out).contains("attached to node1", "6 minutes", "--new-volume");
        assertThat(out.contains("out-of-service")).isEqualTo(works);
    }

    @Test
    void podsOfOtherNamespacesAreReadOnlyForANodeThatMayFit_andTheyCanFillIt() {
        cluster.put(
                "/api/v1/pods/large",
                "{metadata: {name: large, namespace: b}, spec: {nodeName: node0, overhead: {cpu: 5}}}");
        node(3, "True");

        assertThat(replace().exitCode()).isZero();
        assertThat(cluster.asked().stream().filter(path -> path.startsWith("/api/v1/pods")))
                .map(path -> path.replaceFirst(".*spec.nodeName%3D(\\w+).*", "$1"))
                .containsExactly("node0", "node2");
    }

    @Test
    void aVolumeThatTheOldPodLocksIsGivenUp() {
        begun();
        cluster.put(HERE + "pods/" + POD, """
                metadata: {name: %s, uid: second}
                spec: {nodeName: node0}
                status: {containerStatuses: [{state: {terminated: {exitCode: %d}}}]}
                """.formatted(POD, MemberExit.DISK_IN_USE.number()));
        assertThat(replace().exitCode()).isZero();
        assertThat(deleted()).containsExactly(CLAIMS.getFirst(), CLAIMS.getLast(), "DELETE " + POD);
    }

    @Test
    void aNewPodThatWaitsForTheDeadNodesVolumeGetsAnother() {
        volume("datadir", LOCAL);
        cluster.put(HERE + "pods/" + POD, "metadata: {name: %s, uid: waiting}".formatted(POD));
        assertThat(replace().exitCode()).isZero();
        assertThat(deleted()).containsExactly(CLAIMS.getLast(), CLAIMS.getFirst(), "DELETE " + POD);
    }

    @Test
    void afterAnInterruptionBetweenTheClaims_bothGo_alsoIfTheNodeIsBack() {
        begun();
        cluster.edited(
                HERE + "persistentvolumeclaims/datadir-" + POD,
                "metadata",
                "deletionTimestamp",
                "2026-11-23T12:00:00Z");
        node(1, "True");
        assertThat(replace().exitCode()).isZero();
        assertThat(deleted()).containsExactly(CLAIMS.getFirst(), CLAIMS.getLast(), "DELETE " + POD);
    }

    @Test
    void afterAnInterruptionOfTheWait_itOnlyWaits_andFailsUnlessTheMemberServes() {
        begun();
        pod("node0", "{type: Ready, status: 'True'}");
        cluster.looking(POD);
        assertRefused(10, "did not serve within 1 s: looking for a leader");
        cluster.withClock(POD, FakeCluster.NOW);
        assertThat(replace().exitCode()).isZero();
        assertThat(deleted()).isEmpty();
    }

    @Test
    void aReadyNodeIsRefused() {
        node(1, "True");
        assertRefused(6, "on node node1, which is ready");
    }

    @Test
    void noQuorumIsRefused() {
        cluster.looking("myzk-zookeeper-0");
        assertRefused(4, "the other members have no quorum (1 of 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: host, labelSelector: {}}]}} | node0 runs myzk-zookeeper-0, which the anti-affinity
            affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node1]}]}]}}} | node0 does not match
            topologySpreadConstraints: [{maxSkew: 1, topologyKey: host, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}] | node0 would break the spread
            nodeSelector: {disk: ssd} | node0 has no label disk=ssd
            overhead: {memory: 17Gi} | node0 has too little free
            volumes: [{persistentVolumeClaim: {claimName: backup-myzk-zookeeper-1}}] | node0 cannot use the claim backup-
            """)
    void noFittingNodeIsRefused(String podSpec, String sentence) {
        set(podSpec);
        volume("backup", LOCAL);
        assertRefused(16, sentence);
        assertThat(cluster.done()).isEmpty();
    }

    @Test
    void theZoneThatNeedsANodeIsNamed() {
        for (int number = 0; number < 4; number++) {
            node(number, number == 1 ? "Unknown" : "True");
            cluster.edited(
                    "/api/v1/nodes/node" + number,
                    "metadata",
                    "labels",
                    Map.of(
                            "topology.kubernetes.io/zone",
                            List.of("a", "b", "c", "c").get(number)));
        }
        set(
                "topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]");

        assertRefused(16, "node3 would break the spread over zones; add a node in zone b, or bring the dead one back");
    }

    @ParameterizedTest
    @CsvSource({"409, 6, reports: why", "0, 14, did not take the order"})
    void aVoterThatDoesNotFenceTheOldPodStopsIt(int status, int exitCode, String sentence) {
        cluster.answeringOrders("myzk-zookeeper-2", new HttpGet.Answer(status, "why"));
        assertRefused(exitCode, sentence);
    }

    @Test
    void aMissingPermissionIsFoundBeforeAClaimIsDeleted() {
        volume("datadir", LOCAL);
        cluster.forbidding("delete pods");
        assertRefused(15, "you may not delete pods");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aQuorumThatEndsAfterTheQuestionStopsIt(int reads) {
        cluster.meanwhile("/pods?labelSelector", reads, () -> cluster.looking("myzk-zookeeper-0"));
        assertRefused(4, "no quorum");
    }

    @Test
    void aVolumeThatWasToBeKeptIsNotDeletedWithoutAnotherQuestion() {
        cluster.meanwhile("/pods?labelSelector", 2, () -> volume("datadir", LOCAL));
        assertRefused(2, "changed meanwhile");
    }

    @Test
    void withYes_theLogOfAScriptStillSaysWhatIsGivenUp() {
        volume("datadir", LOCAL);

        Run run = Run.of(Run.withCluster(state, cluster, ""), "member", "replace", POD, "--yes");

        assertThat(run.out())
                .contains("The claim datadir-myzk-zookeeper-1 is deleted")
                .doesNotContain("Continue?");
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void withoutAnAnswerNothingChanges() {
        assertThat(Run.of(Run.withCluster(state, cluster, ""), "member", "replace", POD)
                        .exitCode())
                .isEqualTo(2);
        assertThat(cluster.done()).isEmpty();
    }
}
