package io.arkeeper.cli.operation.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.AddressHolderReader;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.core.report.ActivityApi.Caller;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WorkloadsTest {
    private static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");
    private static final String ALL = "/api/v1/pods";
    private static final String PODS = """
            items:
            - metadata:
                namespace: search
                name: solr-5d8-x
                labels: {pod-template-hash: 5d8}
                ownerReferences: [{kind: ReplicaSet, name: solr-5d8, controller: true}]
              spec: {nodeName: one}
              status: {startTime: '2026-11-23T12:00:00Z', podIP: 10.0.0.1, podIPs: [{ip: 10.0.0.1}, {ip: 'fd00::1'}], hostIP: 192.168.0.1}
            - metadata: {namespace: batch, name: sum-y, ownerReferences: [{kind: Job, name: sum, controller: true}]}
              status:
                phase: Succeeded
                startTime: '2026-11-23T11:00:00Z'
                podIP: 10.0.0.1
                containerStatuses: [{state: {terminated: {finishedAt: '2026-11-23T11:30:00Z'}}}]
            - metadata: {namespace: kube-system, name: kube-proxy-1}
              spec: {nodeName: one, hostNetwork: true}
              status: {podIP: 192.168.0.1}
            - metadata: {namespace: kube-system, name: kube-proxy-2}
              spec: {nodeName: two, hostNetwork: true}
              status: {podIP: 192.168.0.2}
            - metadata: {namespace: edge, name: gateway}
              spec: {nodeName: two, hostNetwork: true}
              status: {podIP: 192.168.0.2}
            """;

    private final FakeCluster cluster = new FakeCluster();
    private Instant now = NOON;
    private final Workloads workloads = new Workloads(new AddressHolderReader(cluster, "prod")::read, () -> now);

    private String client(String address, int firstMinute, int lastMinute) {
        return workloads
                .client(
                        new Caller(address, Optional.empty(), Optional.empty()),
                        NOON.plusSeconds(60L * firstMinute),
                        NOON.plusSeconds(60L * lastMinute))
                .text();
    }

    @Test
    void aReusedAddress_namesThePodOfThatTime() {
        cluster.put(ALL, PODS);

        assertThat(client("10.0.0.1", 1, 2)).isEqualTo("search/solr-5d8-x (Deployment/solr)");
        assertThat(client("10.0.0.1", -50, -40)).isEqualTo("batch/sum-y (Job/sum)");
        assertThat(client("10.0.0.1", -20, -10)).isEqualTo("10.0.0.1");
        assertThat(client("10.0.0.1", -20, 2)).isEqualTo("search/solr-5d8-x (Deployment/solr)?");
        assertThat(client("10.0.0.1", -40, -20)).isEqualTo("batch/sum-y (Job/sum)?");
        assertThat(workloads.limit()).isEmpty();
    }

    @Test
    void ipv6_isFoundAsJavaWritesIt_andAHostNameIsNotResolved() {
        cluster.put(ALL, PODS);

        assertThat(client("fd00:0:0:0:0:0:0:1%eth0", 1, 2)).startsWith("search/solr");
        assertThat(client("localhost", 1, 2)).isEqualTo("localhost");
    }

    @Test
    void aNodesAddress_isUncertain() {
        cluster.put(ALL, PODS);

        assertThat(client("192.168.0.1", 1, 2)).isEqualTo("192.168.0.1 (Node/one)?");
        assertThat(client("192.168.0.2", 1, 2)).isEqualTo("edge/gateway?");
    }

    @Test
    void aUserOfOneNamespace_getsItsPods() {
        cluster.failingExactly(ALL, new ClusterFailure(ClusterFailure.Kind.FORBIDDEN, 403, "forbidden"));
        cluster.put(
                "/api/v1/namespaces/prod/pods/app",
                "{metadata: {namespace: prod, name: app}, status: {podIP: 10.0.0.9}}");

        assertThat(client("10.0.0.9", 1, 2)).isEqualTo("prod/app");
        assertThat(workloads.limit().orElseThrow()).startsWith("Only clients in namespace prod");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 10.0.0.1",
        "fd00:0:0:1:0:0:0:1, fd00:0:0:1::1",
        "0:0:0:0:0:0:0:1, ::1",
        "fd00:0:1:1:1:1:0:0, fd00:0:1:1:1:1::"
    })
    void aLargeClusterIsAskedForOneAddress_andForTheRestOfItsNamespace(String address, String ofKubernetes) {
        String pod = "{metadata: {namespace: search, name: %s}, status: {podIP: '%s'}}";
        cluster.put(
                ALL, "{metadata: {remainingItemCount: 2000}, items: [%s]}".formatted(pod.formatted("a", ofKubernetes)));
        cluster.put("/api/v1/namespaces/search/pods/a", pod.formatted("a", ofKubernetes));
        cluster.put("/api/v1/namespaces/search/pods/b", pod.formatted("b", "10.0.0.2"));

        assertThat(client(address, 1, 2)).isEqualTo("search/a");
        assertThat(client("10.0.0.2", 1, 2)).isEqualTo("search/b");
        assertThat(cluster.asked())
                .containsExactlyInAnyOrder(
                        ALL + "?limit=1",
                        ALL + "?resourceVersion=0&fieldSelector=status.podIP%3D" + ofKubernetes.replace(":", "%3A"),
                        "/api/v1/namespaces/search/pods");
    }

    @Test
    void aFailedList_leavesAddresses() {
        cluster.failingExactly(ALL, new ClusterFailure(ClusterFailure.Kind.REFUSED, 500, "etcd is slow"));

        assertThat(client("10.0.0.1", 1, 2)).isEqualTo("10.0.0.1");
        assertThat(workloads.limit().orElseThrow()).endsWith("etcd is slow");
    }

    @Test
    void theListIsReadAgainLater() {
        cluster.put(ALL, PODS);
        assertThat(client("10.0.0.1", 1, 2)).startsWith("search/");

        cluster.put(ALL, "items: []");
        assertThat(client("10.0.0.1", 1, 2)).startsWith("search/");
        now = NOON.plusSeconds(30);
        assertThat(client("10.0.0.1", 1, 2)).isEqualTo("10.0.0.1");
    }
}
