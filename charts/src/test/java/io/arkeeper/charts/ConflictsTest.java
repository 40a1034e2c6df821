package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that would take the place of what the member or the chart sets itself, or that mean nothing beside others. */
class ConflictsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    extraConfig: {tickTime: 1}                        | extraConfig.tickTime cannot be set; remove it, set tickTimeMs instead
                    extraConfig: {zookeeper.skipACL: 'yes'}           | extraConfig.zookeeper.skipACL cannot be set; remove it, any client could then change the ensemble's members
                    extraConfig: {server.9: a}                        | extraConfig.server.9 cannot be set; remove it, members connect to each other by their DNS names
                    extraConfig: {DigestAuthenticationProvider.digestAlg: SHA-265} | extraConfig.DigestAuthenticationProvider.digestAlg is 'SHA-265', expected a digest that Java knows; use SHA-256
                    chroots: [{path: /zookeeper/a}]                   | chroots[0].path is /zookeeper/a, expected a path outside /zookeeper, which ZooKeeper uses itself; choose another
                    chroots: [{path: /a}, {path: /b}, {path: /a}]     | chroots[2].path is /a, the same as chroots[0]; remove one of them
                    image: {registry: docker.io, repository: zookeeper} | image.repository is zookeeper, which is the image of another chart, expected a copy of arkeeper/zookeeper; remove image.repository and image.tag
                    image: {repository: mirror/pravega/zookeeper}     | image.repository is mirror/pravega/zookeeper, which is the image of another chart, expected a copy of arkeeper/zookeeper; remove image.repository and image.tag
                    {ephemeral: true, txnLog: {storage: 1Gi}}         | txnLog.storage is 1Gi with ephemeral=true, expected empty, because ephemeral members have no volumes; remove one of them
                    affinity: {podAntiAffinity: {a: []}}              | affinity.podAntiAffinity is set with antiAffinity=hard, which already sets one; set antiAffinity to "" or remove affinity.podAntiAffinity
                    podLabels: {app: a}                               | podLabels has app, which the chart sets itself; remove it
                    service: {labels: {app.kubernetes.io/name: a}}    | service.labels has app.kubernetes.io/name, which the chart sets itself; remove it
                    podAnnotations: {arkeeper.io/config-checksum: a}  | podAnnotations has arkeeper.io/config-checksum, which the chart sets itself; remove it
                    extraEnv: [{name: A, value: b}, {name: ARKEEPER_X, value: b}] | extraEnv[1].name is ARKEEPER_X, expected a name without the reserved prefix ARKEEPER_; rename it
                    extraVolumes: [{name: datadir, emptyDir: {}}]     | extraVolumes[0].name is datadir, which is the name of one of the chart's volumes; rename it
                    extraVolumeMounts: [{name: a, mountPath: /var/lib/zookeeper/data}] | extraVolumeMounts[0].mountPath is /var/lib/zookeeper/data, expected a path outside /var/lib/zookeeper, which the member uses itself; choose another
                    extraVolumeMounts: [{name: a, mountPath: /tmp/}]  | extraVolumeMounts[0].mountPath is /tmp/, where the chart mounts a volume; choose another
                    service: {loadBalancerClass: a/b}                 | service.loadBalancerClass is set with service.type ClusterIP, expected LoadBalancer; set that type or remove it
                    service: {nodePort: 30000}                        | service.nodePort is set with service.type ClusterIP, expected NodePort or LoadBalancer; set one of these types or remove it
                    externalAccess: {externalTrafficPolicy: Local}    | externalAccess.externalTrafficPolicy is set with externalAccess.type empty, expected NodePort or LoadBalancer; set one of these types or remove it
                    rbac: {create: false, markUnreachable: true} | rbac.markUnreachable is true and rbac.create is false, but members need a token to mark pods; set rbac.create to true or rbac.markUnreachable to false
                    rbac: {create: false, events: true} | rbac.events is true and rbac.create is false, but members need a token to create Events; set rbac.create to true or rbac.events to false
                    externalAccess: {type: NodePort, nodePorts: [30000, 30001]} | externalAccess.nodePorts has 2 of 3 ports, expected one for each server; add the others or leave it empty
                    {service: {type: NodePort, nodePort: 30001}, externalAccess: {type: NodePort, nodePorts: [30000, 30001, 30002]}} | externalAccess.nodePorts[1] is 30001, the same as service.nodePort; change one of them
                    serviceAccount: {create: false}                   | rbac.create is true, but the members have no service account of their own; set serviceAccount.create to true, set serviceAccount.name, or set rbac.create to false
                    {podMonitor: {enabled: true}, serviceMonitor: {enabled: true}} | podMonitor.enabled and serviceMonitor.enabled are both true, expected one, because Prometheus would scrape each member twice; set one of them to false
                    """)
    void conflict_isRefused(String values, String problem) {
        assertThat(Refusal.problems(HELM, MYZK.with(values))).containsExactly(problem);
    }

    /** Values that differ a little from the refused ones above. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "extraConfig: {tickTimes: 1, serverCnxnFactory: a, snapCount: 50000}",
                "extraConfig: {DigestAuthenticationProvider.digestAlg: sha-256, localSessionsEnabled: 'true'}",
                "image: {registry: harbor, repository: zookeeper}",
                "chroots: [{path: /zookeepers}, {path: /a}, {path: /a/b}]",
                "{ephemeral: true, txnLog: {storageClass: fast}}",
                "{antiAffinity: '', affinity: {podAntiAffinity: {a: []}}}",
                "affinity: {nodeAffinity: {a: []}}",
                "extraEnv: [{name: ARKEEPERS, value: b}]",
                "{extraVolumes: [{name: data, emptyDir: {}}], extraVolumeMounts: [{name: data, mountPath: /var/lib/zookeepers}]}",
                "externalAccess: {type: NodePort, nodePorts: [30000, 30001, 30002, 30003, 30004]}",
                "{serviceAccount: {create: false}, rbac: {create: false}}",
                "serviceAccount: {create: false, name: mine}"
            })
    void similarValues_areAccepted(String values) {
        assertThatCode(() -> HELM.template(MYZK.with(values))).doesNotThrowAnyException();
    }
}
