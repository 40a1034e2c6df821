package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values in other notations: empty, in other units, as text. Each renders the same as the usual notation. */
@Tag("integration")
class WrittenValuesTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    storage: 0.5Gi                          | storage: "0.5Gi"
                    storage: 4e9                            | storage: 4000000000
                    storage: '4e9'                          | storage: 4000000000
                    storage: 50 GB                          | storage: 50G
                    storage: 50gib                          | storage: 50Gi
                    txnLog: {storage: .5Ti}                 | txnLog: {storage: 0.5Ti}
                    resources: {requests: {memory: 4GiB}}   | resources: {requests: {memory: 4Gi}}
                    resources: {requests: {cpu: '.5'}}      | resources: {requests: {cpu: 0.5}}
                    heap: 1Gi                               | heap: 1G
                    heap: 1GB                               | heap: 1G
                    heap: 1.5Gi                             | heap: 1536m
                    heap: 1073741824                        | heap: 1g
                    servers: "5"                            | servers: 5
                    clientPort: '02182'                     | clientPort: 2182
                    ephemeral: 'yes'                        | ephemeral: true
                    rbac: {create: 'True'}                  | rbac: {create: true}
                    tickTimeMs: 1s                          | tickTimeMs: 1000
                    terminationGracePeriodSeconds: 2m       | terminationGracePeriodSeconds: 120
                    purgeHours: 1d                          | purgeHours: 24
                    limits: {requestBytes: 2Mi}             | limits: {requestBytes: 2097152}
                    limits: {words: 'srvr, ruok'}           | limits: {words: [srvr, ruok]}
                    podMonitor: {enabled: true, interval: 0.5m}  | podMonitor: {enabled: true, interval: 30s}
                    tls: {enabled: true, existingSecret: a, certManager: {duration: 90d}} | tls: {enabled: true, existingSecret: a}
                    podAnnotations: {prometheus.io/port: 8080, prometheus.io/scrape: true} | podAnnotations: {prometheus.io/port: '8080', prometheus.io/scrape: 'true'}
                    nodeSelector: {disk: 1}                 | nodeSelector: {disk: '1'}
                    extraEnv: [{name: A, value: 1}]         | extraEnv: [{name: A, value: '1'}]
                    image: {tag: 20260101}                  | image: {tag: '20260101'}
                    imagePullSecrets: [a, {name: b}]        | imagePullSecrets: [{name: a}, {name: b}]
                    chroots: [/solr]                        | chroots: [{path: /solr}]
                    """)
    void notation_rendersTheSame(String other, String usual) throws Exception {
        assertThat(HELM.render(MYZK.with(usual)).differencesTo(HELM.render(MYZK.with(other))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{servers: , storageClass: , heap: , image: {tag: , repository: ''}}",
                "{tolerations: , nodeSelector: , resources: , merge: , limits: {words: }}",
                "{tolerations: {}, nodeSelector: [], affinity: [], servers: '', logFormat: ''}",
                "{resources: {requests: }, tls: {certManager: {issuerRef: }}}",
                "{tolerations: [null], podLabels: {a: }, global: }"
            })
    void emptyValue_isItsDefault(String values) throws Exception {
        assertThat(HELM.render(MYZK).differencesTo(HELM.render(MYZK.with(values))))
                .isEmpty();
    }

    /** Helm removes a default if the value is null, but not always in a subchart. */
    @Test
    void emptySectionsAtAnyDepth_areTheirDefaults() throws Exception {
        JsonObject defaults = Yaml.document(Files.readString(Release.CHART.resolve("values.yaml")))
                .getAsJsonObject();
        Release parent = MYZK.of(ParentChart.in(directory));
        for (int depth = 1; depth <= 4; depth++) {
            JsonObject empty = emptied(defaults, depth);
            // An empty CPU request means no request.
            JsonObject expected = new JsonObject();
            if (depth > 2) {
                expected.add("resources", Yaml.document("{requests: {cpu: null}}"));
            }
            if (depth > 3) {
                expected.add("test", Yaml.document("{resources: {requests: {cpu: null}}}"));
            }
            Manifest plain = HELM.render(MYZK.with(expected.toString()));

            assertThat(plain.differencesTo(HELM.render(MYZK.with(empty.toString()))))
                    .as("empty at depth %d", depth)
                    .isEmpty();
            assertThat(plain.differencesBesidesClaimSearch(HELM.render(parent.with("{zookeeper: " + empty + "}"))))
                    .as("empty at depth %d, in a parent chart", depth)
                    .isEmpty();
        }
    }

    private static JsonObject emptied(JsonObject section, int depth) throws IOException {
        JsonObject empty = new JsonObject();
        for (String key : section.keySet()) {
            JsonElement value = section.get(key);
            boolean hasValuesBelow = depth > 1
                    && value.isJsonObject()
                    && !value.getAsJsonObject().isEmpty();
            empty.add(key, hasValuesBelow ? emptied(value.getAsJsonObject(), depth - 1) : JsonNull.INSTANCE);
        }
        return empty;
    }
}
