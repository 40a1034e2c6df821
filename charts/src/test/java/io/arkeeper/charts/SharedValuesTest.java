package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that Bitnami's chart has too adapt nothing else. */
class SharedValuesTest {

    private static final String SET = "StatefulSet/myzk-zookeeper";
    private static final String LABEL = "commonLabels: {team: a}\n";
    private static final String REQUEST_OF_THE_HEAP = "resources: {requests: {memory: 2Gi}}\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "commonLabels: {team: a}",
                "commonAnnotations: {}",
                "podSecurityContext: {fsGroup: 7}",
                "containerSecurityContext: {runAsUser: 7}",
                "volumePermissions: {enabled: false}",
                "extraObjects: []"
            })
    void theHeapStays(String shared) throws Exception {
        assertThat(member(HELM.render(MYZK.with(REQUEST_OF_THE_HEAP + shared))))
                .contains("-Xmx2G", "\"memory\":\"2Gi\"");
    }

    @Test
    void aTemplateInAnotherValue_andATagOfZooKeeper_stayAsWritten() throws Exception {
        Manifest manifest =
                HELM.render(MYZK.with(LABEL + "podAnnotations: {a: '{{ .Release.Name }}'}\nimage: {tag: 3.9.3}"));

        assertThat(manifest.at(SET, "spec", "template", "metadata", "annotations", "a")
                        .getAsString())
                .isEqualTo("{{ .Release.Name }}");
        assertThat(member(manifest)).contains("arkeeper/zookeeper:3.9.3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"service: {nodePort: 30000}", "podLabels: {app: shop}", "servrs: null", "heap: 4G"})
    void aMistake_isRefusedAsWithoutThem(String mistake) {
        assertThat(Refusal.problems(HELM, MYZK.with(LABEL + mistake)))
                .isNotEmpty()
                .isEqualTo(Refusal.problems(HELM, MYZK.with(mistake)));
    }

    @Test
    void anInvalidLabel_isNamedOnce_asTheUserWroteIt() {
        assertThat(Refusal.problems(HELM, MYZK.with("commonLabels: {team: two words}")))
                .singleElement()
                .asString()
                .startsWith("commonLabels.team is two words, expected a label's value");
    }

    @Test
    void noNoteSpeaksOfAnotherChart() throws Exception {
        Release release = MYZK.with(LABEL + REQUEST_OF_THE_HEAP + "heap: 1024m");

        assertThat(member(HELM.render(release))).contains("-Xmx1024m", "\"memory\":\"2Gi\"");
        assertThat(HELM.notes(release)).doesNotContain("another chart", "translated", "Bitnami");
    }

    @Test
    void amongValuesOfBitnami_andBelowAParent_theHeapIsStillAdapted(@TempDir Path directory) throws Exception {
        String values = "{commonLabels: {team: a}, resources: {requests: {memory: 2Gi}}%s}";
        Manifest amongOthers = HELM.render(MYZK.with(values.formatted(", replicaCount: 3")));
        Manifest belowParent =
                HELM.render(MYZK.of(ParentChart.in(directory)).with("zookeeper: " + values.formatted("")));

        assertThat(member(amongOthers)).contains("-Xmx1024m");
        assertThat(member(belowParent)).contains("-Xmx1024m");
        assertThat(belowParent
                        .at("Service/myzk-zookeeper", "spec", "ports", "0", "name")
                        .getAsString())
                .isEqualTo("tcp-client");
    }

    @Test
    void fieldsWithoutEffect_areNamedInTheNotes() throws Exception {
        assertThat(HELM.notes(MYZK.with("podSecurityContext: {fsGroup: 7, supplementalGroups: [8], sysctls: []}")))
                .contains("Values without effect\n  ignored: podSecurityContext.supplementalGroups (")
                .doesNotContain("fsGroup", "sysctls");
    }

    private static String member(Manifest manifest) {
        return manifest.at(SET, "spec", "template", "spec", "containers", "0").toString();
    }
}
