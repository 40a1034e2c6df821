package io.arkeeper.cli.operation.application;

import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.Connection;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.objects.SecretView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.objects.TlsVolume;
import io.arkeeper.cli.kube.objects.VolumeView;
import io.arkeeper.cli.kube.state.ClusterStatus;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.ExternalAccess;
import io.arkeeper.cli.text.JsonText;
import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.application.Applications;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.tls.CertificateNames;
import io.arkeeper.core.tls.TlsMaterial;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a release, from its objects and not from Helm's record, which a release of GitOps does not have.
 *
 * @param pods of voters and observers
 * @param service the headless Service
 * @param podSpec of the voters
 * @param config the entries of the ConfigMap
 * @param external how clients outside the cluster connect
 */
record LiveRelease(
        Connection connection,
        EnsembleSet voters,
        List<String> pods,
        String service,
        PodSpec podSpec,
        Map<String, String> config,
        Optional<ExternalAccess> external) {

    static LiveRelease read(Connection connection, ReleaseName name) {
        EnsembleSnapshot now = connection.snapshots(name).progress().requireAnswers();
        EnsembleSet voters = now.set()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.NOT_RUNNING,
                        new ClusterStatus(connection.snapshots(name).read()).sentence()));
        StatefulSetView set = new StatefulSetView(required(connection, ApiResource.STATEFUL_SETS, voters.name()));
        String configMap = set.podSpec()
                .volume("config")
                .flatMap(VolumeView::configMapName)
                .orElse(voters.name());
        return new LiveRelease(
                connection,
                voters,
                now.podNames(),
                set.requiredServiceName(),
                set.podSpec(),
                required(connection, ApiResource.CONFIG_MAPS, configMap).textsByKey("data"),
                connection.snapshots(name).externalAccess(now));
    }

    private static Tree required(Connection connection, ApiResource kind, String name) {
        return connection
                .cluster()
                .get(kind.path(connection.namespace(), name))
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.NOT_RUNNING,
                        "%s/%s is missing in %s; upgrade the release, which creates it again"
                                .formatted(kind.plural(), name, connection.place())));
    }

    Applications applications() {
        try {
            return config.containsKey(Applications.FILE)
                    ? Tree.strict(JsonText.parse(config.get(Applications.FILE))).as(Applications.class)
                    : Applications.NONE;
        } catch (IOException | RuntimeException e) {
            throw new CommandFailure(
                    ExitCode.BAD_INPUT,
                    "%s of the ConfigMap %s cannot be read (%s); upgrade the release, which writes it again"
                            .formatted(Applications.FILE, voters.name(), e.getMessage()));
        }
    }

    /** A line of {@code member.properties} whose value needs no escapes. */
    String setting(String key) {
        return config.get("member.properties")
                .lines()
                .filter(line -> line.startsWith(key + "="))
                .findFirst()
                .orElseThrow()
                .substring(key.length() + 1);
    }

    Optional<String> variable(String name) {
        return podSpec.member().orElseThrow().value(name);
    }

    /** The CAs that members trust, in PEM. Only with TLS. */
    String authorities() {
        TlsVolume.Entry trusted = TlsVolume.of(podSpec).orElseThrow().authorities();
        return trusted.read(connection.cluster(), connection.namespace())
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.BAD_INPUT,
                        "the members' %s is missing or has no %s; restore it"
                                .formatted(trusted.object(), trusted.key())));
    }

    /**
     * Whether the Service of the voters' name exists, and can lead each attempt of a client to another member. {@code merge} can rename it.
     * One that may not be read counts as the chart's.
     */
    boolean hasBalancingService() {
        return ClusterFailure.unlessForbidden(() -> connection
                        .cluster()
                        .get(ApiResource.SERVICES.path(connection.namespace(), voters.name()))
                        .filter(found ->
                                !found.tree("spec").text("sessionAffinity").equals(Optional.of("ClientIP")))
                        .isPresent())
                .orElse(true);
    }

    boolean marksUnreachableMembers() {
        return config.get("member.properties").lines().anyMatch("markUnreachable=true"::equals);
    }

    /** Whether the members' certificate is known to have this name. Only with TLS. */
    boolean hasCertificateFor(String host) {
        String name = TlsVolume.of(podSpec).orElseThrow().secret();
        String certificate = entries(
                        ClusterFailure.unlessForbidden(() -> secret(name)).flatMap(found -> found))
                .getOrDefault(TlsMaterial.CERTIFICATE_FILE, "");
        try {
            return CertificateNames.cover(
                    CertificateNames.of(TlsMaterial.chainIn(certificate).getFirst()), host);
        } catch (InvalidSetting e) {
            return false;
        }
    }

    boolean needsClientCertificate() {
        return variable("ARKEEPER_TLS_CLIENT_AUTH").equals(Optional.of("need"));
    }

    /** The chart's Secret for clients outlives a change to another CA, so it counts only with the members' CAs. */
    Optional<ClientCertificate> clientCertificate() {
        return secret(voters.name() + "-tls-client")
                .map(ClientCertificate::of)
                .filter(client -> client.authorities().equals(authorities()));
    }

    /** The name of the Secret that members mount as this volume. */
    Optional<String> secretOf(String volume) {
        return podSpec.volume(volume).flatMap(VolumeView::secretName);
    }

    Optional<Tree> secret(String name) {
        return connection.cluster().get(ApiResource.SECRETS.path(connection.namespace(), name));
    }

    /** None if the Secret does not exist. */
    static Map<String, String> entries(Optional<Tree> secret) {
        return new TreeMap<>(secret.map(found -> new SecretView(found).texts()).orElse(Map.of()));
    }
}
