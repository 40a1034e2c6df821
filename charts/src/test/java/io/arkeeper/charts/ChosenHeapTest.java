package io.arkeeper.charts;

import static io.arkeeper.charts.InProcessHelm.HELM;
import static io.arkeeper.charts.Release.MYZK;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heap that the chart chooses for a memory limit among the values of another chart. */
final class ChosenHeapTest {

    private static final String SET = "StatefulSet/myzk-zookeeper";
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    private final Upgrades release = new Upgrades(MYZK);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            192Mi  |                        | 96m   | 96m
            256Mi  |                        | 48m   | 128m
            384Mi  | heapSize: 1024         | 162m  | 192m
            512Mi  |                        | 256m  | 256m
            1200Mi |                        | 954m  | 1024m
            1200Mi | heapSize: 1024         | 1024m | 1024m
            1200Mi | heap: 1100m            | 1100m | 1100m
            4Gi    |                        | 2G    | 2G
            """)
    void aNewReleaseHasRoomForAClient_andARenderingWithoutAClusterKeepsItsHeap(
            String limit, String more, String ofNewRelease, String withoutCluster) throws Exception {
        String values = values(limit) + (more == null ? "" : more);

        assertThat(heap(release.upgrade(values, NOW))).isEqualTo(ofNewRelease);
        assertThat(heap(release.upgrade(values, NOW))).isEqualTo(ofNewRelease);
        assertThat(heap(HELM.render(MYZK.with(values)))).isEqualTo(withoutCluster);
    }

    @ParameterizedTest
    @CsvSource({"256Mi, 128m", "300Mi, 128m", "360Mi, 139m", "512Mi, 256m", "250Mi, 125m"})
    void aRunningReleaseLosesNoHeapForAClient(String limit, String heap) throws Exception {
        release.put(HELM.render(MYZK.with(values("256Mi"))).objects().get(SET), NOW);

        assertThat(heap(release.upgrade(values(limit), NOW))).isEqualTo(heap);
    }

    /** Users delete it and keep the pods, for example to enlarge the volumes. */
    @Test
    void anUpgradeWithoutTheStatefulSetLowersNoHeap() throws Exception {
        release.upgrade(values("256Mi"), NOW);
        release.remove(SET);

        assertThat(heap(release.upgrade(values("256Mi"), NOW))).isEqualTo("128m");
    }

    @Test
    void theCommandPlansWithTheHeapThatHelmApplies() throws Exception {
        String facts = "global: {arkeeper: {cluster: {statefulSets: {}, openShift: false}}}";

        assertThat(heap(HELM.render(MYZK.with(values("1200Mi") + facts)))).isEqualTo("954m");
    }

    private static String values(String limit) {
        return "replicaCount: 3\nresources: {limits: {memory: %s}}\n".formatted(limit);
    }

    private static String heap(Manifest manifest) {
        return manifest.at(SET, "spec", "template", "spec", "containers", "0", "args", "1")
                .getAsString()
                .substring("-Xmx".length());
    }
}
