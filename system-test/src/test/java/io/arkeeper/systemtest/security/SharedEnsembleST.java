package io.arkeeper.systemtest.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.LocalShell;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What docs/security.md says that clients can do to each other is what they can do. */
@Tag("long")
final class SharedEnsembleST {

    private static final Path PAGE = Path.of("../docs/security.md");
    private static final String LOGIN = "solr:a long password";
    private static final byte[] DATA = "changed".getBytes(UTF_8);

    @Test
    void anAclProtectsOneZnode_andAQuotaNone(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("values.yaml"), """
                {servers: 1, auth: {rootAcl: ["digest:%1$s:cdrwa"]}, chroots: [{path: /solr, acl: ["digest:%1$s:cdrwa"]}]}
                """.formatted(DigestAuthenticationProvider.generateDigest(LOGIN)));
        try (LocalShell shell = new LocalShell(directory)) {
            shell.up("-f values.yaml");
            try (ZooKeeper solr = shell.connect();
                    ZooKeeper other = shell.connect()) {
                solr.addAuthInfo("digest", LOGIN.getBytes(UTF_8));
                await().atMost(LocalShell.TIMEOUT).until(() -> solr.exists("/solr", false) != null);
                solr.create("/solr/conf", new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
                shell.run("arkeeper zk -- setquota -N 2 /solr");

                assertThatThrownBy(() -> other.getChildren("/solr", false)).isInstanceOf(NoAuthException.class);
                assertThatThrownBy(() -> other.create("/mine", DATA, OPEN_ACL_UNSAFE, PERSISTENT))
                        .isInstanceOf(NoAuthException.class);

                other.setData("/solr/conf", DATA, -1);
                other.create("/solr/conf/beyond-the-quota", DATA, OPEN_ACL_UNSAFE, PERSISTENT);
                other.create("/zookeeper/mine", DATA, OPEN_ACL_UNSAFE, PERSISTENT);
                other.delete("/zookeeper/quota/solr/zookeeper_limits", -1);

                assertThat(other.getData("/solr/conf", false, null)).isEqualTo(DATA);
            }
        }
        assertThat(Files.readString(PAGE))
                .contains(
                        "ACLs are not inherited",
                        "`/zookeeper` is open to every client",
                        "ZooKeeper's own quotas are not enforced");
    }
}
