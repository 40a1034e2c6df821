package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stored value that the StatefulSet records as ignored does not change the pods. Chart 0.6.0 wrote the records here. */
class StillIgnoredTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String SET = "StatefulSet/myzk-zookeeper";
    private static final String OPENSHIFT = "global: {arkeeper: {cluster: {openShift: true}}}";
    private static final String GROUP = "podSecurityContext.fsGroup=fe675fe7";

    private Upgrades release = new Upgrades(MYZK);

    /** Installs with the values that had an effect, and returns the pods' spec. */
    private JsonElement installed(String values, String ignored) throws Exception {
        JsonElement pods = pods(release.upgrade(values, NOW));
        release.object(SET)
                .getAsJsonObject("metadata")
                .add("annotations", Yaml.document("arkeeper.io/ignored-values: " + ignored));
        return pods;
    }

    private static JsonElement pods(Manifest manifest) {
        return manifest.at(SET, "spec", "template");
    }

    private static JsonObject security(Manifest manifest) {
        return manifest.at(SET, "spec", "template", "spec", "securityContext").getAsJsonObject();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {podSecurityContext: {fsGroup: 1001}, containerSecurityContext: {runAsUser: 1001, runAsGroup: 0}} | containerSecurityContext.runAsGroup=5feceb66,containerSecurityContext.runAsUser=fe675fe7,podSecurityContext.fsGroup=fe675fe7
            securityContext: {enabled: true, fsGroup: 1001, runAsUser: 1001}    | securityContext.fsGroup=fe675fe7,securityContext.runAsUser=fe675fe7
            volumePermissions: {enabled: true}                                  | volumePermissions.enabled=b5bea41b
            global: {cattle: {systemDefaultRegistry: rancher.example}}          | global.cattle.systemDefaultRegistry=d833b4a8
            global: {compatibility: {openshift: {adaptSecurityContext: force}}} | OpenShift=32500d75
            global: {arkeeper: {cluster: {openShift: true}}}                    | OpenShift=929260ad
            """)
    void unchangedValues_changeNoPodInThreeUpgrades_butApplyToANewRelease(String values, String ignored)
            throws Exception {
        JsonElement before = installed("", ignored);

        for (int upgrade = 1; upgrade <= 3; upgrade++) {
            assertThat(pods(release.upgrade(values, NOW)))
                    .as("upgrade %d", upgrade)
                    .isEqualTo(before);
        }
        assertThat(pods(new Upgrades(MYZK).render(values, NOW))).isNotEqualTo(before);
    }

    @Test
    void aValueThatChangesOrIsAddedLater_applies() throws Exception {
        installed("", GROUP + ",podSecurityContext.runAsUser=fe675fe7");
        release.upgrade("podSecurityContext: {fsGroup: 1001, runAsUser: 1001}", NOW);

        JsonObject later =
                security(release.upgrade("podSecurityContext: {fsGroup: 7, runAsUser: '1001', runAsGroup: 8}", NOW));

        assertThat(List.of("runAsUser", "runAsGroup", "fsGroup"))
                .map(id -> later.get(id).getAsInt())
                .containsExactly(1000, 8, 7);
    }

    @Test
    void theNotes_sayHowToApplyIt() throws Exception {
        String values = "podSecurityContext: {fsGroup: 1001}";
        installed("", GROUP);
        assertThat(release.notes(values, NOW))
                .contains("WARNING: The chart that created this release ignored podSecurityContext.fsGroup,")
                .contains("annotate statefulset myzk-zookeeper arkeeper.io/ignored-values-' and upgrade again");
        release.upgrade(values, NOW);

        release.object(SET).getAsJsonObject("metadata").remove("annotations");

        assertThat(security(release.upgrade(values, NOW)).get("fsGroup").getAsInt())
                .isEqualTo(1001);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\nmerge: {pod: {spec: {securityContext: {runAsUser: 1000680000}}}}"})
    void aReleaseThatWasAdaptedToOpenShift_staysAdapted(String more) throws Exception {
        String values = OPENSHIFT + "\nreplicaCount: 3\npodSecurityContext: {fsGroup: 1001}" + more;
        JsonElement before = installed(values, GROUP);

        assertThat(pods(release.upgrade(values, NOW))).isEqualTo(before);
        assertThat(security(release.upgrade(values, NOW)).has("fsGroup")).isFalse();
    }

    @Test
    void keysThatADependencyLeftToItsParent_stayIgnored(@TempDir Path directory) throws Exception {
        release = new Upgrades(MYZK.of(ParentChart.in(directory)));
        JsonElement before =
                installed("zookeeper: {replicaCount: 3}", "extraObjects=a704a2d9,zookeeperConfig.tickTime=0604cd31");
        String values = "zookeeper: {replicaCount: 3, zookeeperConfig: {tickTime: 500}, extraObjects: [%s]}"
                .formatted("{apiVersion: v1, kind: A, metadata: {name: a}}");

        assertThat(pods(release.upgrade(values, NOW))).isEqualTo(before);
        assertThat(pods(release.upgrade(values, NOW))).isEqualTo(before);
        assertThat(release.render(values, NOW).objects()).doesNotContainKey("A/a");
    }

    @Test
    void theCommandsRendering_hasTheObjectsThatHelmApplies() throws Exception {
        installed("commonLabels: {team: a}", GROUP);
        String values = "commonLabels: {team: b}\npodSecurityContext: {fsGroup: 1001}\n";
        String facts =
                "global: {arkeeper: {cluster: {statefulSets: {myzk-zookeeper: %s}}}}".formatted(release.object(SET));

        assertThat(HELM.render(MYZK.with(values + facts)).differencesTo(release.render(values, NOW)))
                .isEmpty();
    }
}
