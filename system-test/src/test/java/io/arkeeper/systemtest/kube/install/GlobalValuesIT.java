package io.arkeeper.systemtest.kube.install;

import static io.arkeeper.systemtest.kube.Namespace.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.kube.Cluster;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Checkout;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Global values of a parent chart apply to an existing release. */
@Tag("cluster")
final class GlobalValuesIT {

    private static List<Cluster> clusters;

    @BeforeAll
    static void requireCluster() {
        clusters = Cluster.requireEachHelm();
    }

    /** Kubernetes cannot change the class of an existing StatefulSet, but a parent chart may ask for another one. */
    @Test
    void upgrade_keepsTheStorageClassOfTheVolumes() {
        for (Cluster cluster : clusters) {
            try (Namespace namespace = cluster.namespace("values")) {
                namespace.begin("zk", SMALL, "servers: 1");

                cluster.helm(
                        SMALL + "\nservers: 1\nglobal: {storageClass: other, imagePullSecrets: [registry]}",
                        "upgrade",
                        "zk",
                        Checkout.chart().toString(),
                        "-n",
                        namespace.name(),
                        "-f",
                        "-");

                String set = "statefulset/zk-zookeeper";
                assertThat(namespace.field(set, ".spec.volumeClaimTemplates[0].spec.storageClassName"))
                        .isEmpty();
                assertThat(namespace.field(set, ".spec.template.spec.imagePullSecrets[0].name"))
                        .isEqualTo("registry");
            }
        }
    }
}
