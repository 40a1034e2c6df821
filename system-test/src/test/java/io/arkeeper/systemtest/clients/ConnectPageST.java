package io.arkeeper.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.harness.TestEnsemble;
import io.arkeeper.systemtest.harness.TestRelease;
import io.arkeeper.testing.ClientFiles;
import io.arkeeper.testing.ManualPage;
import io.arkeeper.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java program of docs/connect.md, started by the page's commands, against a member with the page's values. */
final class ConnectPageST {

    private static final ManualPage PAGE = ManualPage.of("connect.md");
    private static final Pattern CLASS = Pattern.compile("public class (\\w+)");
    private static final String PASSWORD = "correct horse 1";
    private static final String VALUES = """
            tls: {enabled: true, plaintextClients: true, extraNames: [127.0.211.1]}
            auth: {users: {existingSecret: users}}
            auditLog: true
            tickTimeMs: 2000
            """;

    @TempDir
    private static Path root;

    private static Path home;
    private static TestEnsemble ensemble;

    @BeforeAll
    static void start() throws Exception {
        TestRelease release = TestRelease.of(1).with(VALUES).with(Map.of("users", Map.of("app", PASSWORD)));
        for (String values : PAGE.blocks("yaml")) {
            release = release.with(values);
        }
        ensemble = TestEnsemble.started(root, release);
        home = root.resolve("user");
        ClientFiles files = ensemble.clientFiles(home);
        Files.move(files.keys(), home.resolve("client.pem"));
        Files.move(files.authorities(), home.resolve("ca.pem"));
        for (String source : PAGE.blocks("java")) {
            String name =
                    CLASS.matcher(source).results().findFirst().orElseThrow().group(1);
            Files.writeString(home.resolve(name + ".java"), source);
        }
        try (ZooKeeper zk = TestEnsemble.connect(ensemble.clients())) {
            await("the chroot exists").atMost(TestEnsemble.DEADLINE).until(() -> zk.exists("/app", false) != null);
        }
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @Test
    void java_writesBelowTheChroot() throws Exception {
        assertThat(created(run("## Java"))).contains("\"znode\":\"/app/hello\"");
    }

    @Test
    void withTls_theMemberKnowsTheClientByItsCertificate() throws Exception {
        assertThat(created(run("## TLS"))).containsPattern("\"user\":\"[^\"]*CN=");
    }

    @Test
    void afterALogin_theMemberKnowsTheUser() throws Exception {
        assertThat(created(run("## Login"))).containsPattern("\"user\":\"[^\"]*\\bapp\\b");
    }

    /** Runs the commands of a section, and returns the position in the member's log at which they began. */
    private static int run(String heading) throws Exception {
        try (ZooKeeper zk = TestEnsemble.connect(ensemble.clients())) {
            if (zk.exists("/app/hello", false) != null) { // so that each run creates it
                zk.delete("/app/hello", -1);
            }
        }
        int position = log().length();
        String output = Tool.of(
                        "bash", "-ec", String.join("", PAGE.section(heading).blocks("sh")))
                .in(home)
                .with(Map.of(
                        "ZK",
                        ensemble.clients(),
                        "PASSWORD",
                        PASSWORD,
                        "CLASSPATH",
                        System.getProperty("java.class.path"),
                        "JDK_JAVA_OPTIONS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                        "PATH",
                        System.getProperty("java.home") + "/bin:" + System.getenv("PATH")))
                .ok();
        assertThat(output.lines()).contains("world");
        return position;
    }

    /** The audit log's line about the first znode that a client created after a position in the log. */
    private static String created(int position) {
        return await("the audit log has the write")
                .atMost(TestEnsemble.DEADLINE)
                .until(
                        () -> log().substring(position)
                                .lines()
                                .filter(line -> line.contains("\"operation\":\"create\""))
                                .filter(line -> !line.contains("\"user\":\"super")) // the member creates the chroots
                                .toList(),
                        lines -> !lines.isEmpty())
                .getFirst();
    }

    private static String log() {
        return ensemble.log(ensemble.pod(0));
    }
}
