package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Values of other ZooKeeper charts are translated, ignored or refused by files/other-charts.yaml. */
class OtherChartsTest {

    private static Map<String, JsonElement> rules() throws IOException {
        return Yaml.document(Files.readString(Release.CHART.resolve("files/other-charts.yaml")))
                .getAsJsonObject()
                .asMap();
    }

    @Test
    void rules_leadFromValuesOfOtherChartsToValuesOfThisOne() throws IOException {
        Set<String> known = Schema.read().properties().keySet();

        assertThat(rules()).allSatisfy((path, rule) -> {
            if (!path.matches(
                    "(common(Labels|Annotations)|(pod|container)SecurityContext|volumePermissions|extraObjects)\\b.*")) {
                assertThat(known).doesNotContain(path.replaceFirst("=.*", "")); // only the shared values are in both
            }
            // An unquoted comma would cut a reason short and make a key of its rest.
            assertThat(rule.getAsJsonObject().keySet())
                    .isSubsetOf(
                            "to",
                            "unit",
                            "set",
                            "convert",
                            "cpu",
                            "memory",
                            "partOf",
                            "ignore",
                            "refuse",
                            "unless",
                            "wasIgnored");
            assertThat(targets(rule.getAsJsonObject()))
                    .map(to -> to.replaceFirst("^(extraConfig|merge\\.\\w+)\\..*", "$1"))
                    .isSubsetOf(known);
        });
    }

    private static List<String> targets(JsonObject rule) {
        if (rule.has("set")) {
            return List.copyOf(rule.getAsJsonObject("set").keySet());
        }
        if (!rule.has("to")) {
            return List.of();
        }
        JsonElement to = rule.get("to");
        return to.isJsonArray()
                ? to.getAsJsonArray().asList().stream()
                        .map(JsonElement::getAsString)
                        .toList()
                : List.of(to.getAsString());
    }

    /** Each pair of lines: their values, then ours. */
    static List<List<String>> sameMeaning() {
        return """
                replicaCount: '5', pdb: {maxUnavailable: 25%}, podAntiAffinityPreset: soft, persistence: {size: 8Gi, storageClass: '-'}
                servers: 5, minAvailable: 3, antiAffinity: soft, storage: 8Gi, storageClass: '-'

                replicaCount: 1, servers: 5, pdb: {minAvailable: 1}, persistence: {enabled: 'No'}, metrics: null, sidecars: []
                servers: 5, ephemeral: true

                tickTime: 500, initLimit: 5, syncLimit: 8, snapCount: 2000000, autopurge: {snapRetainCount: 9}, fourlwCommandsWhitelist: 'srvr, conf', logLevel: error
                tickTimeMs: 500, initTicks: 8, syncTicks: 8, extraConfig: {snapCount: 2000000}, snapRetain: 9, limits: {words: [srvr, conf]}, logLevel: ERROR

                heapSize: 256, jvmFlags: -Xmx1024m -XX:+UseConcMarkSweepGC -Djute.maxbuffer=0x400000 -Dzookeeper.snapCount=5
                heap: 1024m, resources: {requests: {memory: 2Gi}}, limits: {requestBytes: 4194304}, extraConfig: {snapCount: 5}

                heapSize: 1024, resources: {limits: {cpu: 200m, memory: 512Mi}}
                heap: 256m, resources: {requests: {cpu: 200m, memory: 512Mi}, limits: {cpu: 200m, memory: 512Mi}}

                resourcesPreset: micro, dataLogDir: /log, persistentVolumeClaimRetentionPolicy: {enabled: true, whenScaled: Delete}
                heap: 192m, resources: {requests: {cpu: 250m, memory: 384Mi}}, txnLog: {storage: 8Gi}, claimRetention: {whenScaled: Delete}

                service: {port: 2182, externalTrafficPolicy: Cluster}, followerContainerPort: 2889, containerPorts: {election: 3889}
                clientPort: 2182, serverPort: 2889, leaderElectionPort: 3889

                image: {registry: docker.io, repository: bitnamilegacy/zookeeper, tag: 3.9.3-debian-12-r21, pullSecrets: [a], PullPolicy: Never}
                imagePullSecrets: [{name: a}], imagePullPolicy: Never

                extraEnvVars: [{name: OWNER, value: '张三 of {{ .Release.Name }}'}], env: {ZK_TICK_TIME: 900}, podAnnotations: {port: '{{ .Values.metrics.containerPort }}'}
                extraEnv: [{name: OWNER, value: 张三 of myzk}], tickTimeMs: 900, podAnnotations: {port: '8080'}

                metrics: {enabled: true, serviceMonitor: {enabled: true, interval: 9s}}, auth: {client: {enabled: true}, users: {existingSecret: a}}
                serviceMonitor: {enabled: true, interval: 9s}, auth: {users: {existingSecret: a}}

                metrics: {enabled: true, serviceMonitor: {enabled: true}, prometheusRule: {enabled: true, namespace: m, additionalLabels: {a: b}, rules: [{alert: A, expr: up == 0, annotations: {a: '{{ $value }}'}}]}}
                serviceMonitor: {enabled: true}, prometheusRule: {enabled: true, labels: {a: b}, extraRules: [{alert: A, expr: up == 0, annotations: {a: '{{ $value }}'}}]}, merge: {prometheusRule: {metadata: {namespace: m}}}

                metrics: {enabled: true, serviceMonitor: {enabled: true}, prometheusRule: {enabled: true, rules: []}}
                serviceMonitor: {enabled: true}

                dataLogDir: /log, persistence: {selector: {matchLabels: {a: b}}, dataLogDir: {selector: {matchExpressions: [{key: c, operator: Exists}]}}}
                claimSelector: {matchLabels: {a: b}}, txnLog: {storage: 8Gi, claimSelector: {matchExpressions: [{key: c, operator: Exists}]}}

                metrics: {enabled: false, prometheusRule: {enabled: true, rules: [{alert: A, expr: up == 0}]}}
                servers: 3

                metrics: {enabled: true}, nodeAffinityPreset: {type: soft, key: a, values: [1]}
                podAnnotations: {prometheus.io/scrape: 'true', prometheus.io/port: '8080', prometheus.io/path: /metrics}, \
                affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: a, operator: In, values: ['1']}]}}]}}

                networkPolicy: {enabled: true, allowExternal: false, allowExternalEgress: false}
                networkPolicy: {enabled: true, egress: true, clients: &peers [{podSelector: {matchLabels: {myzk-zookeeper-client: 'true'}}}], metrics: *peers}

                tls: {existingSecret: a, client: {enabled: true, autoGenerated: true}}
                tls: {existingSecret: a, enabled: true, plaintextClients: true, clientAuth: none}, secureClientPort: 3181

                podSecurityContext: {enabled: true, seccompProfile: {type: Unconfined}}
                merge: {pod: &own {spec: {securityContext: {seccompProfile: {type: Unconfined}}}}, test: *own}

                podSecurityContext: {seccompProfile: {type: Unconfined}}, containerSecurityContext: {seccompProfile: {type: Localhost, localhostProfile: a}}
                merge: {pod: &own {spec: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: a}}}}, test: *own}

                podSecurityContext: {seccompProfile: {type: Unconfined}}, containerSecurityContext: {seccompProfile: {type: RuntimeDefault}}
                servers: 3

                podSecurityContext: {enabled: false, seccompProfile: {type: Unconfined}}
                merge: {pod: &any {spec: {securityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}}}, test: *any}

                podSecurityContext: {enabled: false}, containerSecurityContext: {seccompProfile: {type: Unconfined}}
                merge: {pod: &any {spec: {securityContext: {runAsUser: null, runAsGroup: null, fsGroup: null, seccompProfile: {type: Unconfined}}}}, test: *any}

                podSecurityContext: {fsGroup: '1001', runAsUser: 5}, containerSecurityContext: {enabled: true, runAsUser: 1000680000, runAsGroup: 0}
                merge: {pod: {spec: {securityContext: {runAsUser: 1000680000, runAsGroup: 0, fsGroup: 1001}}}}

                containerSecurityContext: {enabled: false, runAsUser: 1001}, podSecurityContext: {runAsUser: 0}, volumePermissions: {enabled: false}
                servers: 3

                podSecurityContext: {fsGroup: 1001}, volumePermissions: {enabled: true}, global: {compatibility: {openshift: {adaptSecurityContext: force}}}
                merge: {pod: {spec: {securityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}}}}

                extraObjects: [], serverIdOffset: 1, zookeeperConfig: {tickTime: 500, initLimit: 20, syncLimit: 7, maxClientCnxns: 9, commandsWhitelist: 'srvr,conf', \
                standaloneEnabled: 'false', customServers: [], autopurge: {purgeInterval: 24, snapRetainCount: 4}, admin: {serverPort: 8080}, extraConfigs: [snapCount=1, '# a', ' snapCount = 5']}
                tickTimeMs: 500, initTicks: 20, syncTicks: 7, clientCnxns: 9, limits: {words: [srvr, conf]}, purgeHours: 24, snapRetain: 4, extraConfig: {snapCount: 5}

                replicaCount: 3, global: {compatibility: {openshift: {adaptSecurityContext: force}}}
                merge: {pod: &any {spec: {securityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}}}, test: *any}
                """.lines()
                .filter(line -> !line.isEmpty())
                .map(line -> "{" + line + "}")
                .gather(Gatherers.windowFixed(2))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("sameMeaning")
    void theirValues_renderTheSameObjectsAsOurs(List<String> pair) throws Exception {
        Manifest theirs = HELM.render(MYZK.with(pair.getFirst()));
        theirs.at("ConfigMap/myzk-zookeeper", "metadata").getAsJsonObject().remove("annotations");

        assertThat(HELM.render(MYZK.with(pair.getLast())).differencesBesidesClaimSearch(theirs))
                .isEmpty();
    }

    @Test
    void valuesThatProtectDataOrClients_areRefusedAtOnce() {
        String values = """
                auth: {client: {enabled: true}, quorum: {enabled: true}}
                allowAnonymousLogin: false
                tls: {client: {enabled: true, existingSecret: keystores}}
                networkPolicy: {allowExternal: false}
                persistence: {existingClaim: data, enabled: maybe}
                extraEnvVars: [{name: ZOO_TLS_CLIENT_ENABLE, value: 'yes'}]
                configuration: tickTime=1
                namespaceOverride: other
                """;

        assertThat(Refusal.problems(HELM, MYZK.with(values)))
                .map(problem -> problem.replaceFirst(" cannot be translated: .+", ""))
                .containsExactlyInAnyOrder(
                        "auth.client.enabled",
                        "auth.quorum.enabled",
                        "allowAnonymousLogin",
                        "tls.client.enabled",
                        "networkPolicy.allowExternal",
                        "persistence.existingClaim",
                        "persistence.enabled",
                        "extraEnvVars.ZOO_TLS_CLIENT_ENABLE",
                        "configuration",
                        "namespaceOverride");
    }

    @Test
    void anInvalidValue_isNamedAsTheUserWroteIt() {
        assertThat(Refusal.problems(HELM, MYZK.with("autopurge: {snapRetainCount: 1}")))
                .containsExactly(
                        "snapRetain (from autopurge.snapRetainCount) is 1, expected a whole number, 3 or more; correct it");
    }

    @Test
    void theNotes_listWhatHappenedToEachValue_butNoPassword() throws Exception {
        Release release = MYZK.with(
                "{replicaCount: 3, heapSize: 1024, storage: 1Gi, persistence: {size: 8Gi}, auth: {clientPassword: s3cret}}");

        assertThat(HELM.notes(release)).contains("""
                Values of another chart
                  translated: heapSize -> heap=1024m
                  translated: replicaCount -> servers=3
                  adapted: resources.requests.memory=2Gi (room for a heap of 1024m and the JVM)
                  default: antiAffinity=hard (Bitnami's is soft)
                  ignored: persistence.size (storage is set)
                  ignored: auth.clientPassword (users and passwords come only from auth.users and auth.quorum)

                """);
        assertThat(HELM.template(release)).doesNotContain("s3cret");
    }

    @Test
    void variablesOfOtherImages_areNamedInTheNotes() throws Exception {
        assertThat(HELM.notes(
                        MYZK.with("extraEnv: [{name: JVMFLAGS, value: -Da=b}, {name: ZOO_TICK_TIME, value: '1'}]")))
                .contains(
                        "WARNING: extraEnv has JVMFLAGS, which other images read and members do not; move it to extraEnvVars")
                .contains("extraEnv has ZOO_TICK_TIME, which other images read and members do not; set tickTimeMs.\n");
    }
}
