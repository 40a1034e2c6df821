package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How the rules and the dashboard follow the release. {@code AlertRulesST} and {@code PrometheusST} evaluate them. */
class AlertsTest {

    private static final String RULES = "prometheusRule: {enabled: true}";

    /** By the names of the alerts. */
    static Map<String, JsonObject> rules(Release release) throws Helm.RefusedByHelm {
        Map<String, JsonObject> rules = new LinkedHashMap<>();
        for (JsonElement rule : HELM.render(release)
                .at("PrometheusRule/myzk-zookeeper", "spec", "groups", "0", "rules")
                .getAsJsonArray()) {
            rules.put(rule.getAsJsonObject().get("alert").getAsString(), rule.getAsJsonObject());
        }
        return rules;
    }

    @Test
    void onlyNineAlerts_areCritical() throws Exception {
        assertThat(rules(MYZK.with(RULES)).values())
                .filteredOn(rule -> rule.getAsJsonObject("labels")
                        .get("severity")
                        .getAsString()
                        .equals("critical"))
                .extracting(rule -> rule.get("alert").getAsString())
                .containsExactly(
                        "ZooKeeperHasNoLeader",
                        "ZooKeeperHasTwoLeaders",
                        "ZooKeeperCannotLoseAMember",
                        "ZooKeeperVolumeAlmostFull",
                        "ZooKeeperDataDiffer",
                        "ZooKeeperTreesDiffer",
                        "ZooKeeperRefusesGrowth",
                        "ZooKeeperCertificateExpired",
                        "ZooKeeperClientCertificateExpired");
    }

    @Test
    void everySeriesInARule_isOfThisEnsemble() throws Exception {
        assertThat(rules(MYZK.with(RULES)).values()).allSatisfy(rule -> {
            String expr = rule.get("expr").getAsString();
            assertThat(expr.replaceAll("\\w+\\{namespace=\"default\", pod=~?\"myzk-zookeeper-[^}]*}", ""))
                    .isNotEqualTo(expr)
                    .doesNotContain("{", "$")
                    .doesNotContainPattern("\\b[a-z]+_[a-z_]+\\b(?! ?\\()");
        });
    }

    @Test
    void limitsAndTheBackupsHours_areInTheRules() throws Exception {
        Map<String, JsonObject> rules = rules(MYZK.with(RULES + """

                limits: {outstandingRequests: 20000000}
                backup: {target: 'file:///backup', existingClaim: a, snapshotHours: 6, verifyHours: 0}
                """));

        assertThat(rules.get("ZooKeeperIsOverloaded").toString()).contains("0.8 * 20000000 /");
        assertThat(rules.get("ZooKeeperBackupSnapshotIsOld").toString()).contains("2 * 6 * 3600");
        assertThat(rules).doesNotContainKey("ZooKeeperBackupIsNotVerified");
    }

    @Test
    void theManualsExample_renders() throws Exception {
        String example = Files.readString(Path.of("..", "docs", "monitoring.md"))
                .split("```yaml\n")[1]
                .split("```")[0];

        assertThat(rules(MYZK.with(example))).containsKey("ManySessions").doesNotContainKey("ZooKeeperWatchesGrow");
    }

    @Test
    void withAllAlertsOff_theListIsEmpty() throws Exception {
        String values = "prometheusRule: {enabled: true, disabled: %s}"
                .formatted(rules(MYZK.with(RULES)).keySet());

        assertThat(rules(MYZK.with(values))).isEmpty();
    }

    @Test
    void wrongValues_areRefusedTogether() {
        assertThat(Refusal.problems(HELM, MYZK.with("""
                prometheusRule:
                  disabled: [ZooKeeperMember]
                  for: {NoLeader: 1m, ZooKeeperMemberIsDown: soon}
                  severity: {Other: page}
                  alertLabels: {severity: page, my-team: a}
                  thresholds: {heapPercent: 100}
                  extraRules: [{alert: A}]
                """)))
                .extracting(problem -> problem.split("[,;]")[0])
                .containsExactlyInAnyOrder(
                        "prometheusRule.disabled has ZooKeeperMember",
                        "prometheusRule.for has NoLeader",
                        "prometheusRule.for.ZooKeeperMemberIsDown is soon",
                        "prometheusRule.severity has Other",
                        "prometheusRule.alertLabels has severity",
                        "prometheusRule.alertLabels.my-team is not a valid key",
                        "prometheusRule.thresholds.heapPercent is 100",
                        "prometheusRule.extraRules[0].expr is missing");
    }

    @Test
    void dashboardsOfTwoEnsembles_doNotReplaceEachOther() throws Exception {
        JsonObject one = dashboard("one", "");
        JsonObject other = dashboard("other", "observers: 1");

        assertThat(one.get("uid")).isNotEqualTo(other.get("uid"));
        assertThat(one.get("title").getAsString()).isEqualTo("ZooKeeper one/myzk-zookeeper");
        assertThat(one.get("panels").toString())
                .contains("myzk-zookeeper-[0-9]+")
                .doesNotContain("observer-");
        assertThat(other.get("panels").toString()).contains("myzk-zookeeper-(observer-)?[0-9]+");
        assertThat(other.getAsJsonObject("templating").getAsJsonArray("list"))
                .extracting(JsonElement::getAsJsonObject)
                .extracting(variable -> variable.get("name").getAsString() + "="
                        + variable.get("query").getAsString())
                .containsExactly("datasource=prometheus", "namespace=other", "ensemble=myzk-zookeeper");
    }

    private static JsonObject dashboard(String namespace, String values) throws Helm.RefusedByHelm {
        return JsonParser.parseString(HELM.render(MYZK.in(namespace).with("dashboard: {enabled: true}\n" + values))
                        .at("ConfigMap/myzk-zookeeper-dashboard", "data", namespace + "_myzk-zookeeper.json")
                        .getAsString())
                .getAsJsonObject();
    }
}
