package io.arkeeper.systemtest.kube.adopt;

import static io.arkeeper.systemtest.kube.MigratePage.block;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.kube.MigratePage;
import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.systemtest.kube.OldChart;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Volumes move in with the commands of docs/migrate.md. */
@Tag("cluster")
final class AdoptVolumesIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"BITNAMI", "PRAVEGA"})
    void volumesAreBoundToTheMembersDespiteInterruptions_andGivenBack(OldChart chart) throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            Namespace namespace = page.namespace();
            chart.install(namespace, 3);
            Map<String, String> old = page.volumes();
            String volume = "pv/" + old.get("data-old-zookeeper-1");

            page.interrupt(block("volumes"), "checking the volumes", "moved the volume", "installing myzk");
            page.run(block("volumes"));

            assertThat(page.volumes().values()).containsExactlyInAnyOrderElementsOf(old.values());
            assertThat(namespace.field(volume, ".spec.persistentVolumeReclaimPolicy"))
                    .isEqualTo("Retain");
            assertThat(namespace.zkCli("myzk-zookeeper-0", "-server", "old-zookeeper", "get", "/before"))
                    .contains("old-data");
            namespace.zkCli("myzk-zookeeper-0", "set", "/before", "new-data");

            page.run(block("back"));

            OldChart.awaitServing(namespace, 3);
            assertThat(page.volumes()).isEqualTo(old);
            assertThat(namespace.field(volume, ".spec.persistentVolumeReclaimPolicy"))
                    .isEqualTo("Delete");
            assertThat(namespace.zkCli("old-zookeeper-1", "get", "/before")).contains("new-data");
        }
    }

    @Test
    void claimsOfAnUninstalledReleaseKeepTheirNames() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            Namespace namespace = page.namespace();
            OldChart.INCUBATOR_0_4.install(namespace, 3);
            Map<String, String> old = page.volumes();
            namespace.kubectl("delete", "statefulsets,services,networkpolicies", "--all", "--cascade=orphan");

            page.run(block("volumes").replace("myzk", "old"));

            assertThat(page.volumes()).isEqualTo(old);
            assertThat(page.run("arkeeper zk old -n zk -- get /before")).contains("old-data");
        }
    }

    @Test
    void aStandaloneServerIsCopied_andThenScaled() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            Namespace namespace = page.namespace();
            OldChart.INCUBATOR_2.install(namespace, 1);
            Map<String, String> old = page.volumes();
            assertThat(page.run(5, block("live"))).contains("is a standalone server");

            page.run(block("volumes") + " --copy");
            page.run(block("scale"));

            assertThat(page.volumes()).hasSize(4).containsAllEntriesOf(old);
            assertThat(namespace.zkCli("myzk-zookeeper-2", "get", "/before")).contains("old-data");
        }
    }

    @Test
    void filesOfAPlainServerMoveIn() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            OldChart.INCUBATOR_2.install(page.namespace(), 1);
            page.run(
                    "mkdir files; kubectl -n zk exec old-zookeeper-0 -c zookeeper -- tar -C /v -cf - . | tar -C files -xf -");

            page.run(block("files") + " --yes");

            assertThat(page.namespace().zkCli("myzk-zookeeper-0", "get", "/before"))
                    .contains("old-data");
        }
    }

    @Test
    void usersAndKeystoresOfBitnamisChartBecomeSecrets() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            page.run("""
                    kubectl -n zk create secret generic old-zookeeper-client-auth --from-literal=server-password=first,second
                    keytool -genkeypair -keyalg EC -dname CN=old -storetype JKS -keystore zookeeper.keystore.jks \\
                        -storepass changeit -keypass changeit
                    cp zookeeper.keystore.jks zookeeper.truststore.jks""");

            assertThat(page.run(block("users"))).contains("first,second");
            page.run(block("keystores").replace("=...", "=changeit"));

            assertThat(page.run("openssl pkey -in tls.key -pubout"))
                    .isEqualTo(page.run("openssl x509 -in tls.crt -pubkey -noout"));
        }
    }
}
