package io.arkeeper.cli.kube.preflight;

import static io.arkeeper.cli.kube.preflight.Facts.check;
import static io.arkeeper.cli.kube.preflight.SmallChart.CHART;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.preflight.Check.Fail;
import io.arkeeper.cli.kube.preflight.Check.Ok;
import io.arkeeper.cli.kube.preflight.Check.Warn;
import io.arkeeper.cli.kube.preflight.ClusterFacts.Quota;
import io.arkeeper.cli.kube.release.RenderedManifest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class QuotaCheckTest {

    @Test
    void aQuotaThatIsUsedUp() {
        Facts facts = new Facts();
        facts.quotas = Optional.of(List.of(new Quota(
                "small",
                Map.of("requests.memory", "10Gi", "pods", "10", "requests.storage", "200Gi"),
                Map.of("requests.memory", "4Gi", "pods", "8"),
                List.of())));

        assertThat(check("quota", facts))
                .isEqualTo(new Fail(
                        "quota",
                        "small leaves 2 of pods, 3 are needed; small leaves 6.0 GiB of requests.memory, 9.0 GiB are"
                                + " needed; raise the quota or request less"));
    }

    private static Check quota(Map<String, String> hard, String... replacements) {
        Facts facts = new Facts();
        facts.quotas = Optional.of(List.of(new Quota("small", hard, Map.of(), List.of())));
        return check("quota", facts, replacements);
    }

    @Test
    void everythingThatAQuotaCanLimitIsCounted() {
        String services = """
                apiVersion: v1
                kind: Service
                metadata: {name: a}
                spec: {type: LoadBalancer, ports: [{port: 1}, {port: 2}]}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: b}
                spec: {ports: [{port: 1}]}
                ---
                """;
        String limits = "limits: {cpu: 1, memory: 4Gi, ephemeral-storage: 2Gi}, requests: {ephemeral-storage: 1Gi, cpu";

        assertThat(quota(
                        Map.of(
                                "limits.cpu", "2",
                                "limits.memory", "11Gi",
                                "limits.ephemeral-storage", "5Gi",
                                "requests.ephemeral-storage", "2Gi"),
                        "requests: {cpu",
                        limits))
                .extracting(Check::sentence)
                .isEqualTo(
                        "small leaves 2 of limits.cpu, 3 are needed; small leaves 11.0 GiB of limits.memory, 12.0 GiB"
                                + " are needed; small leaves 2.0 GiB of requests.ephemeral-storage, 3.0 GiB are needed; small leaves"
                                + " 5.0 GiB of limits.ephemeral-storage, 6.0 GiB are needed; raise the quota or"
                                + " request less");
        assertThat(quota(Map.of(
                                "persistentvolumeclaims", "2",
                                "standard.storageclass.storage.k8s.io/requests.storage", "149Gi",
                                "standard.storageclass.storage.k8s.io/persistentvolumeclaims", "0",
                                "other.storageclass.storage.k8s.io/persistentvolumeclaims", "0",
                                "count/statefulsets.apps", "0",
                                "count/poddisruptionbudgets.policy", "1",
                                "secrets", "0"))
                        .sentence())
                .contains(
                        "small leaves 0 of count/statefulsets.apps, 1 are needed",
                        "small leaves 0 of secrets, 1 are needed",
                        "small leaves 2 of persistentvolumeclaims, 3 are needed",
                        "small leaves 149.0 GiB of standard.storageclass.storage.k8s.io/requests.storage, 150.0 GiB are needed",
                        "small leaves 0 of standard.storageclass.storage.k8s.io/persistentvolumeclaims, 3 are needed")
                .doesNotContain("other.storageclass", "poddisruptionbudgets");
        Requirements withServices = Requirements.of("myzk", RenderedManifest.of(services + CHART));
        Facts facts = new Facts();
        facts.quotas = Optional.of(List.of(new Quota(
                "small",
                Map.of(
                        "services",
                        "1",
                        "services.loadbalancers",
                        "0",
                        "services.nodeports",
                        "1",
                        "count/services",
                        "2"),
                Map.of(),
                List.of())));
        assertThat(check("quota", facts, withServices).sentence())
                .contains(
                        "small leaves 1 of services, 2 are needed",
                        "small leaves 0 of services.loadbalancers, 1 are needed",
                        "small leaves 1 of services.nodeports, 2 are needed")
                .doesNotContain("count/services");
    }

    @Test
    void whereALimitIsForcedPodsMustNameOne() {
        assertThat(quota(Map.of("limits.cpu", "100", "limits.memory", "100Gi")))
                .isEqualTo(new Warn(
                        "quota",
                        "small limits limits.cpu, small limits limits.memory, and the pods set none: they are"
                                + " refused unless a LimitRange sets a default; set it in resources"));
        assertThat(quota(Map.of("requests.cpu", "100"))).isEqualTo(new Ok("quota", "small leaves enough"));
    }

    private static Check scoped(QuotaScope scope, String... replacements) {
        Facts facts = new Facts();
        facts.quotas =
                Optional.of(List.of(new Quota("none", Map.of("pods", "0", "services", "0"), Map.of(), List.of(scope))));
        return check("quota", facts, replacements);
    }

    private static QuotaScope scope(String name, String operator, String... values) {
        return new QuotaScope(name, operator, List.of(values));
    }

    /** A common quota allows no pods without requests and limits. */
    @Test
    void aQuotaWithScopesCountsOnlyThePodsThatMeetThem() {
        String[] priority = {"      containers:", "      priorityClassName: high\n      containers:"};
        String[] neighbours = {"{topologyKey: host}", "{topologyKey: host, namespaceSelector: {}}"};
        String[] nothing = {"{requests: {cpu: 500m, memory: 3Gi}}", "{}"};

        assertThat(scoped(scope("BestEffort", "Exists"))).isInstanceOf(Ok.class);
        assertThat(scoped(scope("BestEffort", "Exists"), nothing)).isInstanceOf(Fail.class);
        assertThat(scoped(scope("Terminating", "Exists"))).isInstanceOf(Ok.class);
        assertThat(scoped(scope("PriorityClass", "In", "high"))).isInstanceOf(Ok.class);
        assertThat(scoped(scope("PriorityClass", "In", "high"), priority)).isInstanceOf(Fail.class);
        assertThat(scoped(scope("PriorityClass", "NotIn", "high"), priority)).isInstanceOf(Ok.class);
        assertThat(scoped(scope("PriorityClass", "DoesNotExist"), priority)).isInstanceOf(Ok.class);
        assertThat(scoped(scope("CrossNamespacePodAffinity", "Exists"))).isInstanceOf(Ok.class);
        assertThat(scoped(scope("CrossNamespacePodAffinity", "Exists"), neighbours))
                .isInstanceOf(Fail.class);
        assertThat(scoped(scope("VolumeAttributesClass", "In", "gold"))).isInstanceOf(Ok.class);
        assertThat(scoped(scope("NotBestEffort", "Exists")))
                .isEqualTo(new Fail("quota", "none leaves 0 of pods, 3 are needed; raise the quota or request less"));
    }

    @Test
    void podsWithoutAPriorityClassHaveTheUsualOne() {
        Facts facts = new Facts();
        facts.usualPriorityClass = Optional.of("normal");
        facts.quotas = Optional.of(List.of(
                new Quota("none", Map.of("pods", "0"), Map.of(), List.of(scope("PriorityClass", "In", "normal")))));

        assertThat(check("quota", facts)).isInstanceOf(Fail.class);
    }
}
