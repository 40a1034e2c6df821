package io.arkeeper.systemtest.kube.adopt;

import static io.arkeeper.systemtest.kube.MigratePage.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.kube.MigratePage;
import io.arkeeper.systemtest.kube.OldChart;
import io.arkeeper.systemtest.kube.Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Old releases of Helm with unusual folders, users and claims move in, or are refused before anything changes. */
@Tag("long")
@Tag("cluster")
final class AdoptLayoutsIT {

    private static final Path CHART = Path.of("src/test/resources/layout").toAbsolutePath();
    private static final String QUICKLY = " --dns-ttl 0 --set servers=1";
    private static final String STALE = "replicas: 1\ndataDir: /data/data\ndataLogDir: /data/data/log";

    @TempDir
    private Path directory;

    @Test
    void theLogOfTheRunningServerCounts_notAStaleOneInAUsualPlace() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            leaveStaleLog(page);

            String output = page.run(block("volumes"));

            assertThat(page.namespace().zkCli("myzk-zookeeper-0", "get", "/before"))
                    .contains("last-write");
            assertThat(output).contains("has the old leader's digest; it agrees with its server", "nothing is lost");
            page.run(block("back"));
            assertThat(page.namespace().zkCli("old-zookeeper-0", "get", "/before"))
                    .contains("last-write");
        }
    }

    @Test
    void aStoppedServerWithAStaleLogIsRefused() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            leaveStaleLog(page);
            page.run("kubectl -n zk scale %s --replicas 0".formatted(OldChart.SET));
            page.run("kubectl -n zk wait --for=delete pod/old-zookeeper-0 --timeout=2m");

            assertThat(page.run(16, block("volumes")))
                    .contains("datalog/version-2 holds transactions up to")
                    .doesNotContain("nothing is lost");
            assertThat(page.run(block("abort"))).contains("The last step: run 'kubectl");
        }
    }

    private void leaveStaleLog(MigratePage page) throws IOException {
        install(page, STALE, 1);
        page.run("kubectl -n zk exec old-zookeeper-0 -- cp -r /data/data/log /data/datalog");
        helm(page, "upgrade old %s -f old.yaml --set dataLogDir=/data/datalog".formatted(CHART));
        page.run("kubectl -n zk rollout status " + OldChart.SET);
        OldChart.awaitServing(page.namespace(), 1);
        page.namespace().zkCli("old-zookeeper-0", "set", "/before", "last-write");
    }

    @Test
    void serversThatStartAsRootMoveInLive_andHelmCanChangeThemAfterTheWayBack() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            install(page, """
                    startsAsRoot: true
                    claims: [{name: data, path: /data}, {name: datalog, path: /datalog}]
                    dataLogDir: /datalog""", 3);

            assertThat(page.run(block("live") + QUICKLY))
                    .contains("requestBytes: 4000000", "port 8000 (metrics)", "compared: each member agrees");
            assertThat(page.namespace().zkCli("myzk-zookeeper-0", "get", "/before"))
                    .contains("old-data");

            assertThat(page.run(block("back"))).contains("old-zookeeper serves");
            helm(page, "upgrade old %s -f old.yaml --set replicas=1".formatted(CHART));
        }
    }

    @Test
    void helmCanChangeTheOldSetAfterAnAbort() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            install(page, "replicas: 1", 1);
            page.run(block("volumes") + " --copy");
            page.run("arkeeper uninstall myzk -n zk");
            page.run(block("abort"));

            helm(page, "upgrade old %s -f old.yaml --set replicas=0".formatted(CHART));

            assertThat(page.namespace().field(OldChart.SET, ".spec.replicas")).isEqualTo("0");
        }
    }

    @Test
    void weightsAreRefusedBeforeAnythingIsInstalled() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            install(page, "replicas: 2\nlines: ['group.1=1:2', weight.1=10, weight.2=1]", 2);

            assertThat(page.run(16, block("live") + QUICKLY)).contains("hierarchical quorum", "Nothing was changed");

            assertThat(page.namespace().kubectl("get", "all,pvc,configmaps,secrets"))
                    .doesNotContain("myzk");
        }
    }

    @Test
    void aLogOnNoVolumeIsNotStopped() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            install(page, "replicas: 1\ndataLogDir: /tmp/log", 1);

            assertThat(page.run(16, block("volumes"))).contains("/tmp/log/version-2", "Nothing was changed");

            assertThat(page.namespace().zkCli("old-zookeeper-0", "get", "/before"))
                    .contains("old-data");
        }
    }

    @Test
    void volumesBehindALinkMoveInWhileAClientWrites() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            install(page, "claims: [{name: data, path: /bin/zk}]\ndataDir: /bin/zk\ndataLogDir: /bin/zk/txn", 3);
            assertThat(page.run("kubectl -n zk exec old-zookeeper-0 -- realpath /bin/zk"))
                    .contains("/usr/bin/zk");
            try (Writer writer = Writer.start(page.namespace(), "old", "")) {
                assertThat(page.run(block("volumes")))
                        .contains("nothing is lost")
                        .doesNotContain("DIFFERS");

                writer.assertNothingLost("adopt --volumes", "myzk-zookeeper-0");
            }
        }
    }

    @Test
    void claimsOfAnyNameAreFoundAfterUninstall() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            install(page, "replicas: 1\nclaims: [{name: old-zookeeper-data, path: /data}]", 1);
            helm(page, "uninstall old --wait");

            assertThat(page.run(block("volumes"))).contains("not compared").doesNotContain("nothing is lost");

            assertThat(page.namespace().zkCli("myzk-zookeeper-0", "get", "/before"))
                    .contains("old-data");
        }
    }

    @Test
    void theValuesForAParentHaveTheOldLimit_andItsWayBackServes() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            install(page, "replicas: 1", 1);
            String adopt = block("volumes").replace("myzk", "old") + " --dependency";

            assertThat(page.run(adopt)).containsPattern("these values for it: .*\"requestBytes\":4000000");

            takeLastStep(page, page.run(adopt + " --abort"), 1);
        }
    }

    @Test
    void theWayBackIsCheckedFirst_andNamesItsLastStep_whenTheParentHasDroppedItsZooKeeper() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            install(page, "replicas: 2\nclaims: [{name: old-zookeeper-data, path: /data}]", 2);
            page.run(block("live") + QUICKLY);
            helm(page, "upgrade old %s -f old.yaml --set enabled=false".formatted(CHART));
            Map<String, String> volumes = page.volumes();

            page.run("arkeeper uninstall myzk -n zk");
            page.run(block("live") + QUICKLY);
            assertThat(page.namespace().zkCli("myzk-zookeeper-0", "-server", "old-zookeeper", "get", "/before"))
                    .contains("old-data");
            assertThat(page.run(6, block("abort"))).contains("helm rollback old 1", "Nothing was changed");

            takeLastStep(page, page.run(block("back")), 2);
            assertThat(page.volumes()).isEqualTo(volumes);
        }
    }

    @Test
    void membersWithTheOnlyCopyStay() throws IOException {
        try (MigratePage page = MigratePage.open(directory)) {
            install(page, "replicas: 2\ndataLogDir: /tmp/log", 2);
            String live = page.run(block("live") + QUICKLY);

            assertThat(page.run(6, block("back"))).contains("no lasting volume for /tmp/log", "only copy");

            assertThat(live).contains("there is no way back").doesNotContain("To go back");
            assertThat(page.namespace().zkCli("myzk-zookeeper-0", "get", "/before"))
                    .contains("old-data");
        }
    }

    private static void takeLastStep(MigratePage page, String output, int replicas) {
        Matcher step = Pattern.compile("The last step: run '([^']+)'").matcher(output);
        assertThat(step.find()).as(output).isTrue();
        page.run(step.group(1).replace("helm ", page.namespace().cluster().helm() + " "));
        OldChart.awaitServing(page.namespace(), replicas);
        await().atMost(Duration.ofMinutes(1)) // the Service leads to a pod only once its probe has passed
                .untilAsserted(() -> assertThat(
                                page.namespace().zkCli("old-zookeeper-0", "-server", "old-zookeeper", "get", "/before"))
                        .contains("old-data"));
    }

    private void install(MigratePage page, String values, int replicas) throws IOException {
        Files.writeString(directory.resolve("old.yaml"), values + "\nimage: " + OldChart.image(page.namespace()));
        helm(page, "install old %s -f old.yaml".formatted(CHART));
        OldChart.awaitServing(page.namespace(), replicas);
        page.namespace().zkCli("old-zookeeper-0", "create", "/before", "old-data");
    }

    private static void helm(MigratePage page, String arguments) {
        page.run("%s %s -n zk".formatted(page.namespace().cluster().helm(), arguments));
    }
}
