package io.arkeeper.charts;

import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An upgrade that would restart a member while the others are no quorum is refused, and a repair is not. */
class BareQuorumTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String SET = "StatefulSet/myzk-zookeeper";

    private Upgrades release = new Upgrades(MYZK);

    /** Installs the release, and gives it a status in which only the last {@code ready} pods are ready. */
    private void running(String values, int ready) throws Exception {
        int replicas = release.upgrade(values, NOW).at(SET, "spec", "replicas").getAsInt();
        release.object(SET)
                .add(
                        "status",
                        Yaml.document("{readyReplicas: %d, currentRevision: a, updateRevision: a}".formatted(ready)));
        pod(replicas - 1, "True");
    }

    private void pod(int ordinal, String ready) {
        String pod = """
                kind: Pod
                metadata: {name: myzk-zookeeper-%d}
                status: {conditions: [{type: Ready, status: '%s'}]}
                """.formatted(ordinal, ready);
        release.put(Yaml.document(pod).getAsJsonObject(), NOW);
    }

    private void assertAccepted(String values) {
        assertThatCode(() -> release.render(values, NOW)).doesNotThrowAnyException();
    }

    @Test
    void theRefusal_namesTheChange_theRepair_andTheValueThatOverridesIt() throws Exception {
        running("", 2);

        assertThat(release.problems("heap: 1G", NOW))
                .containsExactly(
                        "StatefulSet myzk-zookeeper has 2 of 3 pods ready, and this upgrade restarts them"
                                + " because spec.containers[0].args[0] changes, which would cost the quorum; wait until all are"
                                + " ready. If this upgrade is the repair, add --set"
                                + " merge.statefulSet.spec.updateStrategy.type=OnDelete, delete the pods that are not ready, and"
                                + " set that value to RollingUpdate once they are. To accept the outage, set checkQuorum to false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: 3                           | 2 | logLevel: DEBUG                 | metadata.annotations.arkeeper.io/config-checksum
            nodeSelector: {disk: ssd}            | 2 | servers: 3                      | spec.nodeSelector.disk
            tolerations: [{operator: Exists}]    | 2 | servers: 3                      | spec.tolerations
            servers: 5                           | 3 | {servers: 5, podLabels: {a: b}} | metadata.labels.a
            resources: {requests: {memory: 4Gi}} | 2 | servers: 3                      | spec.containers[0].resources.requests.memory
            """)
    void addedChangedAndRemovedFields_areRefused(String installed, int ready, String upgraded, String path)
            throws Exception {
        running(installed, ready);

        assertThat(release.problems(upgraded, NOW)).singleElement().asString().contains("because " + path + " changes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{heap: 1G, checkQuorum: false}",
                "{heap: 1G, merge: {statefulSet: {spec: {updateStrategy: {type: OnDelete}}}}}",
                "{heap: 1G, merge: {statefulSet: {spec: {updateStrategy: {rollingUpdate: {partition: 3}}}}}}",
                "{heap: 1G, servers: 0}",
                "{servers: 5, chroots: [{path: /a}]}",
                "resources: {requests: {cpu: 0.5, memory: 3072Mi}}"
            })
    void whatRestartsNoPodOrIsOverridden_isAccepted(String values) throws Exception {
        running("", 2);

        assertAccepted(values);
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "3, 1", "3, 0", "5, 4", "1, 1", "1, 0"})
    void withASpareOrWithoutAQuorum_aRestartIsAccepted(int servers, int ready) throws Exception {
        running("servers: " + servers, ready);

        assertAccepted("{heap: 1G, servers: %d}".formatted(servers));
    }

    @Test
    void theCommandsCopyOfTheChart_leavesTheCheckToTheCommand(@TempDir Path directory) throws Exception {
        Files.writeString(ChartCopy.in(directory).resolve("files/quorum-checked"), "true");
        release = new Upgrades(MYZK.of(directory));
        running("", 2);

        assertAccepted("heap: 1G");
    }

    @Test
    void aRolloutThatTheCommandHolds_isNotStartedWhileThatIsUnsafe() throws Exception {
        running("merge: {statefulSet: {spec: {updateStrategy: {type: OnDelete}}}}", 2);
        release.object(SET).getAsJsonObject("status").addProperty("updateRevision", "b");
        release.object(SET)
                .getAsJsonObject("metadata")
                .add("annotations", Yaml.document("arkeeper.io/rollout-hold: quorum"));

        assertThat(release.problems("", NOW))
                .singleElement()
                .asString()
                .contains("would cost the quorum", "arkeeper upgrade");
        release.object(SET).getAsJsonObject("status").addProperty("updatedReplicas", 3);
        assertAccepted("");
    }

    @Test
    void aRolloutThatIsStuck_canBeCorrected() throws Exception {
        running("", 2);
        release.object(SET).getAsJsonObject("status").addProperty("updateRevision", "b");

        assertAccepted("heap: 1G");
    }

    @Test
    void aRolloutThatHasReplacedAllPods_isNotInProgress() throws Exception {
        running("", 2);
        release.object(SET).getAsJsonObject("status").addProperty("updateRevision", "b");
        release.object(SET).getAsJsonObject("status").addProperty("updatedReplicas", 3);

        assertThat(release.problems("heap: 1G", NOW)).singleElement().asString().contains("would cost the quorum");
    }

    @Test
    void valuesForARepair_areWarnedOfWhileTheyAreSet() throws Exception {
        assertThat(release.notes(
                        "{checkQuorum: false, merge: {statefulSet: {spec: {updateStrategy: {type: OnDelete}}}}}", NOW))
                .contains("WARNING: checkQuorum is false", "WARNING: The update strategy is OnDelete");
    }

    @Test
    void anotherUser_isRefusedWhileMembersServe_unlessItGetsTheFiles() throws Exception {
        String user = "containerSecurityContext: {runAsUser: 1001}\n";
        running("", 3);

        assertThat(release.problems(user, NOW)).singleElement().asString().contains("files of user 1000");
        assertAccepted(user + "volumePermissions: {enabled: true}");
        assertAccepted(user + "podSecurityContext: {fsGroup: 1001}");

        release.object(SET).getAsJsonObject("status").addProperty("updateRevision", "b");
        assertAccepted(user);
    }

    @Test
    void ifTheLastPodIsDown_theRolloutBeginsWithIt_unlessItIsRemoved() throws Exception {
        running("servers: 5", 3);
        pod(4, "False");

        assertAccepted("{servers: 5, heap: 1G}");
        assertThat(release.problems("{servers: 3, heap: 1G}", NOW)).hasSize(1);
    }

    @Test
    void fieldsThatKubernetesAdds_areNoChange() throws Exception {
        running("", 2);
        JsonObject template = release.object(SET).getAsJsonObject("spec").getAsJsonObject("template");
        JsonObject spec = template.getAsJsonObject("spec");
        template.getAsJsonObject("metadata")
                .getAsJsonObject("annotations")
                .addProperty("kubectl.kubernetes.io/restartedAt", "2026-01-01T00:00:00Z");
        spec.addProperty("dnsPolicy", "ClusterFirst");
        spec.addProperty("serviceAccount", "myzk-zookeeper");

        assertAccepted("");
        spec.addProperty("dnsPolicy", "Default");
        assertThat(release.problems("", NOW)).singleElement().asString().contains("spec.dnsPolicy changes");
    }
}
