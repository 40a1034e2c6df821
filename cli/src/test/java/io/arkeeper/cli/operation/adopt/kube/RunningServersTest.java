package io.arkeeper.cli.operation.adopt.kube;

import static io.arkeeper.cli.operation.adopt.kube.Examples.OLD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.api.Cluster.PodName;
import io.arkeeper.cli.testing.FakeCluster;
import io.arkeeper.core.adopt.FollowOrder;
import io.arkeeper.core.adopt.OldCredentials;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RunningServersTest {

    private static final String THREE = "server.1=a:2999:3999\nserver.2=b:2999:3999\nserver.3=c:2999:3999\n";

    @Test
    void settingsComeFromOptionsVariablesAndBothFiles() throws IOException {
        ServerProcess process = server(2, THREE).process();

        assertThat(process.id()).contains(2L);
        assertThat(process.settings())
                .containsAllEntriesOf(Map.of(
                        "tickTime",
                        "3000",
                        "jute.maxbuffer",
                        "2000000",
                        "zookeeper.skipACL",
                        "yes",
                        "server.3",
                        "c:2999:3999"));
    }

    @Test
    void aServerThatListsItselfWithoutAnAddressIsFoundByTheOthers() throws IOException {
        RunningServers two =
                running(server(1, THREE.replace("=a", "=0.0.0.0")), server(2, THREE.replace("=b", "=0.0.0.0")));

        assertThat(two.configuration(OLD).text()).isEqualTo("1=a:2999:3999,2=b:2999:3999,3=c:2999:3999");
        FollowOrder order = two.withAddresses(new FollowOrder(two.configuration(OLD), OldCredentials.NONE, Map.of()));
        assertThat(order.down()).containsExactly("c");
        assertThat(order.addresses()).isEqualTo(Map.of("a", "10.0.0.1", "b", "10.0.0.2"));
        assertThat(two.obstacle(OLD)).isEmpty();
    }

    @Test
    void soIsOneThatListsItselfWithTheWildcardOfIpv6() throws IOException {
        RunningServers two =
                running(server(1, THREE.replace("=a", "=[0:0:0:0:0:0:0:0]")), server(2, THREE.replace("=b", "=[::]")));

        assertThat(two.configuration(OLD).text()).isEqualTo("1=a:2999:3999,2=b:2999:3999,3=c:2999:3999");
    }

    @Test
    void partsOfAnIpv6AddressAreNoPorts() throws IOException {
        ServerProcess process =
                server(1, "server.1=[fd00:9141:244::5]:2999:3999").process();

        assertThat(ClientServices.of(OLD, Optional.of(process)).peerPorts())
                .containsExactlyInAnyOrder(2888, 3888, 2999, 3999);
    }

    @Test
    void whatCannotBeFollowedIsNamed() throws IOException {
        assertThat(running().obstacle(OLD).orElseThrow()).contains("no server of old runs");
        assertThat(running(server(1, "server.1=a:1:2")).obstacle(OLD).orElseThrow())
                .contains("standalone");
        assertThat(running(server(1, THREE)).obstacle(OLD).orElseThrow()).contains("expected at least 2");
        assertThat(running(server(1, THREE), server(2, THREE + "server.4=d:1:2"))
                        .obstacle(OLD)
                        .orElseThrow())
                .contains("list different servers");
    }

    @Test
    void aProcessOfAnotherUserIsReadWithTheContainersVariables() throws IOException {
        Map<String, String> files = Map.of(
                "/proc/1/cmdline", "java\0QuorumPeerMain\0/zoo.cfg\0",
                "/proc/self/environ", "JAVA_TOOL_OPTIONS=-Djute.maxbuffer=4000000\0",
                "/zoo.cfg", "dataDir=/data");

        assertThat(ServerProcess.read(
                                "1",
                                path -> Optional.ofNullable(files.get(path))
                                        .orElseThrow(() -> new IOException("Permission denied"))
                                        .getBytes(UTF_8))
                        .settings())
                .containsEntry("jute.maxbuffer", "4000000");
    }

    @Test
    void observersAreLeftOutOnlyIfTheirPodsComeLast() throws IOException {
        String last = THREE + "server.4=d:1:2:observer;2181";
        String first = THREE.replace("a:2999:3999", "a:2999:3999:observer") + "server.4=d:1:2";

        assertThat(running(server(1, last), server(4, last)).haveVotersFirst(0)).isTrue();
        assertThat(running(server(1, last), server(2, last)).haveVotersFirst(0)).isFalse();
        assertThat(running(server(1, first), server(4, first)).haveVotersFirst(0))
                .isFalse();
    }

    private static RunningServers running(RunningServers.Server... servers) {
        return new RunningServers(List.of(servers), List.of(), 0);
    }

    private static RunningServers.Server server(int id, String lines) throws IOException {
        Map<String, String> files = Map.of(
                "/proc/7/cmdline", "java\0-Djute.maxbuffer=2000000\0QuorumPeerMain\0/zoo.cfg\0",
                "/proc/7/environ", "JAVA_TOOL_OPTIONS=-Djute.maxbuffer=1 '-Dzookeeper.skipACL=yes'\0",
                "/zoo.cfg", "tickTime=2000\r\ntickTime = 3000 \r\ndataDir=/data\r\ndynamicConfigFile=/dynamic\r\n",
                "/dynamic", lines,
                "/data/myid", (id + "\n").repeat(2));
        return new RunningServers.Server(
                new ServerContainer(new FakeCluster(), new PodName("zk", "old-" + (id - 1)), "7", List.of("sh")),
                ServerProcess.read("7", path -> files.get(path).getBytes(UTF_8)),
                "10.0.0." + id,
                0);
    }
}
