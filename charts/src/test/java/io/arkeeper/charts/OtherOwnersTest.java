package io.arkeeper.charts;

import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With Helm alone, a new ensemble does not get the clients or the budget of another one. */
class OtherOwnersTest {

    private static final Instant NOW = Instant.EPOCH;
    private static final String OWN_SET = "StatefulSet/myzk-zookeeper";
    private static final String BY_APP = "{selector: {app: zookeeper}, ports: [{port: 2181, targetPort: 2181}]}";

    private final Upgrades release = new Upgrades(MYZK);

    @BeforeEach
    void anotherEnsemble() {
        put("{kind: Pod, metadata: {name: zoo-0, labels: {app: zookeeper, tier: old}}}");
    }

    @Test
    void itsServiceAndItsBudget_areRefused_untilTheMembersHaveAnotherLabel() throws Exception {
        put("Service", "zoo", BY_APP);
        put(
                "PodDisruptionBudget",
                "zoo",
                "{selector: {matchExpressions: [{key: app, operator: In, values: [zookeeper]}]}}");

        assertThat(release.problems("", NOW))
                .containsExactly(
                        "the Service zoo selects the pod zoo-0 and the members, so some of its clients would reach the new ensemble instead;"
                                + " set appLabel to arkeeper, or narrow its selector, or set checkSelectors to false if that is intended",
                        "the PodDisruptionBudget zoo selects the pod zoo-0 and the members, and Kubernetes evicts no pod that has two budgets;"
                                + " set appLabel to arkeeper, or narrow its selector, or set checkSelectors to false if that is intended");
        assertThat(release.render("appLabel: arkeeper", NOW).objects()).containsKey(OWN_SET);
        assertThat(release.render("checkSelectors: false", NOW).objects()).containsKey(OWN_SET);
    }

    @Test
    void objectsForOneOfTheEnsembles_areNoProblem() throws Exception {
        put("Service", "theirs", "{selector: {app: zookeeper, tier: old}, ports: [{port: 2181}]}");
        put("Service", "ours", "{selector: {app: zookeeper, app.kubernetes.io/instance: myzk}, ports: [{port: 2181}]}");
        put("Service", "metrics", "{selector: {app: zookeeper}, ports: [{port: 9141, targetPort: metrics}]}");
        put("Service", "manual", "{ports: [{port: 2181}]}");
        put("PodDisruptionBudget", "all", "{selector: {}}");
        put("{kind: Service, metadata: {name: parent, annotations: {meta.helm.sh/release-name: myzk}}, spec: " + BY_APP
                + "}");

        assertThat(release.render("", NOW).objects()).containsKey(OWN_SET);
    }

    @Test
    void aServiceThatNamesTheRelease_isRefusedOnlyIfOtherPodsServeItsPort() throws Exception {
        String pod =
                "{kind: Pod, metadata: {name: other, labels: {app.kubernetes.io/instance: myzk}}, spec: {containers: [{ports: [{containerPort: %d}]}]}}";
        put("Service", "mine", "{selector: {app.kubernetes.io/instance: myzk}, ports: [{port: 2181}]}");
        put(pod.formatted(80));
        assertThat(release.render("", NOW).objects()).containsKey(OWN_SET);

        put(pod.formatted(2181));
        assertThat(release.problems("", NOW))
                .singleElement()
                .asString()
                .startsWith("the Service mine selects the pod other");
    }

    @Test
    void anUpgradeAndAnAdoption_areNotRefused() throws Exception {
        release.upgrade("", NOW);
        put("Service", "zoo", BY_APP);
        assertThat(release.render("logLevel: WARN", NOW).objects()).containsKey(OWN_SET);

        release.uninstall();
        anotherEnsemble();
        put("Service", "zoo", BY_APP);
        put("{kind: ConfigMap, metadata: {name: myzk-adoption}}");
        assertThat(release.render("", NOW).objects()).containsKey(OWN_SET);
    }

    @Test
    void podsWithTheMembersLabels_areRefused() {
        put(
                "StatefulSet",
                "copy",
                "{template: {metadata: {labels: {app: zookeeper, app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: myzk}}}}");

        assertThat(release.problems("", NOW))
                .singleElement()
                .asString()
                .startsWith("the Service myzk-zookeeper would also select the pods of the StatefulSet copy;");
    }

    @Test
    void podsThatRepelTheMembers_areNamedInTheNotes() throws Exception {
        put(
                "Pod",
                "broker",
                "{affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: zookeeper}}}]}}}");

        assertThat(release.notes("", NOW))
                .contains(
                        "WARNING: the required anti-affinity of the pod broker selects the members, which stay Pending unless there are"
                                + " other nodes; set appLabel to arkeeper.");
    }

    @Test
    void theOtherLabel_keepsTheOldPodsInTheServices_andCannotBeTakenBack() throws Exception {
        Manifest before = release.upgrade("", NOW);
        Manifest after = release.upgrade("appLabel: arkeeper", NOW);

        var selector = after.at("Service/myzk-zookeeper-headless", "spec", "selector")
                .getAsJsonObject()
                .entrySet();
        assertThat(before.at(OWN_SET, "spec", "template", "metadata", "labels")
                        .getAsJsonObject()
                        .entrySet())
                .containsAll(selector);
        assertThat(after.at(OWN_SET, "spec", "template", "metadata", "labels")
                        .getAsJsonObject()
                        .entrySet())
                .containsAll(selector);
        assertThat(after.at("Pod/myzk-zookeeper-test", "metadata", "labels")
                        .getAsJsonObject()
                        .entrySet()
                        .containsAll(selector))
                .isFalse();
        assertThat(release.problems("", NOW))
                .singleElement()
                .asString()
                .startsWith("appLabel is zookeeper, expected arkeeper");
    }

    private void put(String kind, String name, String spec) {
        put("{kind: %s, metadata: {name: %s}, spec: %s}".formatted(kind, name, spec));
    }

    private void put(String yaml) {
        release.put(Yaml.document(yaml).getAsJsonObject(), NOW);
    }
}
