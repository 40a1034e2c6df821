package io.arkeeper.cli.kube.preflight;

import static io.arkeeper.cli.kube.api.KubernetesVersion.OLDEST_MINOR;

import io.arkeeper.cli.kube.preflight.Check.Fail;
import io.arkeeper.cli.kube.preflight.Check.Ok;
import io.arkeeper.cli.kube.preflight.Check.Warn;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks whether the chart supports the cluster's version. */
final class VersionCheck {

    private static final String SUBJECT = "version";

    private static final Pattern VERSION = Pattern.compile("v?([0-9]+)\\.([0-9]+).*");

    private VersionCheck() {}

    static Check of(ClusterFacts facts) {
        Matcher version = VERSION.matcher(facts.version());
        if (!version.matches()) {
            return new Warn(
                    SUBJECT,
                    "the cluster reports the version '%s'; 1.%d or newer is needed"
                            .formatted(facts.version(), OLDEST_MINOR));
        }
        boolean isOld = Integer.parseInt(version.group(1)) == 1 && Integer.parseInt(version.group(2)) < OLDEST_MINOR;
        return isOld
                ? new Fail(
                        SUBJECT,
                        "Kubernetes is %s, 1.%d or newer is needed; upgrade the cluster"
                                .formatted(facts.version(), OLDEST_MINOR))
                : new Ok(SUBJECT, "Kubernetes %s".formatted(facts.version()));
    }
}
