package io.arkeeper.systemtest.kube.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.kube.MigratePage;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.OldChart;
import io.arkeeper.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps for a dependency in docs/migrate.md. The parent is called {@code old}, as {@link OldChart} needs. */
@Tag("cluster")
final class DependencyIT {

    @TempDir
    private Path directory;

    @Test
    void aParentKeepsItsAddressAndItsData() throws Exception {
        try (MigratePage page = MigratePage.open(directory)) {
            Namespace namespace = page.namespace();
            Path parent = parent();
            Path oldChart = Files.writeString(
                    parent.resolve("templates/zookeeper.yaml"), OldChart.BITNAMI.manifest(namespace, 1));
            page.run(steps(page, "install"));
            OldChart.awaitServing(namespace, 1);
            namespace.zkCli("old-zookeeper-0", "create", "/before", "old-data");

            Files.delete(oldChart);
            Files.createSymbolicLink(
                    Files.createDirectory(parent.resolve("charts")).resolve("zookeeper"), Checkout.chart());
            assertThat(page.run(steps(page, "preflight"))).contains("translated: replicaCount -> servers=1");
            String adopt = steps(page, "adopt");
            assertThat(page.run(1, adopt.lines().toList().getLast()))
                    .contains(adopt.lines().toList().getFirst().replace("-n zk", "-n " + namespace.name()));
            page.run(adopt);

            // Helm does not wait until kube-proxy has the Service's new port.
            String address = namespace.field("configmap/parent", ".data.address");
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> assertThat(namespace.zkCli("old-zookeeper-0", "-server", address, "get", "/before"))
                                    .contains("old-data"));
        }
    }

    /** Writes the parent without a ZooKeeper, and the values files of the page. */
    private Path parent() throws IOException {
        String small = Files.readString(
                Files.copy(directory.resolve("values.yaml"), directory.resolve("arkeeper-values.yaml")));
        String bitnami = "replicaCount: 1\ndataLogDir: /log\nservice: {port: 2182}\ncontainerPorts: {client: 2181}\n";
        Files.writeString(directory.resolve("zookeeper-values.yaml"), bitnami);
        Path parent = directory.resolve("old");
        Files.writeString(Files.createDirectories(parent.resolve("templates")).resolve("address.yaml"), """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: parent}
                data: {address: "{{ .Release.Name }}-zookeeper:{{ .Values.zookeeper.service.port }}"}
                """);
        Files.writeString(parent.resolve("Chart.yaml"), "{apiVersion: v2, name: old, version: 1.0.0}");
        Files.writeString(parent.resolve("values.yaml"), "zookeeper:\n" + (small + bitnami).indent(2));
        return parent;
    }

    private static String steps(MigratePage page, String block) throws IOException {
        return MigratePage.block(block)
                .replace("shop", "old")
                .replace("helm ", page.namespace().cluster().helm() + " ");
    }
}
