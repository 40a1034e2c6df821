package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ConfigMap that the leader writes. A tool that applies a rendering changes only the fields that the rendering has. */
class RecordTest {

    private static final String RECORD = "ConfigMap/myzk-zookeeper-record";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "rbac: {create: false}",
                "{observers: 1, ephemeral: true, commonLabels: {a: b}}",
                "merge: {configMap: {immutable: true, data: {a: b}}}"
            })
    void itIsAlwaysRendered_andHasOnlyMetadata(String values) throws Exception {
        assertThat(HELM.render(MYZK.with(values)).object(RECORD).keySet())
                .containsExactlyInAnyOrder("apiVersion", "kind", "metadata");
    }

    @Test
    void whatTheLeaderWrote_changesNoRendering() throws Exception {
        Upgrades release = new Upgrades(MYZK);
        release.upgrade("", Instant.EPOCH);
        Manifest before = release.render("", Instant.EPOCH);

        release.put(
                Yaml.document("{kind: ConfigMap, metadata: {name: myzk-zookeeper-record}, data: {record: written}}")
                        .getAsJsonObject(),
                Instant.EPOCH);

        assertThat(before.objects()).containsKey(RECORD);
        assertThat(before.differencesTo(release.render("", Instant.EPOCH))).isEmpty();
    }

    @Test
    void membersMayGetAndPatchIt() throws Exception {
        assertThat(HELM.render(MYZK).at("Role/myzk-zookeeper", "rules").getAsJsonArray())
                .filteredOn(rule -> rule.toString().contains("configmaps"))
                .containsExactly(
                        Yaml.document(
                                "{apiGroups: [''], resources: [configmaps], resourceNames: [myzk-zookeeper-record], verbs: [get, patch]}"));
    }
}
