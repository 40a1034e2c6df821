package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.release.ChartSecrets;
import io.arkeeper.cli.kube.release.ChartSecrets.Renewal;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.core.json.Tree;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The chart's certificates begin at the time of the machine that renders them, and members judge them by the cluster's.
 * This compares both clocks, and finds certificates that a clock which was ahead has left.
 */
public record CertificateClocks(Cluster cluster, String namespace) {

    public static final String SUBJECT = "clock";

    private static final Duration TOLERANCE = Duration.ofHours(1); // as that of a starting member
    private static final Duration SOON = Duration.ofMinutes(1); // a new certificate would not reach the pods earlier

    /** An installation keeps the certificates of an earlier one, unless they are due. */
    public List<Check> ofInstallation(RenderedManifest manifest) {
        return ofChange(manifest, ChartSecrets.due(manifest, manifest, this::live, Instant.now()));
    }

    /** @param due the chart's own renewals */
    public List<Check> ofChange(RenderedManifest after, List<Renewal> due) {
        List<Check> checks = new ArrayList<>();
        if (differ()
                && (!due.isEmpty() || lacksSecret(after) || !premature(after).isEmpty())) {
            checks.add(new Check.Fail(
                    SUBJECT,
                    "it is %s on this machine and %s at the API server, and the chart would issue certificates by this machine's clock; correct the clock that is wrong (--skip-preflight overrides this)"
                            .formatted(seconds(Instant.now()), seconds(cluster.now()))));
        }
        secretsOf(after).stream()
                .filter(ChartSecrets::isCa)
                .forEach(ca -> lateBegin(ca).ifPresent(begin -> checks.add(warning(ca, begin))));
        return checks;
    }

    /** Java does not check when a trusted CA begins, and OpenSSL does. So the CA stays, and members go on trusting it. */
    private static Check warning(Tree ca, Instant begin) {
        return new Check.Warn(
                SUBJECT,
                "the CA in Secret %s is valid only from %s; members and Java clients accept it, but clients with OpenSSL refuse it until then"
                        .formatted(Metadata.nameOf(ca), begin));
    }

    /** The certificates of the members and the clients that are not valid yet, and are to be issued again. */
    public List<Renewal> premature(RenderedManifest after) {
        return secretsOf(after).stream()
                .filter(secret -> !ChartSecrets.isCa(secret))
                .flatMap(secret -> lateBegin(secret)
                        // If this clock is a little ahead, a new one would begin later still.
                        .filter(begin -> differ() || begin.isAfter(Instant.now().plus(SOON)))
                        .map(begin -> new Renewal(
                                Metadata.nameOf(secret),
                                "it is valid only from %s, which the API server's clock has not reached"
                                        .formatted(begin)))
                        .stream())
                .toList();
    }

    /** To be called just before Helm applies the chart, which cannot know the API server's clock. */
    public void markDue(List<Renewal> premature) {
        premature.forEach(renewal -> ChartSecrets.markDue(renewal.secret(), namespace, cluster));
    }

    private Optional<Instant> lateBegin(Tree secret) {
        return ChartSecrets.begin(secret)
                .filter(begin -> begin.isAfter(cluster.now().plus(SOON)));
    }

    private boolean differ() {
        return cluster.clockLead().abs().compareTo(TOLERANCE) > 0;
    }

    private boolean lacksSecret(RenderedManifest manifest) {
        return secretsOf(manifest).size() < ChartSecrets.in(manifest).size();
    }

    private List<Tree> secretsOf(RenderedManifest manifest) {
        return ChartSecrets.in(manifest).stream()
                .flatMap(secret -> live(Metadata.nameOf(secret)).stream())
                .toList();
    }

    private Optional<Tree> live(String secret) {
        return ClusterFailure.unlessForbidden(() -> cluster.get(ApiResource.SECRETS.path(namespace, secret)))
                .flatMap(found -> found);
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
