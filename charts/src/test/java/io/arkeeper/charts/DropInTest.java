package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart in a parent that was written for Bitnami's chart. */
class DropInTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: 5                                       | 5 myzk-zookeeper 2181 2181 2181 | client=2181
            replicaCount: 1, nameOverride: zoo               | 1 myzk-zoo 2181 2181 2181       | tcp-client=2181
            replicaCount: 3, servers: 5, service: {port: 80} | 5 myzk-zookeeper 2181 80 2181   | tcp-client=2181 tcp-80=80
            service: {ports: {client: 2182}}                 | 3 myzk-zookeeper 2182 2182 2182 | tcp-client=2182
            containerPorts: {client: 2182}                   | 3 myzk-zookeeper 2182 2182 2182 | tcp-client=2182 tcp-2181=2181
            service: {port: 2181}, clientPort: 2182          | 3 myzk-zookeeper 2182 2181 2182 | tcp-client=2182 tcp-2181=2181
            """)
    void theParent_readsNamesAndPortsThatTheServiceHas(String values, String read, String ports) throws Exception {
        Path parent = ParentChart.withTemplate(directory, """
                {{- $zk := .Values.zookeeper }}
                kind: ConfigMap
                metadata: {name: parent}
                data:
                  read: {{ $zk.replicaCount }} {{ include "zookeeper.fullname" .Subcharts.zookeeper }}
                    {{ $zk.containerPorts.client }} {{ $zk.service.port }} {{ $zk.service.ports.client }}
                    {{- if or $zk.auth.client.enabled $zk.tls.client.enabled $zk.metrics.enabled }} on{{ end }}
                """);

        Manifest manifest = HELM.render(MYZK.of(parent).with("zookeeper: {" + values + "}"));

        assertThat(manifest.at("ConfigMap/parent", "data", "read").getAsString())
                .isEqualTo(read);
        assertThat(manifest.at("Service/" + read.split(" ", -1)[1], "spec", "ports")
                        .getAsJsonArray())
                .map(JsonElement::getAsJsonObject)
                .map(port -> port.get("name").getAsString() + "=" + port.get("port"))
                .containsExactly(ports.split(" "));
    }

    @Test
    void theParentsOwnKeys_reachIt() throws Exception {
        Path parent = ParentChart.withTemplate(directory, """
                kind: ConfigMap
                metadata:
                  name: {{ with .Values.zookeeper }}{{ .basePath }}{{ .service.scheme }}{{ .persistence.mountPath }}{{ end }}
                """);

        assertThat(HELM.render(
                                MYZK.of(parent)
                                        .with(
                                                "zookeeper: {basePath: a, service: {scheme: b}, persistence: {mountPath: c}, server: ''}"))
                        .objects())
                .containsKey("ConfigMap/abc");
    }

    @Test
    void misspeltKeys_areRefusedAmongBitnamisValues() {
        Release release = MYZK.of(ParentChart.in(directory))
                .with("zookeeper: {persistence: {sizes: 1Gi}, replicaCont: 3, servrs: 5, tls: {active: true}}");

        assertThat(Refusal.problems(HELM, release))
                .containsExactly(
                        "unknown value 'persistence.sizes': did you mean 'persistence.size'?",
                        "unknown value 'replicaCont': did you mean 'replicaCount'?",
                        "unknown value 'servrs': did you mean 'servers'?",
                        "tls.active is not a value of this chart; remove it ('helm show values' lists all values)");
    }

    /** If this fails, a template includes zookeeper.NAME and must include arkeeper.NAME. */
    @Test
    void theParentsNamedTemplates_doNotReplaceThoseOfTheChart() throws Exception {
        StringBuilder definitions = new StringBuilder();
        for (String name : List.of(
                "name",
                "fullname",
                "labels",
                "selectorLabels",
                "image",
                "serviceAccountName",
                "storageClass",
                "connectString",
                "serviceConnectString")) {
            definitions.append(
                    "{{ define \"zookeeper.%s\" }}{{ fail \"the parent's %s\" }}{{ end }}".formatted(name, name));
        }
        Release parent = MYZK.of(ParentChart.withTemplate(directory, definitions.toString()));

        assertThat(HELM.render(MYZK.with(StrictFieldsTest.EVERYTHING))
                        .differencesBesidesClaimSearch(
                                HELM.render(parent.with("zookeeper:\n" + StrictFieldsTest.EVERYTHING.indent(2)))))
                .isEmpty();
    }
}
