package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.CHART;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stays the same from one rendering to the next, when the ensemble grows, and when only the chart changes. */
class StabilityTest {

    private static final String STATEFUL_SET = "StatefulSet/myzk-zookeeper";

    @TempDir
    Path directory;

    @Test
    void renderingTwice_givesTheSameBytes() throws Exception {
        String once = HELM.template(MYZK);
        String again = HELM.template(MYZK);

        assertThat(again).isEqualTo(once);
    }

    /** YAML 1.1 and 1.2 read a leading zero differently. */
    @Test
    void numbers_haveNoLeadingZero() throws Exception {
        assertThat(
                        HELM.template(
                                MYZK.with(
                                        "{tls: {enabled: true}, auth: {users: {existingSecret: people}, quorum: {existingSecret: members}}}")))
                .contains("defaultMode: 288")
                .doesNotContainPattern(": 0[0-9]+\\s");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 7})
    void anotherNumberOfServers_doesNotChangeThePods(int servers) throws Exception {
        assertThat(podTemplate(HELM.render(MYZK.with("servers: " + servers))))
                .isEqualTo(podTemplate(HELM.render(MYZK)));
    }

    @Test
    void observersAndVoters_doNotChangeEachOther() throws Exception {
        Manifest before = HELM.render(MYZK.with("observers: 1"));
        Manifest after = HELM.render(MYZK.with("{servers: 5, observers: 3}"));

        assertThat(podTemplate(before)).isEqualTo(podTemplate(HELM.render(MYZK)));
        assertThat(before.differencesTo(after))
                .containsExactlyInAnyOrder(
                        "StatefulSet/myzk-zookeeper spec.replicas: 3 -> 5",
                        "StatefulSet/myzk-zookeeper-observer spec.replicas: 1 -> 3",
                        "PodDisruptionBudget/myzk-zookeeper spec.minAvailable: 2 -> 4",
                        "ConfigMap/myzk-zookeeper data[ensemble.properties].servers: 3 -> 5",
                        "ConfigMap/myzk-zookeeper data[ensemble.properties].observers: 1 -> 3");
    }

    @Test
    void anotherMinAvailable_doesNotChangeThePods() throws Exception {
        assertThat(podTemplate(HELM.render(MYZK.with("{servers: 5, minAvailable: 3}"))))
                .isEqualTo(podTemplate(HELM.render(MYZK)));
    }

    @Test
    void aNewVersionOfTheChartWithTheSameImage_changesOnlyLabelsOfTheObjectsThemselves() throws Exception {
        Path next = ChartCopy.withFile(
                directory,
                "Chart.yaml",
                chart -> chart.replace("version: " + Checkout.version(), "version: 99.0.0+b")
                        .replace("appVersion: 3.10.0", "appVersion: 3.10.9"));

        List<String> differences = HELM.render(MYZK)
                .differencesTo(HELM.render(MYZK.of(next).with("image: {tag: " + Checkout.imageTag() + "}")));

        List<String> expected = new ArrayList<>();
        for (String object : HELM.render(MYZK).objects().keySet()) {
            if (object.equals("Pod/myzk-zookeeper-test")) {
                continue; // each helm test creates it again
            }
            expected.add(object + " metadata.labels[app.kubernetes.io/version]: " + Checkout.imageTag() + " -> 3.10.9-"
                    + Checkout.version());
            expected.add(object + " metadata.labels[helm.sh/chart]: zookeeper-" + Checkout.version()
                    + " -> zookeeper-99.0.0_b");
        }
        assertThat(differences).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void chroots_doNotChangeThePods() throws Exception {
        assertThat(podTemplate(HELM.render(MYZK.with("chroots: [{path: /solr}]"))))
                .isEqualTo(podTemplate(HELM.render(MYZK)));
    }

    @Test
    void applications_doNotChangeThePods_notEvenTheFirst() throws Exception {
        assertThat(podTemplate(HELM.render(MYZK.with("applications: {solr: {path: /solr, quota: {znodes: 9}}}"))))
                .isEqualTo(podTemplate(HELM.render(MYZK)));
    }

    @Test
    void renderingEverythingTwice_givesTheSameBytes() throws Exception {
        assertThat(HELM.template(MYZK.with(StrictFieldsTest.EVERYTHING)))
                .isEqualTo(HELM.template(MYZK.with(StrictFieldsTest.EVERYTHING)));
    }

    /** With these functions, a rendering depends on more than the values, or has side effects. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "lookup",
                "helm.sh/hook",
                ".Capabilities",
                "randAlpha",
                "randNumeric",
                "randBytes",
                "genCA",
                "genSelfSigned",
                "genSigned",
                "genPrivateKey",
                "uuidv4",
                "htpasswd",
                "now",
                "getHostByName",
                ".Release.IsInstall",
                ".Release.IsUpgrade",
                ".Release.Revision",
                "tpl"
            })
    void templates_areFunctionsOfTheValues(String forbidden) throws IOException {
        assertThat(actionsOfAllTemplates())
                .noneMatch(action -> action.matches("(?s).*(?<![a-zA-Z.])\\Q" + forbidden + "\\E\\b.*"));
    }

    @Test
    void helpers_doNotChangeValues() throws IOException {
        assertThat(actionsOfAllTemplates())
                .noneMatch(
                        action -> action.matches(
                                "(?s).*\\b(set|unset|merge|mergeOverwrite|mustMerge|mustMergeOverwrite)\\s+\\(?\\$?\\.Values.*"));
    }

    /**
     * The first three make certificates, and keep those that are in the cluster. The next ones prepare the values before
     * other templates read them, keep the storage class, read objects from the cluster if there is one, and render values
     * that are templates.
     */
    private static final Set<Path> EXCEPT = Set.of(
            Path.of("_authority.tpl"),
            Path.of("_issue.tpl"),
            Path.of("_certificates.tpl"),
            Path.of("_globals.tpl"),
            Path.of("_claims.tpl"),
            Path.of("_cluster.tpl"),
            Path.of("_templated_values.tpl"));

    private static JsonElement podTemplate(Manifest manifest) {
        return manifest.at(STATEFUL_SET, "spec", "template");
    }

    private static List<String> actionsOfAllTemplates() throws IOException {
        List<String> actions = new ArrayList<>();
        try (Stream<Path> files = Files.walk(CHART.resolve("templates"))) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(file -> !EXCEPT.contains(file.getFileName()))
                    .toList()) {
                String withoutComments = Files.readString(file).replaceAll("(?s)\\{\\{-? ?/\\*.*?\\*/ ?-?}}", "");
                Pattern.compile("(?s)\\{\\{.*?}}")
                        .matcher(withoutComments)
                        .results()
                        .forEach(action -> actions.add(action.group()));
            }
        }
        assertThat(actions).hasSizeGreaterThan(100);
        return actions;
    }
}
