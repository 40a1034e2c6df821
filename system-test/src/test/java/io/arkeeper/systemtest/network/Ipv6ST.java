package io.arkeeper.systemtest.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.arkeeper.cli.local.PodNetwork;
import io.arkeeper.cli.operation.drill.DrillResult;
import io.arkeeper.core.MemberId;
import io.arkeeper.core.io.AtomicFile;
import io.arkeeper.systemtest.harness.PodsDrill;
import io.arkeeper.systemtest.harness.QuickMember;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ensembles whose pods have only IPv6 addresses, or addresses of both families. */
@Tag("long")
@Execution(ExecutionMode.SAME_THREAD) // a process has one NamespaceNetwork at a time
final class Ipv6ST {

    private static final int MEMBERS = 3;
    private static final String MEMBER = "%1$s zk-zookeeper-%2$d.zk-zookeeper-headless.test.svc.cluster.local\n";

    @TempDir
    private Path root;

    private NamespaceNetwork network;

    @AfterEach
    void removeNetwork() {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void withIpv6Only_anEnsembleFormsAndSurvivesTheDrill() throws Exception {
        connect(Families.IPV6);
        resolve(_ -> members(this::ipv6) + peers());

        assertSurvivesTheDrill(TestRelease.of(MEMBERS).in(asInPods("")));
    }

    /**
     * The kubelet writes both addresses of a pod into its {@code /etc/hosts}, and Java takes that of IPv4. DNS has the
     * families of the headless Service.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void inDualStack_anEnsembleFormsAndSurvivesTheDrill(boolean servicesHaveBoth) throws Exception {
        connect(Families.DUAL_STACK);
        resolve(own -> servicesHaveBoth
                ? members(this::ipv4) + members(this::ipv6) + peers()
                : MEMBER.formatted(ipv4(own), own) + members(this::ipv6));

        assertSurvivesTheDrill(TestRelease.of(MEMBERS).in(asInPods("")));
    }

    /** Sites with IPv6 often give each JVM this option. The programs beside a member still connect to 127.0.0.1. */
    @Test
    void withTlsAndWithoutNames_membersFindEachOther_andKeepTheLoopbackOfIpv4() throws Exception {
        connect(Families.IPV6);
        resolve(own -> MEMBER.formatted(ipv6(own), own) + peers());
        TestRelease release = TestRelease.of(MEMBERS)
                .with("tls: {enabled: true}")
                .in(asInPods("-Djava.net.preferIPv6Addresses=true"));

        try (TestEnsemble ensemble = TestEnsemble.started(root.resolve("zk"), release)) {
            assertThat(ensemble.log(ensemble.pod(0))).contains("found zk-zookeeper-1 at fd00:");
            assertThat(network.listening(0)).contains("127.0.0.1]:2181").doesNotContain("[::1]");
        }
    }

    @Test
    void membersThatAreBoundToAnIpv6Address_form() throws Exception {
        connect(Families.IPV6);

        try (TestEnsemble ensemble =
                TestEnsemble.started(root, TestRelease.of(MEMBERS).in(network))) {
            ensemble.scale(1);
            ensemble.stopBeyond(1); // the leader changes the configuration through its own client port
            ensemble.awaitVoters(1);
        }
    }

    private void assertSurvivesTheDrill(TestRelease release) throws InterruptedException {
        try (TestEnsemble ensemble = TestEnsemble.started(root.resolve("zk"), release)) {
            DrillResult result = new PodsDrill(ensemble.pods(), QuickMember.DISTRIBUTION).drill();

            assertThat(result.isComplete()).isTrue();
            assertThat(result.acknowledged()).isPositive();
        }
    }

    private void connect(Families families) {
        try {
            network = NamespaceNetwork.of(MEMBERS, families);
        } catch (NetworkUnavailable e) {
            abort(e.getMessage());
        }
    }

    /** Unlike local members, those in pods listen on all addresses, and each has a hosts file of its own. */
    private PodNetwork asInPods(String javaOption) {
        return new PodNetwork() {
            @Override
            public String address(MemberId id) {
                return network.address(id);
            }

            @Override
            public List<String> enter(MemberId id) {
                List<String> command = new ArrayList<>(network.enter(id));
                command.addAll(List.of("env", "-u", "ARKEEPER_BIND_ADDRESS"));
                command.add("_JAVA_OPTIONS=-Djdk.net.hosts.file=%s %s".formatted(hosts(id.ordinal()), javaOption));
                return command;
            }
        };
    }

    /** @param lines what names resolve to in the pod with an ordinal */
    private void resolve(IntFunction<String> lines) throws IOException {
        for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
            AtomicFile.writePrivate(hosts(ordinal), "127.0.0.1 localhost\n" + lines.apply(ordinal));
        }
    }

    private Path hosts(int ordinal) {
        return root.resolve("hosts-" + ordinal);
    }

    private static String members(IntFunction<String> address) {
        return IntStream.range(0, MEMBERS)
                .mapToObj(ordinal -> MEMBER.formatted(address.apply(ordinal), ordinal))
                .collect(Collectors.joining());
    }

    private String peers() {
        return IntStream.range(0, MEMBERS)
                .mapToObj(ordinal -> ipv6(ordinal) + " zk-zookeeper-peers.test.svc.cluster.local\n")
                .collect(Collectors.joining());
    }

    private String ipv6(int ordinal) {
        return network.address(MemberId.ofOrdinal(ordinal));
    }

    private String ipv4(int ordinal) {
        return network.ipv4Address(MemberId.ofOrdinal(ordinal));
    }
}
