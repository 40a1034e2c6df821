package io.arkeeper.cli.kube.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.testing.FakeCluster;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterDomainCheckTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster.local | kubernetes cluster.local in-addr.arpa ip6.arpa {  |
            cluster.local | kubernetes cluster.local. in-addr.arpa {          |
            corp.local    | kubernetes cluster.local corp.local {             |
            cluster.local |                                                   |
            corp.local    | kubernetes cluster.local in-addr.arpa ip6.arpa {  | set clusterDomain=cluster.local
            cluster.local | kubernetes in-addr.arpa dc1.cluster.local. {      | set clusterDomain=dc1.cluster.local
            corp.local    |                                                   | /etc/resolv.conf shows it
            """)
    void aDomainThatCoreDnsDoesNotName_isAWarning(String domain, String plugin, String advice) {
        FakeCluster cluster = new FakeCluster();
        if (plugin != null) {
            cluster.put(
                    "/api/v1/namespaces/kube-system/configmaps/coredns",
                    "data: {Corefile: \".:53 {\\n    errors\\n    %s\\n    }\\n}\"}".formatted(plugin));
        }

        List<Check> checks = ClusterDomainCheck.of(
                RenderedManifest.of(
                        "{kind: ConfigMap, metadata: {name: a}, data: {member.properties: clusterDomain=%s}}"
                                .formatted(domain)),
                cluster);

        assertThat(checks)
                .hasSize(advice == null ? 0 : 1)
                .allSatisfy(check -> assertThat(check.sentence()).endsWith(advice));
    }
}
