package io.arkeeper.systemtest.kube.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.AgedCertificates;
import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.ImageName;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.ManualPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The years of an ensemble with the production values, by the manual's commands. At each step an application with TLS
 * and a password works, or {@code doctor} says why not. It cordons a node, which {@code ARKEEPER_TEST_CHANGES_CLUSTER}
 * allows.
 */
@Tag("cluster")
@Tag("alone") // it cordons a node, and certificates end within a minute
final class YearsIT {

    private static final ManualPage BACKUP = ManualPage.of("backup.md");
    private static final String HELM_UPGRADE =
            "helm upgrade myzk %s -n zk --reset-then-reuse-values".formatted(Checkout.chart());
    private static final String PRINT_SECRET = "arkeeper application secret solr -n zk | kubectl -n search apply -f -";

    @TempDir
    private Path directory;

    private Namespace ensemble;
    private Namespace search;
    private ApplicationPod solr;

    @ParameterizedTest
    @MethodSource("io.arkeeper.systemtest.kube.Cluster#requireEachHelm")
    void anApplicationOutlivesItsCertificates_aDrainedNode_andTheNamespace(Cluster cluster) throws Exception {
        if (Cluster.variable("ARKEEPER_TEST_CHANGES_CLUSTER").isEmpty()) {
            throw Cluster.skip("it cordons a node; set ARKEEPER_TEST_CHANGES_CLUSTER=true");
        }
        try (Namespace applications = cluster.namespace("years-search")) {
            search = applications;
            try (Namespace first = cluster.namespace("years")) {
                ensemble = first;
                install();
                renewInTime_butForgetTheApplication();
                upgradeWithAPendingPod();
                letTheCertificatesExpire();
                repair();
                follow(BACKUP.section("## Keep these outside the cluster"));
                run("arkeeper backup now -n zk");
            }
            try (Namespace second = new Namespace(cluster, ensemble.name() + "-new")) {
                recoverIn(second);
            }
        }
    }

    private void install() throws Exception {
        Files.writeString(
                directory.resolve("site.yaml"),
                Namespace.SMALL
                        + ImageName.ofTests().map(ImageName::asValues).orElse("")
                        + "applications: {solr: {path: /solr}}");
        run("helm install myzk %1$s -n zk -f %1$s/values-production.yaml -f site.yaml --wait --timeout 8m"
                .formatted(Checkout.chart()));
        solr = new ApplicationPod(search, ensemble.image("myzk"));
        ManualPage toS3 = BACKUP.section("## Back up to S3");
        Files.writeString(
                directory.resolve("backup.yaml"),
                toS3.blocks("yaml")
                        .getFirst()
                        .replace("s3.example.com", MinioPod.start(search, solr.image(), directory)));
        run(PRINT_SECRET);
        follow(toS3);
        solr.restart();
        awaitWrite("installed");
    }

    private void renewInTime_butForgetTheApplication() throws Exception {
        Instant end = Instant.now().plusSeconds(75);
        AgedCertificates.endAt(ensemble, end);
        syncSecrets();
        run(PRINT_SECRET);
        solr.restart();
        awaitDoctor("[warning certificate]", "[warning client-certificate]");

        assertThat(run(HELM_UPGRADE)).contains("arkeeper application secret solr");
        syncSecrets();
        eventually(() -> assertThat(run("arkeeper doctor -n zk"))
                .doesNotContain("[warning certificate]")
                .contains("[warning client-certificate]", "arkeeper application secret solr"));
        assertThat(run("arkeeper status -n zk")).containsPattern("certificate of a connected client .*solr");

        eventually(() -> assertThat(Instant.now()).isAfter(end));
        assertThat(solr.run("ls /").output()).contains("ConnectionLoss");
        awaitDoctor("[critical client-certificate-expired]");

        follow(ManualPage.of("security.md").section("### Renew the chart's certificates"));
        solr.restart();
        awaitWrite("renewed");
    }

    private void upgradeWithAPendingPod() {
        String upgrade = "arkeeper upgrade -n zk -y --set logLevel=WARN";
        String node = ensemble.field("pod/myzk-zookeeper-0", ".spec.nodeName");
        Map<String, String> serving = ensemble.pods("myzk");
        serving.remove("myzk-zookeeper-0");
        run("kubectl cordon " + node);
        try {
            ensemble.deletePods("myzk-zookeeper-0");
            awaitDoctor("[warning pod-unschedulable]", "2 of 3 voters serve");

            assertThat(attempt(HELM_UPGRADE + " --set logLevel=WARN").output()).contains("UPGRADE FAILED", "quorum");
            assertThat(attempt(upgrade + " --timeout 20").exitCode()).isEqualTo(10);

            assertThat(ensemble.pods("myzk")).containsAllEntriesOf(serving);
            awaitWrite("drained");
            awaitDoctor("[warning roll-unfinished]");
        } finally {
            run("kubectl uncordon " + node);
        }
        run(upgrade);
        assertThat(ensemble.pods("myzk").values()).doesNotContainAnyElementsOf(serving.values());
        awaitWrite("upgraded");
        awaitDoctor("No problem was found.");
    }

    private void letTheCertificatesExpire() throws Exception {
        AgedCertificates.endAt(ensemble, Instant.now().plusSeconds(30));
        syncSecrets();
        awaitDoctor("[critical certificate-expired]", "arkeeper upgrade");
        assertThat(solr.run("ls /").output()).contains("ConnectionLoss");
        eventually(() -> assertThat(ensemble.kubectl("get", "events")).contains("CertificateExpired"));

        Map<String, String> pods = ensemble.pods("myzk");
        assertThat(attempt("arkeeper roll -n zk").exitCode()).isNotZero();
        assertThat(ensemble.pods("myzk")).isEqualTo(pods);
        assertThat(attempt("arkeeper application secret solr -n zk").exitCode()).isEqualTo(2);

        ensemble.deletePods("myzk-zookeeper-1");
        eventually(() -> assertThat(ensemble.pods("myzk").get("myzk-zookeeper-1"))
                .as("its id and its restarts")
                .matches("\\S+ [1-9]\\d*"));
    }

    private void repair() {
        assertThat(follow(ManualPage.of("troubleshoot.md").section("## Expired certificates")))
                .contains("arkeeper application secret solr");
        run(ManualPage.of("security.md")
                .section("### Renew the chart's certificates")
                .commands()
                .getLast());
        solr.restart();
        awaitWrite("repaired");
        // The pod that could not start keeps its restarts if the kubelet has started it again before the upgrade
        // replaced it.
        eventually(() -> assertThat(run("arkeeper doctor -n zk"))
                .contains("3 of 3 voters serve")
                .doesNotContainPattern("(?m)^\\[(?!warning restarted]\\nmyzk-zookeeper-1 )"));
    }

    /** The application gets the new address, and nothing else. */
    private void recoverIn(Namespace second) {
        String address =
                run("kubectl -n search exec solr -- cat connect-string").replace(ensemble.name(), second.name());
        ensemble = second;
        String recipe = String.join(
                        "", BACKUP.section("## Recover from a total loss").blocks("sh"))
                .replace("zk2", second.name())
                .replace("arkeeper install myzk", "helm install --wait myzk " + Checkout.chart());
        assertThat(run(recipe)).doesNotContain("cannot connect");
        run("kubectl -n search patch secret %s -p '{\"stringData\": {\"connect-string\": \"%s\"}}'"
                .formatted(ApplicationPod.SECRET, address.strip()));

        solr.restart();
        awaitWrite("recovered");
        assertThat(solr.run("ls /").output()).contains("[drained, installed, recovered, renewed, repaired, upgraded]");
        run(HELM_UPGRADE);
        awaitDoctor("No problem was found.");
    }

    /** A change of a pod makes the kubelet update its Secrets at once, and not within a minute. */
    private void syncSecrets() {
        ensemble.kubectl("annotate", "pods", "--all", "--overwrite", "synced=" + Instant.now());
    }

    private void awaitWrite(String step) {
        eventually(() -> assertThat(solr.run("create /" + step).output())
                .containsAnyOf("Created /" + step, "Node already exists"));
    }

    private void awaitDoctor(String... words) {
        eventually(() -> assertThat(attempt("arkeeper doctor -n zk").output()).contains(words));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(3))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(assertion);
    }

    private String follow(ManualPage section) {
        return run(String.join("", section.blocks("sh")));
    }

    private String run(String script) {
        return new ManualShell(directory, ensemble).run(script.replace("-n search", "-n " + search.name()));
    }

    private Program.Ended attempt(String script) {
        return new ManualShell(directory, ensemble).attempt(script);
    }
}
