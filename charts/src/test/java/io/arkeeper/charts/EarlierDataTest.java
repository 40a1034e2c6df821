package io.arkeeper.charts;

import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A parent's release that had another ZooKeeper chart never gets an empty ensemble by accident. */
class EarlierDataTest {

    private static final Instant NOW = Instant.EPOCH;
    private static final String OWN_SET = "StatefulSet/myzk-zookeeper";
    private static final String CONFIG = "ConfigMap/myzk-zookeeper";
    private static final String FILE = "earlier-claims.properties";
    private static final String BY_NAME = "claim=data-myzk-zookeeper-0\n";

    private Upgrades release;

    @BeforeEach
    void parent(@TempDir Path directory) {
        release = new Upgrades(MYZK.of(ParentChart.in(directory)));
        release.installAnotherChart();
    }

    @ParameterizedTest
    @CsvSource({"myzk-zookeeper, ''", "renamed, ' --set fullnameOverride=myzk-zookeeper'"})
    void aStatefulSetOfTheRelease_mustBeAdopted(String name, String option) {
        statefulSet(name, "myzk");

        assertThat(release.problems("", NOW))
                .singleElement()
                .asString()
                .contains("'arkeeper adopt " + name + " myzk -n default --volumes --dependency -f arkeeper-values.yaml"
                        + option + "'");
    }

    @Test
    void claimsWithoutAStatefulSet_mustBeAdoptedOrGivenUp() throws Exception {
        claim("data-myzk-zookeeper-0", "");
        claim("data-myzk-zookeeper-1", "");
        claim("data-bitnami-0", "app.kubernetes.io/instance: myzk, app.kubernetes.io/component: zookeeper");
        claim("data-incubator-0", "release: myzk, app: zookeeper");

        assertThat(release.problems("", NOW))
                .map(problem -> problem.replaceFirst(".*'arkeeper adopt (\\S+) .*", "$1"))
                .containsExactly("myzk-zookeeper", "bitnami", "incubator");
        assertThat(release.render("zookeeper: {startEmpty: true}", NOW).objects())
                .containsKey(OWN_SET);
    }

    /** Listing claims needs a right that Helm does not need otherwise. */
    @Test
    void anInstallationLooksForClaims_onlyWithValuesOfAnotherChart() throws Exception {
        release.uninstall();
        claim("data-myzk-zookeeper-0", "");

        assertThat(release.render("", NOW).objects()).containsKey(OWN_SET);
        assertThat(release.problems("zookeeper: {replicaCount: 3}", NOW))
                .singleElement()
                .asString()
                .contains("would start without the data of myzk-zookeeper");
    }

    @Test
    void objectsOfOtherReleasesAndApplications_areNoProblem() throws Exception {
        statefulSet("other-zookeeper", "other");
        claim("data-other-zookeeper-0", "release: other, app: zookeeper");
        claim("data-myzk-solr-0", "release: myzk, app: solr");

        assertThat(release.render("", NOW).objects()).containsKey(OWN_SET);
    }

    /** Argo CD has no lookup, so the members must look. */
    @Test
    void membersOfADependency_mayListClaims_unlessStartEmptyIsSet() throws Exception {
        Manifest rendered = release.render("", NOW);

        assertThat(rendered.at(CONFIG, "data", FILE).getAsString()).isEqualTo(BY_NAME + "release=myzk\n");
        assertThat(rulesForClaims(rendered))
                .containsExactly(
                        Yaml.document("{apiGroups: [''], resources: [persistentvolumeclaims], verbs: [get, list]}"));

        Manifest startsEmpty = release.render("zookeeper: {startEmpty: true}", NOW);
        assertThat(startsEmpty.at(CONFIG, "data").getAsJsonObject().keySet()).doesNotContain(FILE);
        assertThat(rulesForClaims(startsEmpty)).isEmpty();
    }

    @Test
    void otherMembers_mayGetOneClaim_unlessTheValuesAreOfAnotherChart() throws Exception {
        Manifest rendered = InProcessHelm.HELM.render(MYZK);

        assertThat(rendered.at(CONFIG, "data", FILE).getAsString()).isEqualTo(BY_NAME);
        assertThat(rulesForClaims(rendered))
                .containsExactly(
                        Yaml.document(
                                "{apiGroups: [''], resources: [persistentvolumeclaims], resourceNames: [data-myzk-zookeeper-0], verbs: [get]}"));
        assertThat(InProcessHelm.HELM
                        .render(MYZK.with("replicaCount: 3"))
                        .at(CONFIG, "data", FILE)
                        .getAsString())
                .isEqualTo(BY_NAME + "release=myzk\n");
    }

    /** Their data are gone at each restart of all pods, so an old claim would stop them each time. */
    @Test
    void ephemeralMembers_lookForNoClaim() throws Exception {
        Manifest rendered = InProcessHelm.HELM.render(MYZK.with("ephemeral: true"));

        assertThat(rendered.at(CONFIG, "data").getAsJsonObject().keySet()).doesNotContain(FILE);
        assertThat(rulesForClaims(rendered)).isEmpty();
    }

    private static List<JsonElement> rulesForClaims(Manifest rendered) {
        return rendered.at("Role/myzk-zookeeper", "rules").getAsJsonArray().asList().stream()
                .filter(rule -> rule.toString().contains("persistentvolumeclaims"))
                .toList();
    }

    @Test
    void anUnfinishedAdoption_isRefused() {
        adoption("PREPARING");

        assertThat(release.problems("", NOW))
                .containsExactly(
                        "the adoption of myzk-zookeeper is not finished; run the same 'arkeeper adopt' command again");
    }

    @Test
    void afterAnAdoption_onlyTheFirstStartMustFitItsClaims() throws Exception {
        adoption("MOVED");

        assertThat(release.problems("", NOW))
                .singleElement()
                .asString()
                .startsWith(
                        "the members would use 3 claims datadir-myzk-zookeeper-N, but 'arkeeper adopt' has prepared 1 claim datadir-myzk-zookeeper-N;");
        release.upgrade("zookeeper: {replicaCount: 1}", NOW);
        assertThat(release.render("", NOW).at(OWN_SET, "spec", "replicas").getAsInt())
                .isEqualTo(3);
    }

    /** With --copy, so the old claim stays. */
    private void adoption(String step) {
        claim("data-myzk-zookeeper-0", "");
        claim("datadir-myzk-zookeeper-0", "");
        JsonElement record = Yaml.document("""
                old: myzk-zookeeper
                step: %s
                newSet: {metadata: {name: myzk-zookeeper}, spec: {replicas: 1, volumeClaimTemplates: [{metadata: {name: datadir}}]}}
                """.formatted(step));
        put("{kind: ConfigMap, metadata: {name: myzk-adoption}, data: {adoption.json: '%s'}}".formatted(record));
    }

    private void statefulSet(String name, String ofRelease) {
        put("""
                kind: StatefulSet
                metadata: {name: %s, annotations: {meta.helm.sh/release-name: %s}}
                spec: {replicas: 1, template: {spec: {containers: [{name: zookeeper}]}}}
                """.formatted(name, ofRelease));
    }

    private void claim(String name, String labels) {
        put("{kind: PersistentVolumeClaim, metadata: {name: %s, labels: {%s}}}".formatted(name, labels));
    }

    private void put(String yaml) {
        release.put(Yaml.document(yaml).getAsJsonObject(), NOW);
    }
}
