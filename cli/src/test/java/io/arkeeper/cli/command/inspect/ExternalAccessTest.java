package io.arkeeper.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.Run;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.core.json.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.jr.ob.JSON;

/** The connect string that {@code status} prints for clients outside the cluster. */
final class ExternalAccessTest {

    private static final String NAME = "myzk-zookeeper";
    private static final String SERVICES = "/api/v1/namespaces/prod/services/";
    private static final String PODS = "/api/v1/namespaces/prod/pods/";
    private static final String INTERNAL =
            "Nodes without an external address appear with their internal one, which the clients must reach.";

    private final FakeCluster cluster = FakeCluster.withEnsemble();

    @TempDir
    private Path state;

    @BeforeEach
    void nodesWithAddresses() {
        for (int i = 0; i < 3; i++) {
            cluster.edited(PODS + NAME + "-" + i, "status", "hostIP", "10.0.0." + i);
            node(i, "{type: InternalIP, address: 10.0.0.%1$d}, {type: InternalIP, address: 'fd00::%1$d'}".formatted(i));
        }
    }

    @Test
    void withoutSuchServicesNothingIsAdded() throws IOException {
        service(NAME, "type: ClusterIP", 0, "");

        assertThat(json().has("external")).isFalse();
        assertThat(status().out()).doesNotContain("outside");
    }

    @Test
    void loadBalancersGiveTheirAddressOrHostName() throws IOException {
        balancers("{ip: 192.0.2.1}", "{hostname: zk1.example.com}", "{ip: '2001:db8::3'}");

        String servers = "192.0.2.1:2181,zk1.example.com:2181,[2001:db8::3]:2181";
        assertExternal(servers);
        assertThat(status().out()).endsWith("Clients outside the cluster connect to " + servers + ".\n");
        assertThat(json().texts("remarks")).isEmpty();
    }

    @Test
    void oneUnknownAddressLeavesNoConnectString() throws IOException {
        balancers("{ip: 192.0.2.1}", "");

        assertThat(json().tree("external").has("connect")).isFalse();
        assertThat(status().out())
                .doesNotContain("192.0.2.1")
                .endsWith("There is no connect string for clients outside the cluster: the load balancer of"
                        + " myzk-zookeeper-external-1 has no address yet; the Service myzk-zookeeper-external-2 is"
                        + " missing. Run `status` to look again.\n");
    }

    @Test
    void aNodePortHasTheAddressOfItsMembersNode_theExternalOneFirst() throws IOException {
        nodePorts("");
        node(1, "{type: InternalIP, address: 10.0.0.1}, {type: ExternalIP, address: 192.0.2.1}");

        assertExternal("10.0.0.0:30000,192.0.2.1:30001,10.0.0.2:30002", INTERNAL);
    }

    @Test
    void theAddressIsOfTheServicesIpFamily() throws IOException {
        nodePorts(", ipFamilies: [IPv6]");

        assertExternal("[fd00::0]:30000,[fd00::1]:30001,[fd00::2]:30002", INTERNAL);
    }

    @Test
    void aLocalTrafficPolicyIsMentioned() {
        nodePorts(", externalTrafficPolicy: Local");

        assertThat(status().out()).contains("so the connect string changes when a pod moves to another node");
    }

    @Test
    void aPodWithoutANodeLeavesNoConnectString() throws IOException {
        nodePorts("");
        cluster.edited(PODS + NAME + "-1", "spec", "nodeName", null);

        assertThat(json().tree("external").has("connect")).isFalse();
        assertThat(status().out()).contains("myzk-zookeeper-1 has no node with a known address");
    }

    @Test
    void withTlsItHasTheTlsPorts() {
        nodePorts("");
        List<Map<String, ?>> ports = List.of(
                Map.of("name", "client", "containerPort", 2181),
                Map.of("name", "secure-client", "containerPort", 2281));
        cluster.edited(
                "/apis/apps/v1/namespaces/prod/statefulsets/" + NAME,
                "spec",
                "template",
                Map.of("spec", Map.of("containers", List.of(Map.of("ports", ports)))));

        assertThat(status().out())
                .contains("connect with TLS to 10.0.0.0:31000,10.0.0.1:31001,10.0.0.2:31002.\n", "tls.extraNames");
    }

    @Test
    void theClientServiceCountsUnlessEachMemberHasOne() throws IOException {
        service(NAME, "type: NodePort", 7, "");
        assertExternal("10.0.0.0:30007,10.0.0.1:30007,10.0.0.2:30007", INTERNAL);

        service(NAME, "type: LoadBalancer", 7, "{ip: 192.0.2.7}");
        assertExternal("192.0.2.7:2181");

        nodePorts("");
        assertExternal("10.0.0.0:30000,10.0.0.1:30001,10.0.0.2:30002", INTERNAL);
    }

    @Test
    void aUserWhoMayNotReadNodesGetsTheAddressesFromThePods() throws IOException {
        nodePorts("");
        cluster.failing("/nodes", ClusterFailure.ofMissingPermission("forbidden"));

        assertExternal(
                "10.0.0.0:30000,10.0.0.1:30001,10.0.0.2:30002",
                "You may not read nodes, so these are their primary addresses, and not any external ones.");
    }

    @Test
    void servicesThatCannotBeReadFailNoCommand() {
        nodePorts("");

        cluster.failing("/services", ClusterFailure.ofMissingPermission("forbidden"));
        assertThat(status().out()).doesNotContain("outside");

        cluster.failing("/services", new ClusterFailure(ClusterFailure.Kind.BUSY, 429, "the API server is busy"));
        assertThat(status().out()).endsWith("from outside the cluster is not known: the API server is busy.\n");
    }

    private void assertExternal(String connect, String... remarks) throws IOException {
        Tree external = json().tree("external");
        assertThat(external.text("connect")).isEqualTo(Optional.of(connect));
        assertThat(external.texts("remarks")).containsExactly(remarks);
    }

    private void node(int number, String addresses) {
        cluster.put("/api/v1/nodes/node" + number, "status: {addresses: [%s]}".formatted(addresses));
    }

    private void nodePorts(String more) {
        for (int i = 0; i < 3; i++) {
            service(NAME + "-external-" + i, "type: NodePort" + more, i, "");
        }
    }

    private void balancers(String... ingresses) {
        for (int i = 0; i < ingresses.length; i++) {
            service(NAME + "-external-" + i, "type: LoadBalancer", i, ingresses[i]);
        }
    }

    /** The ports have the names that they get below a parent chart. */
    private void service(String name, String spec, int number, String ingress) {
        cluster.put(SERVICES + name, """
                metadata: {name: %s}
                spec: {%s, ports: [
                  {name: tcp-client, port: 2181, targetPort: client, nodePort: %d},
                  {name: tcp-client-tls, port: 2281, targetPort: secure-client, nodePort: %d}]}
                status: {loadBalancer: {ingress: [%s]}}
                """.formatted(name, spec, 30_000 + number, 31_000 + number, ingress));
    }

    private Run status(String... options) {
        Run run = Run.of(
                Run.withCluster(state, cluster, ""),
                Stream.concat(Stream.of("status"), Stream.of(options)).toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        return run;
    }

    private Tree json() throws IOException {
        return Tree.of("status", JSON.std.mapFrom(status("-o", "json").out()));
    }
}
