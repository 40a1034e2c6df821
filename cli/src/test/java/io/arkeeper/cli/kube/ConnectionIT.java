package io.arkeeper.cli.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.client.Kubeconfig;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.testing.Checkout;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The command's rendering knows what the chart reads from the cluster. */
final class ConnectionIT {

    private final FakeCluster cluster = new FakeCluster();

    private String render(String values) {
        Kubeconfig kubeconfig = new Kubeconfig("admin", "", Optional.empty(), Optional.empty(), "");
        return new Connection(cluster, kubeconfig, "prod", "")
                .render(
                        new ChartRenderer(Checkout.chart(), Optional.empty()),
                        new ReleaseName("myzk"),
                        new ChartValues(List.of(values)));
    }

    @Test
    void onOpenShift_thePodsHaveNoUser() {
        assertThat(render("")).contains("runAsUser: 1000");

        cluster.put("/apis/security.openshift.io/v1", "resources: [{name: securitycontextconstraints}]");

        assertThat(render("")).contains("runAsNonRoot").doesNotContain("runAsUser");
    }

    @Test
    void aReleaseThatIgnoresAStoredValue_keepsItsGroup() {
        String values = "podSecurityContext: {fsGroup: 1001}";
        assertThat(render(values)).contains("fsGroup: 1001");

        cluster.put("/apis/apps/v1/namespaces/prod/statefulsets/myzk-zookeeper", """
                metadata: {name: myzk-zookeeper, annotations: {arkeeper.io/ignored-values: podSecurityContext.fsGroup=fe675fe7}}
                spec: {template: {metadata: {annotations: {arkeeper.io/config-checksum: a}}}}
                """);

        assertThat(render(values)).contains("fsGroup: 1000");
    }
}
