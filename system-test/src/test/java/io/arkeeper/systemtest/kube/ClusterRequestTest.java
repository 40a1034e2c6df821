package io.arkeeper.systemtest.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.testing.ClusterRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No test and no script uses a cluster without a request. Here kubectl only notes its calls. */
final class ClusterRequestTest {

    private static final String REQUEST = "ARKEEPER_TEST_KUBECONFIG";

    @TempDir
    private Path home;

    private Path kubeconfig;

    /** What each test on a cluster does first. */
    static final class Start {
        private Start() {}

        public static void main(String[] arguments) {
            Cluster.require();
        }
    }

    @BeforeEach
    void makeTheHomeOfAKubernetesUser() throws IOException {
        kubeconfig =
                Files.createFile(Files.createDirectory(home.resolve(".kube")).resolve("config"));
        Path kubectl = Files.writeString(home.resolve("kubectl"), "#!/bin/sh\necho \"$@\" >>\"$HOME/calls\"\nexit 1\n");
        assertThat(kubectl.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void aKubeconfigAlone_skipsATest() {
        assertThat(run(startOfATest())).contains("SKIPPED", REQUEST + " is not set");
        assertThat(home.resolve("calls")).doesNotExist();
    }

    @Test
    void withARequest_aTestAsksTheCluster() {
        run(REQUEST + "=\"$KUBECONFIG\" ARKEEPER_TEST_HELM=false " + startOfATest());

        assertThat(home.resolve("calls")).hasContent("version");
    }

    @Test
    void aKubeconfigAlone_isRefusedByTheScripts() {
        assertThat(run("../scripts/bench-cluster")).contains("set " + REQUEST);
        assertThat(run("../scripts/bench-reconnects")).contains("set " + REQUEST);
        assertThat(home.resolve("calls")).doesNotExist();
    }

    @Test
    void bothVariablesMustNameOneFile() throws IOException {
        String requested = Files.createFile(home.resolve("for-tests")).toString();
        String link = Files.createSymbolicLink(home.resolve("link"), Path.of(requested))
                .toString();

        assertThat(whyMissing(requested, link)).isEmpty();
        assertThat(List.of("", kubeconfig.toString(), kubeconfig + ":" + requested))
                .allSatisfy(other -> assertThat(whyMissing(requested, other)).startsWith("KUBECONFIG does not name"));
        assertThat(List.of("pom.xml", home.resolve("missing").toString()))
                .allSatisfy(path -> assertThat(whyMissing(path, path)).contains("not the absolute path of a file"));
    }

    private static String whyMissing(String requested, String used) {
        return ClusterRequest.whyMissing(Map.of(REQUEST, requested, "KUBECONFIG", used))
                .orElse("");
    }

    private static String startOfATest() {
        return "'%s/bin/java' -cp '%s' '%s'"
                .formatted(
                        System.getProperty("java.home"), System.getProperty("java.class.path"), Start.class.getName());
    }

    private String run(String script) {
        String path = "PATH=" + home + ":" + System.getenv("PATH");
        return Program.run(
                        List.of("env", "-i", "HOME=" + home, path, "KUBECONFIG=" + kubeconfig, "sh", "-c", script), "")
                .output();
    }
}
