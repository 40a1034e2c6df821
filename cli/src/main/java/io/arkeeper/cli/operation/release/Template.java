package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.ensemble.DnsLabel;
import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.helm.ChartValues;
import io.arkeeper.cli.kube.release.ChartSecrets;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.operation.Installation;
import java.util.Optional;

/**
 * The objects that {@code install} would create, rendered without a cluster.
 *
 * @param newCertificates the Secret of the members' certificates, if the chart has created them
 */
public record Template(String manifest, Optional<String> newCertificates) {

    private static final int LONGEST_NAMESPACE = 63;

    /** @param kubernetes the version of the cluster to render for */
    public static Template render(
            Installation installation, ReleaseName name, String namespace, ChartValues values, String kubernetes) {
        DnsLabel.require("the namespace", namespace, LONGEST_NAMESPACE, "default");
        String manifest = installation.chartRenderer().render(name.text(), namespace, values, kubernetes);
        return new Template(manifest, ChartSecrets.ofMembers(RenderedManifest.of(manifest)));
    }
}
