package io.arkeeper.systemtest.kube.chart;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static io.arkeeper.systemtest.kube.Namespace.SMALL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Arkeeper;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.OldChart;
import io.arkeeper.systemtest.kube.ServiceAccountLogin;
import io.arkeeper.testing.Checkout;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Objects of other owners that select or repel the members are found, and the ways out that are printed work. */
@Tag("cluster")
final class OverlapIT {

    private static final String RELEASE = "myzk";
    private static final String MEMBER = RELEASE + "-zookeeper-0";
    private static final String CHART = Checkout.chart().toString();
    private static final String ONE = SMALL_SET + ",servers=1";
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final int CLUSTER_UNFIT = 16;

    private static final String SERVICE_AND_BUDGET = """
            apiVersion: v1
            kind: Service
            metadata: {name: zoo}
            spec: {selector: {app: zookeeper}, ports: [{port: 2181}]}
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: zoo}
            spec: {minAvailable: 0, selector: {matchLabels: {app: zookeeper}}}
            """;

    private static Cluster cluster;
    private static String image;

    @BeforeAll
    static void requireCluster() {
        cluster = Cluster.require();
        image = Cluster.variable("ARKEEPER_TEST_IMAGE")
                .orElseGet(() -> first("image: \"(.*)\"", cluster.helm("", "template", CHART)));
    }

    static List<Cluster> eachHelm() {
        return Cluster.requireEachHelm();
    }

    @Test
    void aServiceAndABudgetOfAnotherEnsemble_areRefused_andThePrintedPatchesNarrowThem() {
        try (Namespace namespace = cluster.namespace("narrow")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            cluster.apply(namespace.name(), pod("zoo-0", "{app: zookeeper, tier: old}", "") + SERVICE_AND_BUDGET);

            Program.Ended refused = arkeeper.run("install", "--set", ONE);
            assertThat(refused.exitCode()).as(refused.output()).isEqualTo(CLUSTER_UNFIT);
            assertThat(namespace.kubectl("get", "statefulsets,secrets", "-o", "name"))
                    .isEmpty();

            for (String kind : List.of("services", "poddisruptionbudgets")) {
                String patch = first("(kubectl -n \\S+ patch " + kind + ".*')", refused.output());
                assertThat(Program.run(List.of("sh", "-c", patch), "").exitCode())
                        .as(patch)
                        .isZero();
            }
            succeed(arkeeper, "install", "--set", ONE);
            assertThat(endpoints(namespace, "zoo")).doesNotContain(MEMBER);
            assertThat(succeed(arkeeper, "doctor")).doesNotContain("zoo ");
            succeed(arkeeper, "roll");
        }
    }

    @Test
    void aRunningEnsembleInTheServiceOfAnother_isFound_andLeavesItWithoutLosingData() {
        try (Namespace namespace = cluster.namespace("leave")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            namespace.install(RELEASE, SMALL, "antiAffinity: soft");
            namespace.zkCli(MEMBER, "create", "/kept", "yes");
            cluster.apply(namespace.name(), pod("zoo-0", "{app: zookeeper}", "") + SERVICE_AND_BUDGET);
            await().atMost(DEADLINE).until(() -> endpoints(namespace, "zoo").contains(MEMBER));

            String found = succeed(arkeeper, "doctor");
            assertThat(found).contains("The Service zoo selects app=zookeeper", "The PodDisruptionBudget zoo selects");
            namespace.upgrade(RELEASE, SMALL, "antiAffinity: soft", "test: {timeoutSeconds: 200}");

            succeed(arkeeper, "upgrade", "--yes", "--set", first("`upgrade --set (appLabel=\\w+)`", found));
            await().atMost(DEADLINE).until(() -> !endpoints(namespace, "zoo").contains(RELEASE));
            assertThat(succeed(arkeeper, "doctor")).doesNotContain("zoo ");
            assertThat(namespace.zkCli(MEMBER, "get", "/kept").lines()).contains("yes");
            namespace.test(RELEASE);
            assertThat(cluster.tryHelm("", "upgrade", RELEASE, CHART, "-n", namespace.name(), "--set", SMALL_SET)
                            .output())
                    .contains("appLabel is zookeeper, expected arkeeper");
            assertThat(succeed(arkeeper, "uninstall", "--delete-data", "--yes")).contains("Deleted datadir-" + MEMBER);
        }
    }

    @Test
    void podsOfAnotherNamespaceThatRepelTheMembers_areNamed() {
        try (Namespace namespace = cluster.namespace("repelled");
                Namespace other = cluster.namespace("repelling")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            String affinity = """
                    affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
                        {topologyKey: kubernetes.io/hostname, namespaces: [%s], labelSelector: {matchLabels: {app: zookeeper}}}]}}""".formatted(namespace.name()).replace("\n", "");
            cluster.kubectl("get", "nodes", "-o", "name")
                    .lines()
                    .map(node -> node.replace("node/", ""))
                    .forEach(node ->
                            cluster.apply(other.name(), pod("on-" + node, "{}", affinity + "\n  nodeName: " + node)));

            Program.Ended refused = arkeeper.run("preflight", "--set", ONE);
            assertThat(refused.exitCode()).as(refused.output()).isEqualTo(CLUSTER_UNFIT);
            assertThat(refused.output()).contains("in namespace " + other.name() + " selects app=zookeeper");

            namespace.begin(RELEASE, SMALL, "servers: 1", "antiAffinity: soft");
            await().atMost(DEADLINE)
                    .ignoreExceptionsInstanceOf(AssertionError.class)
                    .until(() -> namespace
                            .field("pod/" + MEMBER, ".status.conditions")
                            .contains("anti-affinity"));
            String found = arkeeper.run("doctor").output();
            assertThat(found).contains("in namespace " + other.name()).doesNotContain("antiAffinity=soft");

            succeed(arkeeper, "upgrade", "--yes", "--set", first("`upgrade --set (appLabel=\\w+)`", found));
        }
    }

    @Test
    void anAdoption_isRefusedWhileTheOldPodsRepelTheMembers_butNotForTheOldServices() {
        try (Namespace namespace = cluster.namespace("adopts")) {
            String old = OldChart.BITNAMI
                    .manifest(namespace, 3)
                    .replace("selector: {app: zookeeper, release: old}", "selector: {app: zookeeper}")
                    .replace("      terminationGracePeriodSeconds: 1800\n", """
                                  terminationGracePeriodSeconds: 0
                                  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: zookeeper}}}]}}
                            """);
            cluster.apply(namespace.name(), old);
            OldChart.awaitServing(namespace, 3);
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);

            Program.Ended refused = arkeeper.run("adopt", "old-zookeeper", "--set", SMALL_SET, "--follow-only");

            assertThat(refused.exitCode()).as(refused.output()).isEqualTo(CLUSTER_UNFIT);
            assertThat(refused.output())
                    .contains(
                            "error: selectors: the required anti-affinity of the pods old-zookeeper-0",
                            "Nothing was changed")
                    .doesNotContain("selectors: the Service");
            assertThat(namespace.kubectl("get", "statefulsets", "-o", "name")).doesNotContain(RELEASE);
        }
    }

    @Test
    void aPolicyThatDeniesAll_isRefused_andThePrintedValuesLetTheEnsembleForm() {
        try (Namespace namespace = cluster.namespace("denied")) {
            Arkeeper arkeeper = new Arkeeper(namespace, RELEASE);
            cluster.apply(namespace.name(), """
                    apiVersion: networking.k8s.io/v1
                    kind: NetworkPolicy
                    metadata: {name: deny}
                    spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
                    """);
            String values = SMALL_SET + ",antiAffinity=soft";

            Program.Ended refused = arkeeper.run("preflight", "--set", values);
            assertThat(refused.exitCode()).as(refused.output()).isEqualTo(CLUSTER_UNFIT);

            succeed(
                    arkeeper,
                    "install",
                    "--set",
                    values,
                    "--set",
                    first("add `--set (networkPolicy\\S+)`", refused.output()));
            assertThat(succeed(arkeeper, "doctor")).doesNotContain("NetworkPolicy");
        }
    }

    @ParameterizedTest
    @MethodSource("eachHelm")
    void helmAlone_refusesAServiceOfAnotherEnsemble(Cluster with) {
        try (Namespace namespace = with.namespace("helm")) {
            with.apply(namespace.name(), pod("zoo-0", "{app: zookeeper}", "") + SERVICE_AND_BUDGET);

            Program.Ended refused = with.tryHelm("", "install", RELEASE, CHART, "-n", namespace.name(), "--set", ONE);
            assertThat(refused.output())
                    .contains(
                            "the Service zoo selects the pod zoo-0 and the members",
                            "the PodDisruptionBudget zoo",
                            "set appLabel to arkeeper");

            namespace.install(RELEASE, SMALL, "servers: 1", "appLabel: arkeeper");
            assertThat(endpoints(namespace, "zoo")).doesNotContain(MEMBER);
            assertThat(endpoints(namespace, RELEASE + "-zookeeper-headless")).contains(MEMBER);
        }
    }

    @Test
    void aUserWhoMayNotListServices_canInstall() {
        try (Namespace namespace = cluster.namespace("unlisted")) {
            cluster.apply(namespace.name(), pod("zoo-0", "{app: zookeeper}", "") + """
                    {apiVersion: v1, kind: ServiceAccount, metadata: {name: installer}}
                    ---
                    apiVersion: rbac.authorization.k8s.io/v1
                    kind: Role
                    metadata: {name: installer}
                    rules:
                      - {apiGroups: ["*"], resources: ["*"], verbs: [get, create, update, patch, delete]}
                      - {apiGroups: ["*"], resources: [secrets, statefulsets, pods, persistentvolumeclaims, events, poddisruptionbudgets], verbs: [list]}
                    ---
                    apiVersion: rbac.authorization.k8s.io/v1
                    kind: RoleBinding
                    metadata: {name: installer}
                    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: installer}
                    subjects: [{kind: ServiceAccount, name: installer}]
                    """);
            ServiceAccountLogin login = ServiceAccountLogin.of(namespace, "installer");
            for (Cluster with : eachHelm()) {
                Program.Ended denied = login.run(file -> with.tryHelm(
                        "",
                        "install",
                        RELEASE,
                        CHART,
                        "-n",
                        namespace.name(),
                        "--dry-run=server",
                        "--kubeconfig",
                        file));
                assertThat(denied.output()).contains("set checkSelectors to false", "services is forbidden");
                Program.Ended allowed = login.run(file -> with.tryHelm(
                        "checkSelectors: false",
                        "install",
                        RELEASE,
                        CHART,
                        "-n",
                        namespace.name(),
                        "--dry-run=server",
                        "--kubeconfig",
                        file,
                        "-f",
                        "-"));
                assertThat(allowed.exitCode()).as(allowed.output()).isZero();
            }

            Program.Ended installed = login.run(
                    file -> new Arkeeper(namespace, RELEASE).run("install", "--set", ONE, "--kubeconfig", file));

            assertThat(installed.exitCode()).as(installed.output()).isZero();
            assertThat(installed.output())
                    .containsPattern("warn +selectors +you may not list services, networkpolicies");
        }
    }

    private static String pod(String name, String labels, String more) {
        return """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, labels: %s}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers: [{name: main, image: "%s", command: [sleep, "3600"]}]
                  %s
                ---
                """.formatted(name, labels, image, more);
    }

    private static String endpoints(Namespace namespace, String service) {
        return namespace.kubectl(
                "get",
                "endpointslices",
                "-l",
                "kubernetes.io/service-name=" + service,
                "-o",
                "jsonpath={..targetRef.name}");
    }

    private static String first(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .findFirst()
                .map((MatchResult found) -> found.group(1))
                .orElseThrow(() -> new AssertionError("no " + regex + " in: " + text));
    }

    /** One member serves with exit code 3, because it cannot be lost. */
    private static String succeed(Arkeeper arkeeper, String... words) {
        Program.Ended ended = arkeeper.run(words);
        assertThat(ended.exitCode()).as(ended.output()).isIn(words[0].equals("doctor") ? List.of(0, 3) : List.of(0));
        return ended.output();
    }
}
