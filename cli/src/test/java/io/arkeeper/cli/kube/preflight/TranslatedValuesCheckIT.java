package io.arkeeper.cli.kube.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.helm.ChartRenderer;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.release.RenderedManifest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TranslatedValuesCheckIT {

    private static List<Check> checks(String values) {
        ChartRenderer chart = new ChartRenderer(Path.of("..", "charts", "zookeeper"), Optional.empty());
        return TranslatedValuesCheck.of(
                RenderedManifest.of(chart.render("myzk", "zk", new ChartValues(List.of(values)))));
    }

    @Test
    void onlyValuesOfAnotherChartAreListed() {
        String own = "heap: 1G\nstorage: 1Gi\nantiAffinity: soft\n";

        assertThat(checks(own)).isEmpty();
        assertThat(checks(own + "replicaCount: 5\nminServerId: 11"))
                .containsExactly(
                        new Check.Ok("values", "translated: replicaCount -> servers=5"),
                        new Check.Warn("values", "ignored: minServerId (members choose their ids)"));
    }
}
