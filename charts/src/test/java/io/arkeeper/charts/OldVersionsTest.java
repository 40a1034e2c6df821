package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.gson.JsonObject;
import io.arkeeper.testing.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades go through 0.6.0. */
class OldVersionsTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String SET = "StatefulSet/myzk-zookeeper";
    private static final String OLD = "arkeeper/zookeeper:3.10.0-0.5.0";
    private static final String CURRENT = "arkeeper/zookeeper:3.10.0-0.6.0";
    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final String ADVICE =
            "expected 0.6.0 or newer; upgrade it with the chart and the image of 0.6.0 first,"
                    + " wait until all pods are replaced, and then upgrade to this version";
    private static final String REFUSAL = "StatefulSet myzk-zookeeper has members of 0.5.0, " + ADVICE;

    private Upgrades release = new Upgrades(MYZK);

    private void installed(String values, String chart, String image) throws Exception {
        release.upgrade(values, NOW);
        change(SET, chart, image);
    }

    private void change(String name, String chart, String image) {
        JsonObject set = release.object(name);
        set.getAsJsonObject("metadata")
                .getAsJsonObject("labels")
                .addProperty("app.kubernetes.io/version", "3.10.0-" + chart);
        template(set)
                .getAsJsonObject("spec")
                .getAsJsonArray("containers")
                .get(0)
                .getAsJsonObject()
                .addProperty("image", image);
    }

    private static JsonObject template(JsonObject set) {
        return set.getAsJsonObject("spec").getAsJsonObject("template");
    }

    private void status(int pods, int updated) {
        release.object(SET)
                .add("status", Yaml.document("{replicas: %d, updatedReplicas: %d}".formatted(pods, updated)));
    }

    private void pod(int ordinal, String image) {
        String pod = """
                kind: Pod
                metadata: {name: myzk-zookeeper-%d}
                spec: {containers: [{name: proxy, image: proxy}, {name: zookeeper, image: '%s'}]}
                """.formatted(ordinal, image);
        release.put(Yaml.document(pod).getAsJsonObject(), NOW);
    }

    private void assertAccepted(String values) {
        assertThatCode(() -> release.render(values, NOW)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "arkeeper/zookeeper:3.9.6-0.1.0, 0.1.0",
        "harbor:5000/mirror/zk:3.10.0-0.5.0-rc1, 0.5.0",
        "zk:prod-3.10.0-0.3.12_amd64, 0.3.12",
        "zk:3.10.0-0.4.0@sha256:9f, 0.4.0"
    })
    void oldMembers_areRefused_alsoUnderAChartOf060(String image, String version) throws Exception {
        installed("", "0.6.0", image);

        assertThat(release.problems("", NOW)).containsExactly(REFUSAL.replace("0.5.0", version));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CURRENT,
                "zk:3.10.0-0.10.0",
                "zk:3.10.0-0.50.0",
                "zk:3.11.0-1.0.5.0",
                "zk:0.5.0",
                "zk@sha256:9f",
                "harbor:5000/3.10.0-0.5.0/zk:stable"
            })
    void anImageThatNamesNoOldVersion_isAccepted(String image) throws Exception {
        installed("", "0.6.0", image);

        assertAccepted("");
    }

    @Test
    void noValueSkipsTheCheck_norDoesTheCommandsCopyOfTheChart(@TempDir Path directory) throws Exception {
        Files.writeString(ChartCopy.in(directory).resolve("files/quorum-checked"), "true");
        release = new Upgrades(MYZK.of(directory));
        installed("", "0.6.0", OLD);

        assertThat(release.problems("""
                        checkQuorum: false
                        checkSelectors: false
                        merge: {statefulSet: {spec: {updateStrategy: {type: OnDelete}}}}
                        """, NOW)).containsExactly(REFUSAL);
    }

    @Test
    void theCommandsPlan_isRefusedToo() throws Exception {
        installed("", "0.6.0", OLD);
        String facts =
                "global: {arkeeper: {cluster: {statefulSets: {myzk-zookeeper: %s}}}}".formatted(release.object(SET));

        assertThat(Refusal.problems(HELM, MYZK.with(facts))).containsExactly(REFUSAL);
    }

    @Test
    void oldObservers_areRefused() throws Exception {
        installed("observers: 1", "0.6.0", CURRENT);
        change(SET + "-observer", "0.6.0", OLD);

        assertThat(release.problems("observers: 1", NOW))
                .containsExactly("StatefulSet myzk-zookeeper-observer has members of 0.5.0, " + ADVICE);
    }

    @Test
    void anUnfinishedRollout_isRefusedUntilItsLastOldPodIsReplaced() throws Exception {
        installed("", "0.6.0", CURRENT);
        status(3, 1);
        pod(0, OLD);
        pod(2, CURRENT);
        assertThat(release.problems("checkSelectors: false", NOW)).containsExactly(REFUSAL);

        pod(0, CURRENT);
        assertAccepted("");
    }

    @Test
    void aReleaseOfAnOldChart_isRefusedBehindADigest_andWhileItIsParked() throws Exception {
        String refusal = "StatefulSet myzk-zookeeper is of chart 0.5.0, %s. A parked release can stay parked for that"
                .formatted(ADVICE);
        installed("", "0.5.0", "zk@" + DIGEST);
        assertThat(release.problems("", NOW)).containsExactly(refusal);

        release.object(SET).getAsJsonObject("spec").addProperty("replicas", 0);
        assertThat(release.problems("", NOW)).containsExactly(refusal);
    }

    @Test
    void aParkedReleaseWithAnOldImage_isAcceptedOnceItsPodsHaveEnded() throws Exception {
        installed("servers: 0", "0.6.0", OLD);
        status(1, 1);
        assertThat(release.problems("", NOW)).containsExactly(REFUSAL);

        status(0, 0);
        assertAccepted("");
    }

    @Test
    void theStatefulSetOfAnotherChart_doesNotCount() throws Exception {
        installed("", "0.5.0", OLD);
        template(release.object(SET)).getAsJsonObject("metadata").remove("annotations");

        assertAccepted("startEmpty: true");
    }

    @Test
    void aTagOfAnOldVersion_isRefusedWithoutACluster_unlessADigestReplacesIt() {
        assertThat(Refusal.problems(HELM, MYZK.with("image: {tag: 3.10.0-0.5.0}")))
                .containsExactly(
                        "the image %s has members of 0.5.0, expected 0.6.0 or newer; give the values a newer image, such as that with the tag %s"
                                .formatted(OLD, Checkout.imageTag()));
        assertAccepted("image: {tag: 3.10.0-0.5.0, digest: '%s'}".formatted(DIGEST));
    }
}
