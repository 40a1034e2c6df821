package io.arkeeper.systemtest.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.arkeeper.systemtest.careless.Ballast;
import io.arkeeper.systemtest.careless.ClientPort;
import io.arkeeper.systemtest.careless.OldJavaClient;
import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.testing.Checkout;
import io.arkeeper.testing.OtherPrograms;
import io.arkeeper.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.BadArgumentsException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Old and common clients understand a refusal of growth, and keep their session. Each holds an ephemeral node meanwhile. */
@Tag("long")
final class OldClientsST {

    private static final String SURVIVED = "create -8\nmulti -8\nsame session\n";

    private static final String KAZOO = """
            import sys
            from kazoo.client import KazooClient
            from kazoo.exceptions import ZookeeperError

            client = KazooClient(sys.argv[1], timeout=30)
            client.start(60)
            client.create("/kazoo", ephemeral=True)
            try:
                client.create("/refused")
            except ZookeeperError as error:
                print("create", error.code)
            multi = client.transaction()
            multi.create("/refused")
            print("multi", multi.commit()[0].code)
            if client.exists("/kazoo").ephemeralOwner == client.client_id[0]:
                print("same session")
            client.stop()
            """;

    private static final String C = """
            #include <stdio.h>
            #include <zookeeper/zookeeper.h>

            int main(int count, char **arguments) {
                zhandle_t *client = zookeeper_init(arguments[1], NULL, 30000, NULL, NULL, 0);
                zoo_op_t operation;
                zoo_op_result_t result;
                struct Stat stat;
                zoo_create(client, "/c", "", 0, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL, NULL, 0);
                printf("create %d\\n", zoo_create(client, "/refused", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0));
                zoo_create_op_init(&operation, "/refused", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
                printf("multi %d\\n", zoo_multi(client, 1, &operation, &result));
                if (zoo_exists(client, "/c", 0, &stat) == ZOK && stat.ephemeralOwner == zoo_client_id(client)->client_id) {
                    puts("same session");
                }
                return zookeeper_close(client);
            }
            """;

    @TempDir
    private static Path root;

    private static TestEnsemble ensemble;
    private static Ballast ballast;
    private static String follower;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.started(root, TestRelease.WITH_DEFAULT_TICKS.with("limits: {treePercent: 1}"));
        follower = ensemble.clientsOf(ensemble.anyFollower());
        ballast = new Ballast(new ClientPort(ensemble.pods().address(ensemble.leader()), Optional.empty()), 128 << 20);
        ballast.fill();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        try (TestEnsemble _ = ensemble) {
            ballast.close();
        }
    }

    @Test
    void java34() throws Exception {
        String classPath;
        try (Stream<Path> libraries = Files.list(Checkout.member().resolve("lib"))) {
            classPath = libraries
                    .filter(jar -> jar.getFileName().toString().startsWith("slf4j-api"))
                    .map(Path::toString)
                    .collect(Collectors.joining(
                            ":", "target/test-classes:target/old-servers/zookeeper-3.4.14.jar:", ""));
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        // Since Java 14, this client looks an address up under the following name: ZOOKEEPER-3779.
        Path hosts = Files.writeString(
                root.resolve("hosts"), "%1$s %1$s/<unresolved>\n".formatted(follower.split(":", -1)[0]));

        assertThat(run(
                        java,
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        classPath,
                        OldJavaClient.class.getName(),
                        follower))
                .startsWith(SURVIVED + "3.4.14");
    }

    @Test
    void kazooOfDebian() throws Exception {
        assertThat(run(OtherPrograms.require("kazoo-python").toString(), "-c", KAZOO, follower))
                .isEqualTo(SURVIVED);
    }

    @Test
    void theCClientOfDebian() throws Exception {
        String program = root.resolve("client").toString();
        Path source = Files.writeString(root.resolve("client.c"), C);
        run(OtherPrograms.require("zookeeper-cc").toString(), "-o", program, source.toString());

        assertThat(run(program, follower)).isEqualTo(SURVIVED);
    }

    @Test
    void curator() throws Exception {
        try (CuratorFramework curator = CuratorFrameworkFactory.newClient(follower, new RetryOneTime(1))) {
            curator.start();
            curator.create().withMode(CreateMode.EPHEMERAL).forPath("/curator");

            assertThatExceptionOfType(BadArgumentsException.class)
                    .isThrownBy(() -> curator.create().forPath("/refused"));

            assertThat(curator.checkExists().forPath("/curator").getEphemeralOwner())
                    .isEqualTo(curator.getZookeeperClient().getZooKeeper().getSessionId());
        }
    }

    private static String run(String... command) throws Exception {
        return Tool.of(command).errorsApart().within(TestEnsemble.DEADLINE).ok();
    }
}
